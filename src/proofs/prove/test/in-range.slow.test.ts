import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { folder, muchado } from "../../../app/cli/test/fixtures/command.ts";
import { prove } from "../../../index.ts";
import { isSameRun } from "../../../verdicts/gate/certificate.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { OPTIONS } from "./fixtures/solver.ts";

const IN_RANGE = { ...OPTIONS, assumeInRange: true };

/** Its count never passes the nodes, but no conjunct says so. */
const counting = (more = "", property = "s.count >= 0") =>
  sourceOf({
    state: "done: set(id), count: range(0, nodes), cells: array(id, flag()), last: record({ index: id })",
    parts: `properties: { fine: always((s) => ${property}) },
      actions: { finish: action({ at: id }, (s, { at }) => {
        if (s.done.has(at)) return false;
        s.done.add(at); s.last.index = s.count; s.count++; ${more}
      }) }`,
  });

describe("the assumption that no range overflows", () => {
  test("is suggested, and then printed with the verdict", async () => {
    const model = modelFrom(counting());
    expect(String(await prove(model, OPTIONS))).toContain("--assume-in-range");
    const result = await prove(model, IN_RANGE);
    expect(result).toMatchObject({ verdict: "proved", assumeInRange: true });
    expect(result.assumptions![0]).toMatch(/^no step gives a field a value outside its type: .*count/);
    expect(String(result)).toContain("not proved in range, by --assume-in-range: ");
    expect(result.repeat).toContain("assumeInRange: true");
  });

  test("is recorded in the certificate, which then does not match a proof without the assumption", async () => {
    const config = { proofs: [{ target: "counting.js", assumeInRange: true }], certificates: "kept" };
    const cwd = folder({
      "counting.js": `import { array, flag, model, node, range, record, set, system } from "muchado"; export default ${counting()}`,
      "muchado.config.json": JSON.stringify(config),
    });
    expect((await muchado(["ci", "--certify"], { cwd })).exitCode).toBe(0);
    const [file] = readdirSync(join(cwd, "kept"));
    const certificate = JSON.parse(readFileSync(join(cwd, "kept", file!), "utf8"));
    expect(certificate).toMatchObject({
      proof: { assumeInRange: true },
      assumptions: [expect.stringContaining("count"), expect.stringContaining("arithmetic is exact")],
    });
    expect(isSameRun(certificate, { ...certificate, proof: { free: certificate.proof.free } })).toBe(false);
  });

  test("proves no false property", async () => {
    expect((await prove(modelFrom(counting("", "s.count < 4")), IN_RANGE)).verdict).toBe("violated");
  });

  test.for([
    ["an index", counting("if (nodes > 3) s.cells.set(s.count, true);")],
    ["a value of another kind", counting("if (nodes > 3) s.count = null;")],
    [
      "history",
      `withHistory(${counting()}, () => ({ fields: { steps: range(0, 3) }, after: { finish: (s) => s.steps++ } }))`,
    ],
  ])("does not cover %s", async ([, source]) => {
    const { verdict, counterexample } = await prove(modelFrom(source!), IN_RANGE);
    expect(verdict).toBe("not inductive");
    expect(counterexample!.why).not.toMatch(/(count|last\.index): \d+ is not/);
  });

  test("does not cover a value that is only sought in a set", async () => {
    const { open } = await prove(modelFrom(counting("if (at > 3) s.done.has(at + 1);")), IN_RANGE);
    expect(open).toMatchObject([{ name: "finish runs without an error" }]);
  });

  test("does not cover an error in an earlier iteration", async () => {
    const loop = `for (const other of id.values()) {
      s.count = other > 4 ? nodes + 1 : 0;
      if (other === 4 && nodes > 5) throw new Error("early");
    }`;
    expect((await prove(modelFrom(counting(loop)), IN_RANGE)).counterexample!.why).toContain("early");
  });
});
