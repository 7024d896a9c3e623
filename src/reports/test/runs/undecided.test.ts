import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { type Model, model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { range } from "../../../modelling/schema/schema.ts";
import { type ExploreHereOptions, explore } from "../../../search/explore/explore.ts";
import { judge } from "../../../verdicts/judge/judge.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { runReportText } from "../../runs/run-text.ts";
import { createTerminalStyler } from "../../text/paint.ts";

/** A number that is counted up; with `ticks` it begins again, so that nothing ends. */
const counter = (ticks: boolean): Model =>
  model({
    name: "counter",
    about: "a number that is counted up",
    theorem: "it is small",
    bounds: {},
    system: () =>
      system({ x: range(0, 9) }, ({ action, always, atEnd, sometimes }) => ({
        actions: {
          count: action({}, (s) => {
            if (s.x === 9 && !ticks) return false;
            s.x = (s.x + 1) % 10;
          }),
        },
        properties: {
          two: always((s) => s.x < 2 || "it is 2"),
          five: always((s) => s.x < 5 || "it is 5"),
          ten: always((s) => s.x < 10),
          end: atEnd(() => "it ended"),
          seven: sometimes((s) => s.x === 7),
        },
      })),
  }) as Model;

function run(checked: Model, options: ExploreHereOptions = {}): Run {
  const instance = instantiate(checked);
  const properties = options.properties ?? instance.defaultProperties;
  const circumstances = { target: "counter", workers: 1, seconds: 0, repeat: "", properties };
  return judge(instance, explore(instance, options), circumstances);
}

const verdicts = ({ properties }: Run): string[] =>
  properties.map(({ name, verdict }) => `${name} ${verdict}`);
const text = (told: Run, isVerbose = false): string =>
  runReportText(told, {
    width: undefined,
    paint: createTerminalStyler(false),
    hasCoverage: false,
    isVerbose,
  });

describe("a run that ends with a violation", () => {
  test("says what is undecided, and how to decide it", () => {
    const first = run(counter(false));
    expect(verdicts(first)).toEqual([
      ...["two violated", "five inconclusive", "ten inconclusive", "end inconclusive", "seven inconclusive"],
    ]);
    expect(text(first)).toContain("\n  undecided: 4 other properties (--all goes on)\n  repeat: ");
    expect(text(first, true)).toContain(
      "\n  undecided: five, ten, end, seven (the search ended with the first violation; --all goes on)\n",
    );
  });

  test("decides every property if the search goes on, each with a shortest trace", () => {
    const all = run(counter(false), { pastViolations: true });
    expect(verdicts(all)).toEqual([
      "two violated",
      "five violated",
      "ten holds",
      "end violated",
      "seven holds",
    ]);
    expect(all.properties.map(({ trace }) => trace?.steps.length)).toEqual([2, 5, undefined, 9, 7]);
    expect(all).toMatchObject({ verdict: "violated", failure: null, limit: null, states: 10 });
    expect(text(all)).not.toContain("undecided");
  });

  test("says what a limit left undecided", () => {
    const cut = run(counter(false), { pastViolations: true, maxDepth: 3 });
    expect(text(cut, true)).toContain(
      "\n  undecided: five, ten, end, seven (stopped at the limit of depth (--max-depth))\n",
    );
  });
});

describe("a property of final states", () => {
  test("gets a remark beside its verdict if no run ever ends", () => {
    const endless = run(counter(true), { properties: ["end", "ten"] });
    expect(endless).toMatchObject({ verdict: "holds", vacuous: [] });
    expect(text(endless)).toContain(
      "\n  end: nothing ever ends here, so it was asked of no state and says nothing\n",
    );
    expect(endless.coverage.events).toEqual({});
  });

  test("gets no remark that nothing ever ends if some run does end", () => {
    const ending = system({ x: range(0, 1) }, ({ action, atEnd }) => ({
      actions: { go: action({}, (s) => (s.x === 1 ? false : void s.x++)) },
      properties: { end: atEnd((s) => s.x === 1) },
    }));
    const { properties } = run({ ...counter(false), system: () => ending } as Model);
    expect(properties).toEqual([{ name: "end", kind: "atEnd", verdict: "holds", why: null, trace: null }]);
  });
});
