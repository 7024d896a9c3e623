import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { type Fairness, type Model, model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { array, flag, oneOf, range } from "../../../modelling/schema/schema.ts";
import { itfText } from "../../../reports/exports/export-itf.ts";
import { mermaidText } from "../../../reports/exports/export-mermaid.ts";
import { runStatusOf } from "../../../reports/runs/run-text.ts";
import { explore } from "../../../search/explore/explore.ts";
import { observeStepIndependence } from "../../../search/explore/order.ts";
import { findSymmetry } from "../../../search/explore/reduce/interchangeable.ts";
import { fairnessLines } from "../../trace/describe-loop.ts";
import { documentTrace } from "../../trace/document-trace.ts";
import { replay } from "../../trace/replay.ts";
import { decodeTrace, encodeTrace } from "../../trace/trace-bytes.ts";
import { judge } from "../judge.ts";
import type { Run } from "../run.ts";
import { findingsOf } from "../run.ts";

/** Proposes with higher and higher ballots; each can be lost, or chosen. */
const proposer = (fair: Fairness | undefined, losesBallots = true): Model =>
  model({
    name: "proposer",
    about: "tries until a value is chosen",
    bounds: { ballots: { default: 2, min: 1, max: 2, about: "ballots" } },
    system: ({ ballots }) =>
      system(
        { ballot: range(0, ballots), at: oneOf("idle", "trying", "chosen") },
        ({ action, eventually }) => ({
          actions: {
            propose: action(
              {},
              (s) => {
                if (s.at !== "idle" || s.ballot === ballots) return false;
                if (losesBallots) s.ballot++;
                s.at = "trying";
              },
              fair && { fair: "weak" },
            ),
            choose: action(
              {},
              (s) => {
                if (s.at !== "trying") return false;
                s.at = "chosen";
              },
              fair && { fair },
            ),
            lose: action({}, (s) => {
              if (s.at !== "trying") return false;
              s.at = "idle";
            }),
          },
          properties: { decides: eventually((s) => s.at === "chosen" || "no value is chosen") },
        }),
      ),
  });

function judged(declared: Model): Run {
  const instance = instantiate(declared);
  const properties = instance.defaultProperties;
  const circumstances = { target: "proposer", workers: 1, seconds: 0, repeat: "", properties };
  return judge(instance, explore(instance, { properties }), circumstances);
}

describe("a liveness property", () => {
  test("holds if strong fairness ends each loop, and is violated if the fairness is weak", () => {
    expect(judged(proposer("strong", false)).verdict).toBe("holds");
    const [decides] = judged(proposer("weak", false)).properties;
    expect(decides).toMatchObject({
      verdict: "violated",
      why: "steps 1 to 2 repeat for ever: no value is chosen",
    });
    expect(decides!.trace!.steps.map(({ label }) => label)).toEqual(["propose()", "lose()"]);
    expect(decides!.trace!.loop).toEqual({
      from: 0,
      fair: [
        { name: "propose", kind: "weak", is: "taken" },
        { name: "choose", kind: "weak", is: "interrupted" },
      ],
    });
  });

  test("is violated with advice to mark actions as fair if no action is fair", () => {
    const [decides] = judged(proposer(undefined)).properties;
    expect(decides!.why).toBe(
      "nothing has to happen after step 0, though propose() could: no value is chosen",
    );
    expect(fairnessLines(decides!.trace!)).toEqual([
      'no action is fair: mark those that must eventually run with action(…, { fair: "weak" })',
    ]);
  });

  test("is inconclusive, and names the bound, if executions end only because that bound is used up", () => {
    const { verdict, properties } = judged(proposer("strong"));
    expect(verdict).toBe("inconclusive");
    expect(properties[0]!.why).toBe("ballots=2 is used up: with ballots=3, propose() could happen");
  });

  test("is inconclusive, not violated, if executions exhaust a bound that is declared with `runsOut`", () => {
    const votes = (runsOut?: boolean): Model =>
      model({
        name: "votes",
        about: "a vote for each ballot",
        bounds: {
          ballots: {
            default: 2,
            min: 1,
            max: 2,
            about: "ballots",
            ...(runsOut !== undefined && { runsOut }),
          },
        },
        system: ({ ballots }) =>
          system({ votes: array(ballots, flag()), isChosen: flag() }, ({ action, eventually }) => ({
            actions: {
              vote: action(
                { ballot: range(0, ballots - 1) },
                (s, { ballot }) => {
                  if (s.votes[ballot] || (ballot > 0 && !s.votes[ballot - 1])) return false;
                  s.votes[ballot] = true;
                },
                { fair: "weak" },
              ),
            },
            properties: { decides: eventually((s) => s.isChosen) },
          })),
      });
    expect(judged(votes()).properties[0]).toMatchObject({
      verdict: "violated",
      why: "no action changes the last state any more",
    });
    expect(judged(votes(true)).properties[0]).toMatchObject({
      verdict: "inconclusive",
      why: "ballots=2 is used up: with ballots=3, vote(ballot: 2) could happen",
    });
  });

  test("is vacuous where a leadsTo never began, and holds where it did", () => {
    const served = (asked: number): Model =>
      model({
        name: "served",
        about: "counts to two",
        bounds: {},
        system: () =>
          system({ at: range(0, 3) }, ({ action, leadsTo }) => ({
            actions: {
              go: action(
                {},
                (s) => {
                  if (s.at === 2) return false;
                  s.at++;
                },
                { fair: "weak" },
              ),
            },
            properties: {
              served: leadsTo(
                (s) => s.at === asked,
                (s) => s.at === 2,
              ),
            },
          })),
      });
    const never = judged(served(3));
    expect(never).toMatchObject({
      vacuous: ["served never began: no reachable state passes its first test"],
      properties: [{ verdict: "vacuous" }],
    });
    expect(runStatusOf(never)).toBe("vacuous");
    // That the state which begins it is also its end is enough.
    for (const asked of [0, 1, 2])
      expect(judged(served(asked))).toMatchObject({ vacuous: [], properties: [{ verdict: "holds" }] });
  });

  test("refuses reductions that lose runs, in a sentence", () => {
    const instance = instantiate(proposer("weak"));
    const other = "choose other properties with --property";
    expect(() => observeStepIndependence(instance)).toThrow(
      `proposer: --reduce order is not possible with decides, a liveness property; ${other}`,
    );
    expect(() => findSymmetry(instance)).toThrow(
      `proposer: --reduce symmetry is not possible with decides, a liveness property, which tells ids apart; ${other}`,
    );
  });
});

describe("a trace that ends in a loop", () => {
  const run = judged(proposer("weak", false));
  const instance = instantiate(proposer("weak", false));
  const tool = { name: "muchado", version: "0" };
  const [finding] = findingsOf(run.properties);
  const document = documentTrace(instance, finding!, { tool, target: "proposer", repeat: "" });

  test("keeps its loop in a trace file, in ITF and in a Mermaid diagram", () => {
    expect(decodeTrace(encodeTrace(document, "json"))).toEqual(document);
    expect(JSON.parse(itfText(document))).toMatchObject({ loop: 1, states: { length: 3 } });
    const lines = mermaidText(document).split("\n");
    expect(lines.filter((line) => /^ *(loop|end)\b/.test(line))).toEqual(["    loop for ever", "    end"]);
  });

  test("still fails when it is replayed, unless the loop is no longer fair", () => {
    expect(replay(instance, document)).toMatchObject({ outcome: "fails", step: 2, why: finding!.why });
    expect(replay(instantiate(proposer("strong", false)), document)).toMatchObject({
      outcome: "holds",
      why: "its loop is not fair to choose",
    });
  });
});
