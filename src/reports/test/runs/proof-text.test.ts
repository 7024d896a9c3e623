import { describe, expect, test } from "vitest";
import { blankProof, type Proof } from "../../../verdicts/judge/proof.ts";
import type { Run, SearchLimitKind } from "../../../verdicts/judge/run.ts";
import { proofReportLines } from "../../runs/proof-text.ts";
import { createTerminalStyler } from "../../text/paint.ts";

const BLANK = blankProof({
  free: ["nodes"],
  fixed: {},
  faults: [],
  properties: [],
  uncovered: [],
  conjuncts: [],
});
const open = [{ name: "vote keeps single", errors: [], advice: [] }];

const lastLine = (limit: SearchLimitKind | null, proof: Partial<Proof>) =>
  proofReportLines(
    { limit } as Run,
    { ...BLANK, ...proof },
    { width: undefined, paint: createTerminalStyler(false) },
  ).at(-1);

describe("the verdict unknown ends with a next step", () => {
  test.for([
    ["time", "Run it again with more time:"],
    ["interrupted", "Run it again:"],
  ] as const)("at the limit %s, also if nothing is open yet", ([limit, start]) => {
    expect(lastLine(limit, {})).toMatch(new RegExp(`^${start}.*answers are kept\\.$`));
    expect(lastLine(limit, { open })).toMatch(new RegExp(`^${start}.*restsOn.*--bound`));
  });

  test("if inference is stopped, which keeps no answers", () => {
    expect(lastLine("time", { inferred: { conjuncts: [], areProved: false } })).toMatch(
      /^Inference begins anew.*without --infer/,
    );
  });

  test("if the solver gives up", () => {
    expect(lastLine(null, { open, soughtUpTo: { nodes: 5 } })).toMatch(
      /than nodes=5\..*--bound nodes=N.*muchado sweep.*max/,
    );
  });
});
