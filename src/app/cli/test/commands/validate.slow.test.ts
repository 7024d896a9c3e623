import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { folder, muchado } from "../fixtures/command.ts";
import { files, words } from "../fixtures/logs.ts";

describe("muchado validate", () => {
  test("writes the run even if the model has no properties", async () => {
    const model = `import { oneOf, system } from "muchado";
export default { name: "m", about: "", bounds: {}, system: () => system({ x: oneOf("a", "b") }, ({ action }) => ({
  actions: { go: action({}, (s) => { s.x = "b"; }) },
})) };`;
    const event = 'export default { event: () => ({ action: "go" }) };';
    const cwd = folder({ "m.ts": model, "mapping.js": event, "a.log": "{}" });
    const typed = ["validate", "a.log", "--target", "m.ts", "--mapping", "mapping.js", "--out", "run.trace"];
    expect((await muchado(typed, { cwd })).stdout).toContain("run: muchado show run.trace");
    const again = await muchado(["replay", "run.trace"], { cwd });
    expect([again.exitCode, again.stdout]).toEqual([0, expect.stringMatching(/^can be followed: /)]);
  });

  test("quotes the mapping's objection to the state after a step", async () => {
    const wrong = `export default { event: () => ({ action: "prepare", after: () => "it is too early" }) };`;
    const cwd = folder({ ...files, "mapping.js": wrong });
    const { stdout } = await muchado(["validate", "good.log", ...words], { cwd });
    expect(stdout).toContain("leads to another state than the event says: it is too early");
    const { stdout: json } = await muchado(["validate", "good.log", ...words, "--json"], { cwd });
    expect(schemaErrors("validate", JSON.parse(json))).toBeNull();
  });
});
