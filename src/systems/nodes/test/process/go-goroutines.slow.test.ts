import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { check } from "../../../../app/embed/check.ts";
import { explore, instantiate } from "../../../../index.ts";
import { type GoProgramOptions, goProgram } from "../../hosts/go/go-program.ts";
import type { Effect, Host, Input, Json } from "../../hosts/host.ts";
import { requireFolderPath } from "../../hosts/process/toolchain.ts";
import { nodeModel } from "../../node-model.ts";
import { lacksGo } from "./fixtures/go.ts";
import { START } from "./fixtures/inputs.ts";

const folder = requireFolderPath(new URL("fixtures/go-goroutines", import.meta.url));
const hostWith = (options: Partial<GoProgramOptions> = {}): Host =>
  goProgram({ folder, goroutines: true, callSeconds: 3, ...options });
const host = hostWith();

const trial = (name: string): Input => ({ kind: "request", id: 1, request: name });
const timer = (name: string): Input => ({ kind: "timer", name });
const startWith = (settings: { [name: string]: Json }) => ({ ...START, settings }) as Input;

function outcomeOf(inputs: readonly Input[], on = host) {
  const outcome = on.run(inputs[0]?.kind === "start" ? inputs : [START, ...inputs]);
  if ("failure" in outcome) throw new Error(outcome.failure);
  return outcome;
}
const resultsIn = (effects: readonly Effect[]) =>
  effects.flatMap((effect) => (effect.kind === "answer" ? [effect.result] : []));
const answers = (...inputs: Input[]) => resultsIn(outcomeOf(inputs).effects);
const dump = (...inputs: Input[]) => outcomeOf(inputs).dump;
const sent = (...inputs: Input[]) => outcomeOf(inputs).effects.find((effect) => effect.kind === "send")!;

/** The number of the line that ends with this comment. */
const lineOf = (comment: string): number =>
  readFileSync(join(folder, "trials.go"), "utf8")
    .split("\n")
    .findIndex((line) => line.endsWith(`// ${comment}`)) + 1;

test("without Go, a harness with goroutines tells where to get it", () => {
  vi.stubEnv("PATH", folder);
  expect(() => hostWith().prepare!()).toThrow(/`go`, which was not found: install Go from/);
  vi.unstubAllEnvs();
});

test.for([[["-tags", "debug"]], [["-o=other"]]])(
  "a harness with goroutines refuses the flags %j",
  ([flags]) => {
    expect(() => hostWith({ flags: flags! })).toThrow(/^flags /);
  },
);

describe.skipIf(lacksGo)("goroutines", () => {
  test.for([
    [0, "a k l x y"],
    [1, "a k l y x"],
    [2, "b k l x y"],
    [4, "a l k x y"],
  ] as const)("run in the order that the setting %i selects", ([order, expected]) => {
    expect(answers(startWith({ order }), trial("order")).join(" ")).toBe(expected);
  });

  test("keep their order when they are preempted, or the collector runs", () => {
    for (let run = 0; run < 5; run++) expect(answers(trial("busy"))).toEqual([0, 0, 1, 1, 2, 2]);
  });

  test("do not starve in a select whose first case is always ready, and can pull from an iterator", () => {
    expect(answers(trial("starve"))).toEqual(["done"]);
    expect(answers(trial("iterate"))).toEqual([7]);
  });

  test("get random numbers that depend on the input alone", () => {
    expect(answers(trial("random"), trial("random"))).toEqual(answers(trial("random")));
    expect(answers({ kind: "request", id: 2, request: "random" })).not.toEqual(answers(trial("random")));
  });

  test("end with their node", () => {
    const before = answers(trial("count"));
    for (const name of ["call", "ticker", "sleep", "offer", "relock"]) host.run([START, trial(name)]);
    expect(answers(trial("count"))).toEqual(before);
  });

  test.for([
    ["panic", "panic: in the background"],
    ["relock", "deadlock: all goroutines are blocked, and the input waits in main.relock"],
    ["spin", "main.spin did not return"],
    ["wake", "the goroutines never all block: one keeps waking in main.poll"],
  ])("fail in %s, with the place", ([name, what]) => {
    expect(host.run([START, trial(name!)])).toEqual({ failure: `${what} at trials.go:${lineOf(name!)}` });
  });

  test("are named in the verdict's assumptions", () => {
    expect(host.prepare!().assumptions.join()).toMatch(
      /locals of a blocked goroutine.*fail all together.*one order of goroutines/,
    );
  });

  test("need the option `goroutines: true`", () => {
    const plain = hostWith({ goroutines: false });
    expect(() => plain.run([START, timer("election")])).toThrow(/Fire needs the option `goroutines: true`/);
  });

  test("are built with the user's flags", () => {
    const flagged = hostWith({ flags: ["-tags=other", "-ldflags=-X main.linked=something"] });
    expect(resultsIn(outcomeOf([trial("linked")], flagged).effects)).toEqual(["something"]);
  });
});

