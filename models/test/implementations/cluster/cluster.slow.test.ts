import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { isLong } from "../../../../src/test/fixtures/tiers.ts";

const root = fileURLToPath(new URL("../../../../../", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "muchado-test-"));
afterAll(() => rmSync(folder, { recursive: true }));

function run(script: string, ...words: readonly string[]): { status: number | null; stdout: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(root, script), ...words], {
    encoding: "utf8",
  });
  return { status, stdout: stdout + stderr };
}
const cluster = (...words: readonly string[]) =>
  run("dist/models/implementations/cluster/run-cluster.js", ...words);
/** Where a run that nobody looks at leaves its files. */
const unread = ["--out", join(folder, "unread")];

test("a cluster answers like one store, despite kills and lost, delayed and repeated messages", () => {
  const out = join(folder, "disturbed");
  const words = ["--requests", "20", "--kills", "4", "--seconds", "600", "--seed", "1"];
  const { status, stdout } = cluster(...words, "--out", out);
  expect(stdout).toMatch(/^2\d calls answered, \d+ given up, 4 servers killed/);
  expect(stdout).toMatch(/^linearizable /m);
  expect(status).toBe(0);
  const events = readFileSync(join(out, "data/n1.events.jsonl"), "utf8").trimEnd().split("\n");
  expect(JSON.parse(events[0]!)).toMatchObject({ node: "n1", action: "start", ballot: 0, slot: 0 });
  const mapping = join(root, "models/implementations/cluster/events-mapping.ts");
  const logs = [1, 2, 3].map((node) => join(out, `data/n${node}.events.jsonl`));
  const explained = run(
    "bin/muchado.js",
    ...["validate", ...logs, "--target", "multi-paxos", "--mapping", mapping],
    ...["--skew", "1", "--property", "log-match", "--quiet"],
  );
  expect(explained.stdout).toMatch(/^explained /);
});

test("a real cluster exposes a program that reads without its lock", () => {
  const mutant = join(root, "models/applications/mutants/kv-lock-read-without-lock.ado");
  const program = join(folder, "torn.ado");
  writeFileSync(
    program,
    `import "${relative(folder, mutant)}";
theorem torn: KVLock implements KV given clients = 2, times = 3,
  client 1 set("a", "x") then set("a", "yy"), client 2 get("a") then getmeta("a");`,
  );
  // Real processes race whatever the seed is. Most runs show the fault, and the first that does ends the test.
  const seeds = Array.from({ length: 40 }, (_, seed) => String(seed));
  const shows = (seed: string): boolean =>
    cluster(program, "--kills", "0", "--seed", seed, ...unread).stdout.includes("not linearizable");
  expect(seeds.some(shows)).toBe(true);
});

test("a method that is too large for the log ends the cluster's run with a message", () => {
  const program = join(folder, "long.ado");
  writeFileSync(
    program,
    `import "${relative(folder, join(root, "models/applications/kv.ado"))}";
theorem long: KVDirect implements KV given clients = 2, times = 2, each set("a", "${"x".repeat(199)}");`,
  );
  expect(cluster(program, "--seed", "1", ...unread)).toEqual({
    status: 64,
    stdout: expect.stringMatching(
      /^cluster: a log has room for 116 bytes of a method, and not for \["set",.*\n$/,
    ),
  });
});

test.runIf(isLong)(
  "the counterexample of a server that replies before it persists also happens on real servers",
  () => {
    const found = run(
      "bin/muchado.js",
      ...["check", "multi-paxos-c/replies-before-persist", "--quiet"],
      ...["--out", folder, "--trace-format", "json"],
    );
    expect(found).toEqual({ status: 1, stdout: expect.stringMatching(/^violated/) });
    const trace = readdirSync(folder).find((file) => file.endsWith("-refines-ado.trace.json"))!;
    const { status, stdout } = cluster("--trace", join(folder, trace), "--out", join(folder, "scheduled"));
    expect(stdout).toContain("not linearizable");
    expect(status).toBe(1);
  },
);

test("the cluster command refuses a wrong option or program in one line", () => {
  expect(cluster("--kills", "many")).toEqual({
    status: 64,
    stdout: "cluster: --kills is a whole number from 0 to 100, not many\n",
  });
  const lock = join(root, "models/applications/lock.ado");
  expect(cluster(lock)).toEqual({
    status: 64,
    stdout: `cluster: ${lock}: it takes a theorem \`App implements Spec\`, and there is none\n`,
  });
});
