import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../../reports/test/fixtures/schemas.ts";
import type { ResultsDocument } from "../../../verdicts/judge/document.ts";
import { counting, folder, muchado } from "./fixtures/command.ts";
import { expectNoAnswer } from "./fixtures/no-answer.ts";

describe.concurrent("JSON keeps to its schema", () => {
  test("for runs that hold, are violated, vacuous, cut or failed, and for all of them together", async () => {
    const properties = "small: always((s) => s.hands.get(0) < 2)";
    const cwd = folder({
      "holds.ts": counting({ properties: "far: sometimes((s) => s.hands.get(0) === top)" }),
      "violated.ts": counting({ properties }),
      "vacuous.ts": counting({ actions: "never: action({}, () => false)" }),
      "cut.ts": counting({ top: 300 }),
      "failed.ts": counting({ actions: "leap: action({}, (s) => { s.hands.set(0, -1); })" }),
    });
    const targets = ["holds.ts", "violated.ts", "vacuous.ts", "cut.ts", "failed.ts"];
    const { exitCode, stdout } = await muchado(["check", ...targets, "--max-states", "500", "--json"], {
      cwd,
    });
    const document = JSON.parse(stdout) as ResultsDocument;
    expect(schemaErrors("check", document)).toBeNull();
    expect(document.runs.map(({ verdict }) => verdict)).toEqual([
      ...["holds", "violated", "holds", "inconclusive", "inconclusive"],
    ]);
    expect(document.runs[0]!.properties[0]!.trace!.steps).toHaveLength(3);
    expect(document.runs[0]!.growing).toBeUndefined();
    expect(document.runs[1]!.properties[0]!.why).toBe("the property does not hold");
    expect(document.runs[2]!.vacuous).toEqual(["action never never happened"]);
    expect(document.runs[3]!.limit).toBe("states");
    expect(document.runs[3]!.growing!.map(({ field }) => field)).toEqual(["hands[*]"]);
    expect(document.runs[4]!.failure!.step).toBe("leap()");
    expect([document.verdict, document.exitCode, exitCode]).toEqual(["violated", 70, 70]);
  });

  test("for a run that is stopped before its first state", async () => {
    const words = ["check", "model.ts", "--max-seconds", "0.001", "--json"];
    const { stdout } = await muchado(words, { cwd: folder({ "model.ts": counting() }) });
    const document = JSON.parse(stdout) as ResultsDocument;
    expect(schemaErrors("check", document)).toBeNull();
    expect(document.runs).toMatchObject([{ verdict: "inconclusive", limit: "time", states: 0, depth: 0 }]);
  });

  test.each([
    [
      "a syntax error",
      ["check", "syntax.ts"],
      64,
      /Unexpected "="/,
      { file: "syntax.ts", line: 2, column: 11 },
    ],
    [
      "a model file that ends the process",
      ["check", "exit.ts"],
      70,
      /exit code 0/,
      { file: "exit.ts", line: 1, column: 9 },
    ],
  ])("if there is no answer: for %s", async (_, words, code, message, place) => {
    const cwd = folder({
      "syntax.ts": "\nconst a = = 1;",
      "exit.ts": "process.exit(0);",
    });
    await expectNoAnswer(words, { code, message, place }, cwd);
  });
});
