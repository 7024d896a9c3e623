import { describe, expect, test } from "vitest";
import { catalog } from "../../../../../models/catalog.ts";
import paxos from "../../../../../models/protocols/paxos.ts";
import twoPhaseCommit from "../../../../../models/protocols/two-phase-commit.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import type { Model } from "../../../../modelling/model/model.ts";
import { isLong, sampleOfEach, scaled } from "../../../../test/fixtures/tiers.ts";
import { explore } from "../../explore.ts";
import { findSymmetry, NoSymmetry } from "../../reduce/interchangeable.ts";
import { compare, compareOnRandomModels } from "../fixtures/symmetry.ts";

/** Models of the project with more states than this are left out. */
const maxStates = isLong ? 200_000 : 20_000;

describe("a search reduced by symmetry", () => {
  test("gives the full search's verdicts on many random models", async () => {
    await compareOnRandomModels(scaled(50));
  });

  test.each([
    [twoPhaseCommit, { participants: 9 }, 2_232, 28],
    [paxos, { ballots: 2 }, 443, 16],
    [paxos, { ballots: 3 }, 17_153, 24],
  ])("has as many states as there are orbits: case %#", (model, bounds, states, depth) => {
    const instance = instantiate(model, bounds);
    const groups = findSymmetry(instance);
    expect(explore(instance, { groups })).toMatchObject({ ending: "complete", states, depth });
  });

  test.runIf(isLong)("visits 710,709 states of Paxos with four ballots", () => {
    const instance = instantiate(paxos, { ballots: 4 });
    expect(explore(instance, { groups: findSymmetry(instance) })).toMatchObject({
      ending: "complete",
      states: 710_709,
      depth: 32,
    });
  });

  test("gives the full search's verdicts on the bundled models and mutants, or is refused", () => {
    const decided: string[] = [];
    for (const { model } of sampleOfEach(catalog, ({ kind }) => kind, 3)) {
      const instance = instantiate(model, boundsWithSpareNodes(model));
      try {
        const groups = findSymmetry(instance);
        const full = explore(instance, { maxStates, maxBytes: 2 ** 30 });
        if (full.ending === "states") continue;
        compare(instance, full, groups);
        decided.push(model.name);
      } catch (error) {
        if (!(error instanceof NoSymmetry)) throw error;
      }
    }
    expect(decided.length).toBeGreaterThanOrEqual(isLong ? 20 : 3);
  });
});

/** Nodes that own no ballot are interchangeable in the Paxos family: with two of them there is a symmetry to use. */
function boundsWithSpareNodes({ bounds }: Model): { [name: string]: number } {
  return bounds.nodes && bounds.ballots ? { nodes: 4, ballots: 2 } : {};
}