describe.skipIf(lacksGo)("a timer in Go", () => {
  test.for([
    ["ticker", "ticker", "1h0m1s"],
    ["deadline", "main.deadline", "context deadline exceeded"],
    ["sleep", "nap", "awake"],
    ["delayed", "delayed", "due"],
  ])("expires if it was made by %s and %s is fired", ([name, maker, result]) => {
    expect(answers(trial(name!))).toEqual([]);
    expect(answers(trial(name!), timer("two"))).toEqual([]);
    expect(answers(trial(name!), timer(maker!))).toEqual([result]);
  });

  test("expires once, and not after it is stopped, but a ticker goes on", () => {
    expect(answers(trial("delayed"), timer("delayed"), timer("delayed"))).toEqual([]);
    expect(answers(trial("delayed"), trial("stop"))).toEqual([true]);
    expect(answers(trial("delayed"), trial("stop"), timer("delayed"))).toEqual([]);
    expect(answers(trial("ticker"), timer("ticker"), timer("ticker"))).toEqual(["2h0m2s"]);
  });

  test("is told apart by its line from another timer of the same function", () => {
    expect(answers(trial("two"), timer("two"))).toEqual(["first", "second"]);
    expect(answers(trial("two"), timer(`two:${lineOf("second")}`))).toEqual(["second"]);
  });

  test("expires before a longer one of the same Fire, unless the harness ignores delays", () => {
    expect(answers(trial("race"), timer("race"))).toEqual(["short"]);
    expect(answers(trial("naps"), timer("naps"))).toEqual([1, 2, 3]);
    expect(answers(trial("careless"), trial("naps"), timer("naps"))).toEqual([3, 1, 2]);
  });

  test("does not expire if an earlier timer in the same Fire call has postponed it", () => {
    expect(answers(trial("guard"), timer("guard"))).toEqual([true]);
    expect(answers(trial("guard"), timer("guard"), timer("guard"))).toEqual(["long"]);
  });

  test("is an error if it names an unknown function, and the node's timers are listed", () => {
    expect(() => host.run([START, timer("runn")])).toThrow(
      /names no function: write "voter\.run" for the timer of main\.voter\.run:\d+/,
    );
  });
});

describe.skipIf(lacksGo)("a remote call from a goroutine", () => {
  const call = trial("call");
  const replyTo = (request: Json): Input => {
    const { message } = sent({ kind: "message", from: 0, message: request });
    return { kind: "message", from: 1, message };
  };
  const failure = (): Input => ({ kind: "sendFailed", peer: 1, message: sent(call).message });

  test("blocks until its reply arrives, and takes it once", () => {
    const reply = replyTo(sent(call).message);
    expect(answers(call)).toEqual([]);
    expect(answers(call, reply)).toEqual(["<nil> yes"]);
    expect(answers(call, reply, reply)).toEqual([]);
  });

  test("fails together with all other calls to the same peer, unless `callsFail` is false", () => {
    expect(sent(call).canFail).toBe(true);
    expect(answers(call, call, failure())).toEqual(["the call has failed ", "the call has failed "]);
    expect(sent(startWith({ callsFail: false }), call).canFail).toBeUndefined();
    expect(answers(startWith({ callsFail: false }), call, failure())).toEqual([]);
  });

  test("does not accept the late reply to an earlier, identical call that failed", () => {
    expect(answers(call, failure(), call, replyTo(sent(call).message))).toEqual([]);
  });

  test("shows in the dump only while its reply is pending and can have an effect", () => {
    expect(dump(call)).not.toBe(dump());
    expect(dump(call, replyTo(sent(call).message))).toBe(dump());
    expect(dump(trial("moot"))).toBe(dump());
  });
});

