import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { Worker } from "node:worker_threads";
import { describe, expect, test, vi } from "vitest";
import { check } from "../../../../app/embed/check.ts";
import { executableDigestsByCode, legacyDigestsOf } from "../../../../modelling/model/foreign-code.ts";
import { TimedOut, withinTime } from "../../../../search/explore/steps/within-time.ts";
import { type Host, HostError } from "../../hosts/host.ts";
import { program } from "../../hosts/process/program.ts";
import { buildOnce } from "../../hosts/process/toolchain.ts";
import { nodeModel } from "../../node-model.ts";
import { modelOf, TICKS } from "../fixtures/two-nodes.ts";
import { firing, START } from "./fixtures/inputs.ts";
import { projectOf } from "./fixtures/project.ts";

const fixture = (name: string): string => fileURLToPath(new URL(`fixtures/${name}.js`, import.meta.url));
const command = [process.execPath, fixture("sum-program")] as const;
const newFolder = (): string => mkdtempSync(join(tmpdir(), "p-"));
const idsOf = (host: Host): { pid: number; parent: number } => Object(host.run(firing("ids"))).observed;

/** A process that has ended counts as gone, even if nobody has collected its status. */
function isAlive(pid: number): boolean {
  const { stdout, error } = spawnSync("ps", ["-o", "stat=", "-p", String(pid)], { encoding: "utf8" });
  if (error !== undefined) throw error;
  return /^\s*[^Z\s]/.test(stdout);
}

const expectGone = (ids: number[]) => expect.poll(() => ids.filter(isAlive), { timeout: 20_000 }).toEqual([]);

describe("a program's timer that fails", () => {
  const checkIf = (condition: string) => {
    const source = `let starts = 0;
      require("node:readline").createInterface(process.stdin).on("line", (line) => {
        starts++;
        const fails = JSON.parse(line).inputs.length > 1 && ${condition};
        console.log(JSON.stringify(fails ? { failure: "a name is taken" } : { effects: [], observed: {} }));
      });`;
    return check(modelOf(program({ command: [process.execPath, "-e", source] }), TICKS));
  };

  test("violates no-trap if it fails in every process", async () => {
    expect((await checkIf("true")).counterexample?.name).toBe("no-trap");
  });

  test("is an error of the harness if it fails only after the start of another node", async () => {
    const { failure } = await checkIf("starts > 1");
    expect(failure?.message).toMatch(/not as the first node of a process: a name is taken/);
  });
});

