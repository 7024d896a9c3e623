import { describe, expect, test } from "vitest";
import twoPhaseCommit from "../../../../models/protocols/two-phase-commit.ts";
import type { Known, Mapping } from "../mapping.ts";
import { type Validation, validate } from "../validate.ts";
import { logOf } from "./fixtures/cluster.ts";

const log = logOf([
  { at: 0, time: 1 },
  { at: 1, time: 2 },
]);
const hold = (mapping: object): Validation => validate(twoPhaseCommit, log, mapping as Mapping);
const prepare = ({ at }: { at: number }): object => ({ action: "prepare", with: { at } });
/** A mapping that says one thing more, or another, of each event. */
const saying = (more: object) => ({ event: (event: { at: number }) => ({ ...prepare(event), ...more }) });

const hearing = (message: unknown) => saying({ action: "managerHearsPrepared", with: { message } });

describe("a mapping is refused", () => {
  test.each<[string, object, string]>([
    ["an event that is async", { event: async () => ({}) }, "log:1: the mapping's event returned a promise"],
    [
      "an event that fails later",
      { event: () => Promise.reject(new Error("late")) },
      "event returned a promise",
    ],
    ["a node that is async", { event: prepare, node: async () => "n" }, "node returned a promise"],
    ["a time that is async", { event: prepare, time: async () => 1 }, "time returned a promise"],
    ["bounds that are async", { event: prepare, bounds: async () => ({}) }, "bounds returned a promise"],
    ["a state's test that is async", saying({ after: async () => true }), "after returned a promise"],
    [
      "a value's test that is async",
      saying({ with: { at: async () => true } }),
      "with.at returned a promise",
    ],
    ["a value that is a promise", saying({ with: { at: Promise.resolve(0) } }), "with.at is a Promise"],
    ["a misspelt part", { event: prepare, tiem: () => 1 }, "no part `tiem`: did you mean `time`?"],
    ["a misspelt action", { event: () => ({ acton: "prepare" }) }, "no part `acton`: did you mean `action`?"],
    ["a misspelt with", saying({ wiht: { at: 0 } }), "log:1: the mapping's event returned an object with no"],
    ["a misspelt parameter of any action", { event: () => ({ with: { att: 0 } }) }, 'has a parameter "att"'],
    [
      "a node that there is not",
      saying({ with: { at: 3 } }),
      "log:1: the mapping's with.at: 3 is not in rm1..rm3 (ids 0..2)",
    ],
    ["a node by its name", saying({ with: { at: "rm1" } }), `with.at: "rm1" is not in rm1..rm3`],
    [
      "a field that the message does not have",
      hearing({ form: 0 }),
      "with.message: form is not a field of message prepared; it has from",
    ],
    ["a field out of its range", hearing({ from: 3 }), "with.message.from: 3 is not in rm1..rm3"],
    ["another message", hearing({ type: "commit" }), `with.message.type: "commit" is not in prepared`],
    ["a message that is none", hearing(7), "with.message: 7 is not in prepared{ from: "],
    [
      "values of no action",
      saying({ action: null, with: { at: 0 } }),
      "with has values, but there is no action",
    ],
    ["an event that can be nothing at all", { event: () => [] }, "event returned an empty list"],
    [
      "a logged action that there is not",
      { event: prepare, logged: ["prepaer"] },
      'no action "prepaer"; did you mean `prepare`?',
    ],
    [
      "logged actions that are no list",
      { event: prepare, logged: "prepare" },
      "logged is a string: write a list",
    ],
    ["a parameter without a value", saying({ with: { at: undefined } }), "with.at is undefined"],
    ["an action without a value", saying({ action: undefined }), "action is undefined"],
    [
      "a time without a value",
      { event: prepare, time: () => undefined },
      "log:1: the mapping's time is undef",
    ],
    ["a time that is no number", { event: prepare, time: () => Date.parse("") }, "time is NaN: return"],
    ["a part without a value", { event: prepare, time: undefined }, "the mapping's time is undefined"],
    ["a set, which has no fields", saying({ with: { at: new Set([0]) } }), "with.at is a Set"],
    ["a state's test without an answer", saying({ after: () => {} }), "after returned nothing"],
    [
      "a field that the state does not have",
      saying({ after: (s: { mangaer: string }) => s.mangaer !== "commit" }),
      "mangaer is not a field of the state",
    ],
  ])("for %s", (_, mapping, message) => {
    expect(() => hold(mapping)).toThrow(expect.objectContaining({ name: "MappingError" }));
    expect(() => hold(mapping)).toThrow(message);
  });

  test("if it gives different results for the same event, and the error names the event's line", () => {
    const differently = (place: string) =>
      `the mapping answers differently when it is asked again about ${place}: it must depend on the event alone`;
    let next = 0;
    const counting = { event: () => ({ action: "prepare", with: { at: next++ } }) };
    expect(() => hold(counting)).toThrow(differently("log:1"));
    const seen = new Set<number>();
    const once = (event: { at: number }): object | null => {
      if (event.at === 0) return prepare(event);
      return seen.has(event.at) ? null : seen.add(event.at) && prepare(event);
    };
    expect(() => hold({ event: once })).toThrow(differently("log:2"));
    let asked = 0;
    expect(() => hold({ event: prepare, node: () => asked++ })).toThrow(differently("log:1"));
  });
});

test("an event of a log can map to no step, and still test the state", () => {
  const events = [{ at: 0 }, { isDecided: false }, { crashed: 1 }, { at: 1 }];
  const verdict = (isDecided: boolean, orNothing: Known[]): string => {
    const event = (event: (typeof events)[number]): Known | Known[] => {
      if (event.isDecided !== undefined)
        return { action: null, after: ({ manager }) => (manager !== "init") === isDecided };
      if (event.crashed !== undefined) return [{ action: "hearAbort" }, ...orNothing];
      return prepare(event as { at: number });
    };
    const { verdict, run } = validate(twoPhaseCommit, logOf(events), { event }, { fill: 0 });
    return `${verdict} in ${run.steps.length}`;
  };
  expect(verdict(false, [{ action: null }])).toBe("explained in 2");
  expect(verdict(false, [])).toBe("not explained in 1");
  expect(verdict(true, [{ action: null }])).toBe("not explained in 1");
});

test("validation does not insert a step of an action that the mapping lists as `logged`", () => {
  const decided = logOf([{}]);
  const event = (): Known => ({ action: "hearAbort" });
  expect(validate(twoPhaseCommit, decided, { event })).toMatchObject({ verdict: "explained", filled: 1 });
  const { verdict } = validate(twoPhaseCommit, decided, { event, logged: ["managerAborts"] });
  expect(verdict).toBe("not explained");
});

test("a text from a mapping's `after` refuses the step as `false` does, and is reported", () => {
  const verdict = (after: () => unknown): string => hold(saying({ after })).verdict;
  expect(verdict(() => true)).toBe("explained");
  expect(verdict(() => false)).toBe("not explained");
  const { verdict: refused, refusals } = hold(saying({ after: () => "nobody is prepared" }));
  expect(refused).toBe("not explained");
  expect(refusals[0]!.refusals).toEqual([
    { kind: "other state", label: "prepare(at: rm1)", why: "nobody is prepared" },
  ]);
});
