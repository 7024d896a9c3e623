import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { counting, expectRefused, folder, muchado } from "../fixtures/command.ts";
import { files, words } from "../fixtures/logs.ts";

const counted = ["validate", "a.log", "--target", "model.ts", "--mapping", "MAPPING.TS"];
const withMapping = (log: string, mapping: string, model = counting()): string =>
  folder({
    "a.log": log,
    "model.ts": model,
    "MAPPING.TS": `export default { logged: ["count"], ${mapping} };`,
  });

describe.concurrent("muchado validate", () => {
  test("reads integers beyond 2^53 exactly, and quotes them so", async () => {
    const log =
      '{"id":9007199254740992,"ns":1712329729602453712}\r{"id":9007199254740993,"ns":1712329729602453999}\r';
    const cwd = withMapping(
      log,
      'time: (e) => e.ns / 1e6, event: (e) => ({ action: "count", after: () => e.id % 2n === 0n })',
    );
    const { stdout } = await muchado(counted, { cwd });
    expect(stdout).toContain('a.log:2 cannot come next: {"id":9007199254740993,"ns":1712329729602453999}');
    const json = JSON.parse((await muchado([...counted, "--json"], { cwd })).stdout);
    expect(json.end).toMatchObject([{ event: { id: "9007199254740993" } }]);
    await expectRefused(counted, /9007199254740992 is beyond 2\^53/, {
      cwd: withMapping(log, "event: (e) => e.id % 2"),
    });
  });

  test("reports an exception in a model's definition or property with its line in the model", async () => {
    const mapping = 'event: () => ({ action: "count" })';
    const unbuilt = withMapping("{}", mapping, counting({ actions: "odd: (0 as any)()" }));
    await expectRefused(counted, /^model\.ts:\d+:\d+: TypeError: /, { cwd: unbuilt });
    const cwd = withMapping(
      "{}",
      mapping,
      counting({ properties: "odd: always((s) => s.hands.get(0).a.b)" }),
    );
    const { exitCode, stderr } = await muchado(counted, { cwd });
    expect([exitCode, stderr]).toEqual([
      70,
      expect.stringMatching(/^muchado: the model is at fault: the property odd threw .*\(model\.ts:\d+/),
    ]);
  });

  test("does not pass a log of which no event is known", async () => {
    const { exitCode, stdout } = await muchado(counted, { cwd: withMapping("{}", "event: () => null") });
    expect([exitCode, stdout]).toEqual([3, expect.stringMatching(/^vacuous a\.log /)]);
  });

  test("writes a replayable run that begins in a state from the log", async () => {
    const mapping =
      'first(s, [e]) { s.hands.set(1, e.top); }, event: () => ({ steps: [{ action: "count" }, { action: "count" }] })';
    const cwd = withMapping('{"top":2}', mapping);
    await muchado([...counted, "--out", "run.trace"], { cwd });
    expect((await muchado(["show", "run.trace"], { cwd })).stdout).toMatch(/after 2 steps.*hands\[h2\]: 2/s);
    expect((await muchado(["replay", "run.trace"], { cwd })).stdout).toMatch(
      /^can be followed: [^\n]*\n[^\n]*\n$/,
    );
  });

  test("takes each file of a folder for a log of its own", async () => {
    const cwd = folder(files);
    mkdirSync(join(cwd, "logs/later"), { recursive: true });
    const logs = {
      "a.log": files["good.log"],
      "b.JSONL": "{",
      "later/c.log": files["bad.log"],
      "notes.md": "",
    };
    for (const [name, text] of Object.entries(logs)) writeFileSync(join(cwd, "logs", name), text);
    const { exitCode, stdout } = await muchado(["validate", "logs", ...words], { cwd });
    expect([exitCode, stdout.split("\n").at(-2)]).toEqual([
      64,
      "3 logs: 1 passed, 1 not explained or violated, 1 unreadable",
    ]);
    const json = JSON.parse((await muchado(["validate", "logs", ...words, "--json"], { cwd })).stdout);
    expect(schemaErrors("validate", json)).toBeNull();
    expect(json.logs).toMatchObject([
      { verdict: "explained" },
      { exitCode: 64 },
      { verdict: "not explained" },
    ]);
  });
});
