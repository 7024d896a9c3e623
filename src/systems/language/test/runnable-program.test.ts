import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { parseHistory } from "../../../specifications/history/formats/history-file.ts";
import { linearize } from "../../../specifications/history/linearizability/linearize.ts";
import { theoremsOf } from "../load.ts";
import { loadAdoSpecification } from "../recorded-specification.ts";
import type { ReplicatedLog } from "../replicated-object.ts";
import type { ProgramClient, RunnableProgram } from "../runnable-program.ts";
import { lehmer, SharedLog } from "./fixtures/shared-log.ts";

const source = `
ADO Counter {
  shared count : int := 0;
  method add(n : int) { this.count := this.count + n; return this.count; }
  method share(n : int) { return this.count / n; }
}
DApp Counting(c: Counter) {
  var tired : bool := false;
  proc add(n) {
    if (this.tired) { return; }
    return c.add(n)!;
  }
  proc share(n) { return c.share(n)!; }
  proc rest() { this.tired := true; }
}
DApp Bare(c: Counter) {
  proc add(n) { c.pull(); c.add(n); c.add(n); r := c.push(); while (r == FAIL) { r := c.push(); } return r; }
}
theorem counts: Counting implements Counter
  given clients = 2, client 1 add(1) | add(2) then rest(), client 2 add(3), times = 2;
theorem bare: always Bare c.count >= 0 given clients = 2, each add(1), times = 2;
`;

function programIn(text: string, name: string): RunnableProgram {
  const read = theoremsOf("program.ado", text);
  if ("errors" in read) throw new Error(read.errors[0]!.message);
  return read.entries.find((theorem) => theorem.name === name)!.program;
}

describe("a program that is executed on replicated logs", () => {
  const program = programIn(source, "counts");
  /** Logs whose operations succeed. */
  const shared = () => new SharedLog(() => 0.99);

  test("lists the objects, specification and workloads of its theorem", () => {
    expect(program.objects).toEqual(["c"]);
    expect(program.specification).toEqual({ name: "Counter", methods: ["add", "share"] });
    expect(programIn(source, "bare").specification).toBeUndefined();
    const add = (n: number) => ({ procedure: "add", arguments: [n] });
    expect(program.workloads).toEqual([
      [[add(1), add(2)], [{ procedure: "rest", arguments: [] }]],
      [[add(3)]],
    ]);
  });

  test("shares objects between its clients, but keeps each client's variables separate", async () => {
    const log = shared();
    const [one, two] = [1, 2].map((me) => program.client(me, () => log.of(me))) as [
      ProgramClient,
      ProgramClient,
    ];
    expect(await one.call({ procedure: "add", arguments: [5] })).toBe(5);
    expect(await two.call({ procedure: "add", arguments: [2] })).toBe(7);
    expect(await one.call({ procedure: "rest", arguments: [] })).toBeNull();
    expect(await one.call({ procedure: "add", arguments: [1] })).toBeUndefined();
    expect(await two.call({ procedure: "add", arguments: [1] })).toBe(8);
  });

  test("finishes a pre-empted client's call, unless the program can observe pre-emption", async () => {
    const preempted = async (name: string) => {
      const log = shared();
      const [own, other] = [log.of(1), log.of(2)];
      let pushes = 0;
      const stolen: ReplicatedLog = {
        pull: own.pull,
        async push(entries) {
          if (++pushes === 1) await other.pull();
          if (pushes === 9) throw new Error("it pushes for ever");
          return own.push(entries);
        },
      };
      return programIn(source, name)
        .client(1, () => stolen)
        .call({ procedure: "add", arguments: [1] });
    };
    expect(await preempted("counts")).toBe(1);
    await expect(preempted("bare")).rejects.toThrow("it pushes for ever");
  });

  test("rejects unknown procedures, wrong arguments and a division by zero with clear errors", async () => {
    const client = program.client(1, () => shared().of(1));
    const call = (procedure: string, ...given: number[]) => client.call({ procedure, arguments: given });
    await expect(call("subtract", 1)).rejects.toThrow("Counting has no procedure subtract to call");
    await expect(call("add", 0.5)).rejects.toThrow("add takes (a whole number), not [0.5]");
    await expect(call("add", 1, 2)).rejects.toThrow("add takes (a whole number), not [1,2]");
    await expect(call("share", 0)).rejects.toThrow("program.ado:5:34: this is divided by 0");
  });
});

describe("clients whose operations fail but take effect all the same", () => {
  const folder = new URL("../../../../../models/applications/", import.meta.url);

  /** The seed of the first run whose history the specification does not explain. */
  async function firstWrong(file: string, name: string, seeds: number): Promise<number | undefined> {
    const text = readFileSync(fileURLToPath(new URL(file, folder)), "utf8");
    const program = programIn(text, name);
    const specification = loadAdoSpecification(file, text, program.specification!.name);
    for (let seed = 1; seed <= seeds; seed++) {
      const events = await runOf(program, lehmer(seed * 7919));
      const lines = events.map((event) => JSON.stringify(event)).join("\n");
      const { history } = parseHistory(lines, { file, recording: specification.recording });
      const verdict = linearize(specification.callsOf!(history), specification.object);
      if (verdict.kind !== "linearizable") return seed;
    }
    return undefined;
  }

  async function runOf(program: RunnableProgram, random: () => number): Promise<object[]> {
    const logs = new Map(program.objects.map((object) => [object, new SharedLog(random)]));
    const events: object[] = [];
    const runClient = async (steps: RunnableProgram["workloads"][number], i: number): Promise<void> => {
      const process = i + 1;
      const client = program.client(process, (object) => logs.get(object)!.of(process));
      for (const alternatives of steps) {
        const call = alternatives[Math.floor(random() * alternatives.length)]!;
        const { procedure: f, arguments: given } = call;
        events.push({ process, type: "invoke", f, value: given.length === 1 ? given[0] : given });
        const value = await client.call(call);
        events.push({ process, type: value === undefined ? "info" : "ok", f, value });
      }
    };
    await Promise.all(program.workloads.map(runClient));
    return events;
  }

  test.for([
    ["kv.ado", "KV_direct"],
    ["kv.ado", "KV_remembering"],
    ["kv-lock.ado", "KV_correct"],
    ["kv-lock.ado", "KV_correct_for_three"],
    ["kv-lock-abort.ado", "KV_abort"],
    ["kv-lock-free.ado", "KV_free_correct"],
    ["kv-lock-retry.ado", "KV_retry"],
  ] as const)("get only correct answers from %s, as its theorem %s claims", async ([file, name]) => {
    expect(await firstWrong(file, name, 30)).toBeUndefined();
  });

  test.for([
    ["kv-lock-free-in-place.ado", "KV_free_correct"],
    ["kv-lock-read-without-lock.ado", "KV_correct"],
    ["kv-lock-retry-goes-on.ado", "KV_retry"],
    ["kv-remembers-client.ado", "KV_remembering"],
    ["kv-two-steps.ado", "KV_direct"],
  ] as const)("find a wrong answer in the mutant %s", async ([file, name]) => {
    expect(await firstWrong(`mutants/${file}`, name, 200)).toBeDefined();
  });
});
