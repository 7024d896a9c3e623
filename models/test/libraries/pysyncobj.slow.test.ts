import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { requireFolderPath, runTool } from "../../../src/systems/nodes/hosts/process/toolchain.ts";
import { installPipRequirements } from "../../../src/systems/nodes/hosts/python/install.ts";
import { PythonInterpreter } from "../../../src/systems/nodes/hosts/python/interpreter.ts";
import { lacksPip } from "../../../src/systems/nodes/hosts/python/test/fixtures/python.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import { findings } from "../../libraries/pysyncobj/findings.ts";
import { mutants } from "../../libraries/pysyncobj/mutants.ts";
import pySyncObj, { harness } from "../../libraries/pysyncobj/pysyncobj.ts";
import { check, outcome } from "../fixtures/check.ts";

const outcomeOf = (name: string) => outcome(check(findings.find((one) => one.name === `pysyncobj/${name}`)!));

describe.skipIf(lacksPip)("PySyncObj", () => {
  test("deletes a committed entry that it receives again", () => {
    expect(outcomeOf("repeated-append")).toMatch(/^committed-on-quorum, 11 steps/);
  });

  test("loses an answered write without Muchado", () => {
    const folder = requireFolderPath(harness.folder);
    const interpreter = new PythonInterpreter(folder);
    const env = {
      PYTHONPATH: installPipRequirements(interpreter, join(folder, harness.requirements)).packages,
    };
    const printed = runTool({ command: interpreter.commandFor("findings/repeated_append.py"), folder, env });
    expect(printed.trim()).toBe("answered: a b c; the next leader has: a b d");
  });

  test.for([
    ["no-journal", /^committed-on-quorum, 6 steps/],
    ["vote-not-restored", /^one-leader, 7 steps/],
    ["commit-alone", /^committed-on-quorum, 6 steps/],
  ] as const)("fails with the defect %s", ([defect, caught]) => {
    const { model, at } = mutants.find((mutant) => mutant.model.name === `pysyncobj/${defect}`)!;
    expect(outcome(check(model, at))).toMatch(caught);
  });

  test.skipIf(!isLong)("holds with the precaution against a repeated append", () => {
    expect(outcomeOf("repeated-append-avoided")).toEqual([1328, 3154, 13]);
    expect(outcome(check(pySyncObj))).toEqual([1925, 5790, 15]);
  });
});
