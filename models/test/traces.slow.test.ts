import { describe, expect, test } from "vitest";
import { sampleOfEach } from "../../src/test/fixtures/tiers.ts";
import { loadCatalog } from "../catalog.ts";
import { isAffordable } from "./fixtures/costly.ts";
import {
  divergence,
  killable,
  parentOf,
  presentationProblems,
  replayOn,
  traceOf,
} from "./fixtures/traces.ts";

const all = await loadCatalog();
const mutants = killable(all.flatMap(({ mutant }) => mutant ?? [])).filter(
  ({ model, of }) =>
    model.expected === "violated" ||
    !all.some((entry) => entry.model.name === of && entry.kind === "theorem"),
);

describe("the trace of every mutant", () => {
  test.each(sampleOfEach(mutants.filter(isAffordable), ({ of }) => of, 1))(
    "$model.name is shown, exported and replayed, and diverges on the repaired model",
    (mutant) => {
      const document = traceOf(mutant);
      expect(presentationProblems(document)).toEqual([]);
      expect(replayOn(mutant.model, document)).toMatchObject({
        ...{
          outcome: "fails",
          step: document.trace.steps.length,
          why: document.property.why,
          difference: null,
        },
      });
      const repaired = replayOn(parentOf(mutant, all), document);
      expect(repaired.outcome).not.toBe("fails");
      // A run for ever may be one of the repaired model too, but an unfair one.
      expect(divergence(repaired) ?? repaired.why).toEqual(expect.anything());
    },
  );
});