describe("a node's program", () => {
  const host = program({ command });

  test.for([
    ["misuse", /reports: no such field$/],
    ["odd-failure", /gave \{"type":"AssertionError"\} as "failure", which must be a text$/],
    ["odd-error", /gave true as "error"/],
    ["odd-loss", /"lost" that is not a list/],
    ["log", /has neither "effects" and "observed".*\n {2}\{"level":"info"\}$/],
  ] as const)("is refused if it breaks the protocol by %s, and can be called again", ([timer, message]) => {
    expect(() => host.run(firing(timer))).toThrow(message);
    expect(host.run(firing())).toMatchObject({ observed: { term: 0 } });
  });

  test("does not have a second reply taken for the reply to the next call", async () => {
    host.run(firing("twice"));
    await new Promise((resolve) => setTimeout(resolve, 500));
    expect(() => host.run(firing())).toThrow(/follows its reply/);
  });

  test("does not have its reply to an aborted call taken for the reply to the next", () => {
    const script = `while read line; do term=0; case $line in *slow*) sleep 3; term=1; esac; echo '{"effects":[],"observed":{"term":'$term'}}'; done`;
    const own = program({ command: ["sh", "-c", script] });
    own.run(firing());
    expect(() => withinTime(100, () => own.run(firing("slow")))).toThrow(TimedOut);
    expect(own.run(firing())).toMatchObject({ observed: { term: 0 } });
  });

  test("gets a socket as its stdout", () => {
    const script = `test -S /dev/stdout && while read line; do echo '{"effects":[],"observed":{}}'; done`;
    expect(program({ command: ["sh", "-c", script] }).run(firing())).toMatchObject({ effects: [] });
  });

  test("gets an error that names the field of its dump that differs between processes", async () => {
    const reply =
      "JSON.stringify({ effects: [], observed: {}, dump: JSON.stringify({ folder: process.pid }) })";
    const script = `readline.createInterface(process.stdin).on("line", () => console.log(${reply}))`;
    const own = program({ command: [process.execPath, "-e", script] });
    // As after a failure, or in another thread.
    let hasEnded = false;
    const run = own.run.bind(own);
    own.run = (inputs) => {
      if (inputs.length > 1 && !hasEnded) own.endProcess!();
      hasEnded ||= inputs.length > 1;
      return run(inputs);
    };
    const { failure } = await check(
      nodeModel({ name: "pid", about: "", host: own, nodes: 1, timers: { tick: 1 } }),
    );
    expect(failure?.message).toMatch(/dumps of two processes, dump.folder is \d+ one time and \d+ the other/);
  });

  test("is started anew after a failure that it cannot survive", async () => {
    const { pid } = idsOf(host);
    expect(host.run(firing("give-up"))).toEqual({ failure: "gave up" });
    expect(idsOf(host).pid).not.toBe(pid);
    await expectGone([pid]);
  });

  test("is ended by `endProcess` even while the calling thread is blocked", () => {
    const { pid } = idsOf(host);
    host.endProcess!();
    for (let tries = 0; tries < 300 && isAlive(pid); tries++) spawnSync("sleep", ["0.1"]);
    expect(isAlive(pid)).toBe(false);
  });

  test("is not blamed if something else kills it", () => {
    process.kill(idsOf(host).pid, "SIGKILL");
    expect(host.run(firing())).toMatchObject({ observed: { term: 0 } });
  });

  test("reports the same failure on each run if only the first start in a process fails", () => {
    const script = `read line; echo '{"failure":"no lock"}'; while read line; do echo '{"effects":[],"observed":{}}'; done`;
    const own = program({ command: ["sh", "-c", script] });
    for (let run = 0; run < 2; run++) expect(own.run(firing())).toEqual({ failure: "no lock" });
  });

  test("may not end after its reply", () => {
    const script = `while read line; do echo '{"effects":[],"observed":{}}'; case $line in *late*) echo 'Error: no log' >&2; exit 1; esac; done`;
    const own = program({ command: ["sh", "-c", script] });
    own.run(firing("late"));
    expect(() => own.run(firing())).toThrow(/exited with code 1 after its reply: Error: no log.*\n.*"late"/);
  });

  test("may end after it has reported a failure", () => {
    const script = `while read line; do case $line in *late*) echo '{"failure":"no log"}'; exit 1; esac; echo '{"effects":[],"observed":{}}'; done`;
    const own = program({ command: ["sh", "-c", script] });
    expect(own.run(firing("late"))).toEqual({ failure: "no log" });
    expect(own.run(firing())).toMatchObject({ effects: [] });
  });

  test("takes calls that are larger than a socket's buffer", () => {
    const request = { kind: "request", id: 1, request: "é".repeat(2 ** 21) } as const;
    expect(host.run([START, request])).toMatchObject({ effects: [{ kind: "answer" }] });
  });

  test.for([
    ["echo 'no module raft' >&2; exit 2", /exited with code 2\n {2}no module raft$/],
    [`read line; echo '{"effects":[],"observed":{}}'`, /after one reply, but must reply to every line/],
    ["echo waiting >&2; sleep 60", /silent for 15 s.*flush stdout\n {2}waiting$/],
  ] as const)("is refused as a harness if it cannot start a node: %s", ([script, message]) => {
    const error = expect.objectContaining({ name: "HostError", message: expect.stringMatching(message) });
    expect(() => program({ command: ["sh", "-c", script] }).run(firing())).toThrow(error);
  });
});