describe.skipIf(lacksGo)("the dump of a node with goroutines", () => {
  test("shows where goroutines wait, what they want to send, and which timers are armed", () => {
    const vote: Input = { kind: "message", from: 0, message: sent(trial("call")).message };
    expect(host.describe!([START, trial("sleep")])).toMatch(/\(waits\)\[\d\] = main\.nap trials\.go:\d+/);
    expect(dump(vote, trial("offer"))).not.toBe(dump(trial("offer")));
    expect(dump(trial("delayed"), trial("stop"))).not.toBe(dump(trial("delayed")));
  });

  test.for(["receive", "send", "lock", "wait"])("shows which goroutine is the first to %s", (kind) => {
    const queues = trial("queues");
    const alice = trial(`alice ${kind}`);
    const bob = trial(`bob ${kind}`);
    expect(dump(queues, alice, bob)).not.toBe(dump(queues, bob, alice));
    expect(host.describe!([START, queues, alice, bob])).toMatch(/held.* behind 1, for .*bob/);
  });

  test("does not show the order of the waiters for an omitted channel", () => {
    const queues = trial("queues");
    const alice = trial("alice end");
    const bob = trial("bob end");
    expect(dump(queues, alice, bob)).toBe(dump(queues, bob, alice));
  });

  test("shows the locals that a goroutine has registered, until the goroutine ends", () => {
    const [tally, mark] = [trial("tally"), trial("mark")];
    expect(dump(tally, mark)).not.toBe(dump(tally));
    expect(host.describe!([START, tally, mark])).toMatch(/\(waits\)\[\d\]\.\(locals\) = 1/);
    expect(dump(tally, mark, mark)).toBe(dump());
  });

  test("does not show how much time has passed", () => {
    expect(dump(trial("ticker"), timer("ticker"))).toBe(dump(trial("ticker")));
  });
});

describe.skipIf(lacksGo)("a library with goroutines", () => {
  function search(on: Host) {
    const model = nodeModel({
      name: "voter",
      about: "an election",
      host: on,
      timers: { election: 2 },
      sendFailed: 1,
    });
    const instance = instantiate(model, {}, { crash: 1 });
    return explore(instance, { properties: ["no-trap", "one-leader"] });
  }

  test.for([
    ["voter.run", []],
    [
      "voter.run:1",
      [expect.stringMatching(/fires voter.run:1, which matches no timer.* main.voter.run:\d+\. Write one/)],
    ],
    ["voter.vote", [expect.stringMatching(/fires voter.vote, which matches no timer/)]],
  ] as const)("gives a vacuous check unless a name such as %s matches a timer", async ([name, reasons]) => {
    // The first name hides that the second does nothing.
    const run: Host["run"] = (inputs) =>
      host.run(inputs.map((input) => (input.kind === "timer" ? timer(`election ${name}`) : input)));
    const model = nodeModel({ name: "voter", about: "", host: { run }, timers: { election: 1 } });
    expect((await check(model, { properties: ["one-leader"] })).vacuous).toEqual(reasons);
  });

  test("has its omissions listed with the verdict", async () => {
    const model = nodeModel({ name: "voter", about: "", host, timers: { election: 1 } });
    const { remarks } = await check(model, { properties: ["one-leader"] });
    expect(remarks).toContain("omitted from the dump: server.done");
  });

  test("elects one leader, and two if it does not store its vote", () => {
    expect(search(host)).toMatchObject({ fault: undefined, violations: [] });
    const forgetful = hostWith({ replace: [{ text: "v.save()", by: "" }] });
    expect(search(forgetful).violations).toMatchObject([{ property: "one-leader" }]);
  });
});