describe("the build of a node's program", () => {
  const copying = (source: string) => {
    const folder = newFolder();
    writeFileSync(join(folder, "source"), source);
    return { folder, host: program({ folder, build: ["cp", "source", "made"], command: ["sh", "made"] }) };
  };

  test("gives a digest of the code alone, and its outputs are not watched", () => {
    const { folder, host } = copying("a");
    expect(host.prepare!().files).toEqual([join(folder, "source")]);
    expect(host.prepare!().digest).toBe(copying("a").host.prepare!().digest);
    expect(host.prepare!().digest).not.toBe(copying("b").host.prepare!().digest);
  });

  test("gives an executable the digest of the listed sources, in any checkout", () => {
    const digestsOf = (files: { readonly [name: string]: string }, machine: string) => {
      const folder = projectOf({ ...files, compiled: `\x7fELF${machine}`, "make.sh": "cp compiled made" });
      const { digest } = program({ folder, build: ["sh", "make.sh"], command: ["./made"], files: ["src"] })
        .prepare!();
      return { digest, bytes: executableDigestsByCode.get(digest), former: legacyDigestsOf(digest) };
    };
    const here = digestsOf({ "src/a.c": "int a;\n" }, "amd64");
    const there = digestsOf({ "src/a.c": "int a;\r\n", "src/a.c~": "", "src/Thumbs.db": "" }, "arm64");
    expect([there.digest === here.digest, there.bytes === here.bytes]).toEqual([true, false]);
    expect(there.former).toEqual(["c79685dcfc3bb7208809ed871c4a2adb4dada0baeb93eaf98894a7c3ff5c6662"]);
    expect(digestsOf({ "src/a.c": "int b;\n" }, "amd64").digest).not.toBe(here.digest);
  });

  test("adds the assumption that its output stays in place", () => {
    expect(copying("a").host.prepare!().assumptions).toContainEqual(
      expect.stringContaining("`build` has made"),
    );
  });

  test("reports that it has failed, or lacks its tool or folder", () => {
    const prepare = (options: object) => () => program({ command, ...options }).prepare!();
    expect(prepare({ build: ["sh", "-c", "echo broken >&2; false"] })).toThrow(/not be built:\n {2}broken$/);
    expect(prepare({ build: ["no-such-tool"] })).toThrow(/`no-such-tool`, which was not found/);
    expect(prepare({ folder: "no-such-folder" })).toThrow(HostError);
    expect(prepare({ files: ["no-such-file"] })).toThrow(HostError);
  });

  test("is cached unless it fails, and the first of two concurrent builds to finish wins", () => {
    vi.stubEnv("XDG_CACHE_HOME", newFolder());
    const writing = (text: string) => (folder: string) => writeFileSync(join(folder, "made"), text);
    expect(() => buildOnce("digest", () => expect.unreachable())).toThrow();
    const kept = buildOnce("digest", (folder) => {
      buildOnce("digest", writing("first"));
      writing("second")(folder);
    });
    expect(buildOnce("digest", writing("third"))).toBe(kept);
    expect(readFileSync(join(kept, "made"), "utf8")).toBe("first");
    expect(readdirSync(join(kept, ".."))).toHaveLength(1);
    vi.unstubAllEnvs();
  });
});

describe("a program, its shell and its child end", () => {
  /** Starts a caller in a process group of its own, as a terminal does. */
  async function call(timer: string) {
    const temporary = newFolder();
    const blocked = join(newFolder(), "blocked");
    const env = { ...process.env, TMPDIR: temporary, BLOCKED_FILE: blocked };
    const caller = spawn(process.execPath, [fixture("caller"), timer], { env, detached: true });
    const lines = createInterface({ input: caller.stdout })[Symbol.asyncIterator]();
    const ids: number[] = JSON.parse((await lines.next()).value!);
    const expectEnd = async (): Promise<void> => {
      await expectGone([caller.pid!, ...ids]);
      await expect.poll(() => readdirSync(temporary)).toEqual([]);
    };
    const untilBlocked = () => expect.poll(() => existsSync(blocked)).toBe(true);
    return { group: -caller.pid!, ids, lines, expectEnd, untilBlocked };
  }

  test("with a run that has nothing more to do", async () => {
    await (await call("ids")).expectEnd();
  });

  test.for(["SIGINT", "SIGKILL"])("with a run that gets %s during an endless call", async (signal) => {
    const { group, ids, expectEnd, untilBlocked } = await call("hang");
    await untilBlocked();
    expect(ids.filter(isAlive)).toHaveLength(3);
    process.kill(group, signal);
    await expectEnd();
  });

  test("only after the call that Ctrl-C has interrupted, which does not fail", async () => {
    const { group, lines, expectEnd, untilBlocked } = await call("slow");
    await untilBlocked();
    process.kill(group, "SIGINT");
    expect(JSON.parse((await lines.next()).value!)).toEqual({ effects: [], observed: {} });
    await expectEnd();
  });

  test("with a worker thread that is terminated during an endless call", async () => {
    const host = program({ command });
    const before = idsOf(host);
    const blocked = join(newFolder(), "blocked");
    const worker = new Worker(fixture("caller"), {
      argv: ["hang"],
      env: { ...process.env, BLOCKED_FILE: blocked },
    });
    const [ids] = await once(worker, "message");
    await expect.poll(() => existsSync(blocked)).toBe(true);
    const parentOfShell = spawnSync("ps", ["-o", "ppid=", "-p", String(ids[1])]).stdout;
    expect(Number(parentOfShell), "all threads share one broker").toBe(before.parent);
    await worker.terminate();
    await expectGone(ids);
    expect(idsOf(host)).toEqual(before);
  });
});
