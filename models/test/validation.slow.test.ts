import { describe, expect, test } from "vitest";
import { Interrupted } from "../../src/search/explore/paths/interruptible.ts";
import { isLong } from "../../src/test/fixtures/tiers.ts";
import type { Known } from "../../src/verdicts/validate/mapping.ts";
import {
  logOf,
  type ServerEvent,
  serverEvents,
  serverMapping,
} from "../../src/verdicts/validate/test/fixtures/cluster.ts";
import {
  type ValidateOptions,
  type Validation,
  validate,
  validateInterruptibly,
} from "../../src/verdicts/validate/validate.ts";
import multiPaxos from "../protocols/multi-paxos.ts";
import twoPhaseCommit from "../protocols/two-phase-commit.ts";
import { elected, filledIn, methods } from "./fixtures/silent-leader.ts";

const take = (count: number, seed: number, elections: number): ServerEvent[] => {
  const events = serverEvents(seed, elections);
  return Array.from({ length: count }, () => events.next().value);
};

const held = (events: readonly unknown[], options: ValidateOptions = {}): Validation =>
  validate(multiPaxos, logOf(events), serverMapping, { properties: [], ...options });

const events = take(60, 7, 16);
const nth = (action: string, n: number): number =>
  events.flatMap((event, i) => (event.action === action ? [i] : []))[n]!;
const changed = (at: number, change: Partial<ServerEvent>): ServerEvent[] =>
  events.with(at, { ...events[at]!, ...change });

describe("the log of a cluster", () => {
  test("is explained by Multi-Paxos, whose properties it has, though messages and leaders are lost", () => {
    const { verdict, filled, violations, asked } = validate(multiPaxos, logOf(events), serverMapping);
    expect(Math.max(...events.map(({ ballot }) => ballot))).toBeGreaterThan(2);
    expect({ verdict, filled, violations, asked }).toEqual({
      verdict: "explained",
      filled: 0,
      violations: [],
      asked: 61,
    });
  });

  test("is explained even if it is longer than any search could go, without being kept whole", () => {
    const { verdict, explained, run } = held(take(2500, 1, 400));
    expect([verdict, explained]).toEqual(["explained", 2500]);
    expect(run.forgotten + run.steps.length).toBe(2500);
    expect(run.steps.length).toBeLessThan(1000);
  });

  // What is missing is filled in where anything depends on it, and can be refused.
  test.each([
    ["startElection", 0, 1],
    ["startElection", 1, 1],
    ["promise", 0, 0],
    ["becomeLeader", 0, 1],
    ["becomeLeader", 1, 1],
    ["invoke", 0, 1],
    ["invoke", 3, 1],
    ["accept", 1, 0],
    ["accept", 5, 0],
  ])("is explained without a line of %s (number %i), by filling in %i steps", (action, n, filled) => {
    const log = events.toSpliced(nth(action, n), 1);
    expect(held(log)).toMatchObject({ verdict: "explained", filled });
    expect(held(log, { fill: 0 }).verdict).toBe(filled === 0 ? "explained" : "not explained");
  });

  const again = (at: number): ServerEvent[] => events.toSpliced(at, 0, events[at - 1]!);
  test.each<[string, number, (at: number) => ServerEvent[]]>([
    ["a method that nobody sent is accepted", nth("accept", 4), (at) => changed(at, { index: 99 })],
    ["a method is accepted twice", nth("accept", 4) + 1, again],
    ["a ballot is promised again", nth("promise", 3), (at) => changed(at, { ballot: 1 })],
    ["an election is another's", nth("startElection", 1), (at) => changed(at, { ballot: 1 })],
    ["a leader has skipped a method", nth("invoke", 3), (at) => changed(at, { index: 77 })],
    ["a leader repeats a method", nth("invoke", 3) + 1, again],
    ["a leader invokes in an old ballot", nth("invoke", 6), (at) => changed(at, { ballot: 1, index: 1 })],
    ["a ballot has no owner", nth("becomeLeader", 1), (at) => changed(at, { ballot: 1 })],
  ])("is not explained where %s, and the answer points there", (_, at, change) => {
    const { verdict, refusals } = held(change(at), { fill: 2, back: 10 });
    expect(verdict).toBe("not explained");
    expect(refusals.map(({ event }) => event.place)).toContain(`log:${at + 1}`);
  });

  test("gets an answer that names the event where validation was stuck when time ran out", () => {
    const at = nth("invoke", 3);
    const work = validateInterruptibly(multiPaxos, logOf(changed(at, { index: 77 })), serverMapping, {
      properties: [],
    });
    for (let turn = 0; turn < 3 * events.length; turn++) work.next();
    expect(work.throw(new Interrupted("time")).value).toMatchObject({
      verdict: "inconclusive",
      refusals: [{ event: { place: `log:${at + 1}` } }],
    });
  });

  test("is not explained where an effect comes before its cause, and one more step would be needed", () => {
    const invoked = nth("invoke", 3);
    const { ballot, index, time } = events[invoked]!;
    const accepted = events.findIndex(
      (event) => event.action === "accept" && event.ballot === ballot && event.index === index,
    );
    const early = { ...events[accepted]!, time: time - 1 };
    const log = events.toSpliced(accepted, 1).toSpliced(invoked, 0, early);
    expect(held(log, { fill: 0 })).toMatchObject({ verdict: "not explained", explained: invoked });
  });
});

describe("the log of a leader that stores what it invokes without saying so", () => {
  test("is explained with one step more for each method", () => {
    expect(filledIn([...elected(1, 0), ...methods])).toMatchObject({ verdict: "explained", filled: 30 });
  });
});

describe("the logs of a manager and three participants", () => {
  const log = [
    { at: 1000, who: "rm1", action: "prepare" },
    { at: 1003, who: "rm2", action: "prepare" },
    { at: 1004, who: "tm", action: "managerCommits" },
    { at: 1006, who: "rm3", action: "prepare" },
    { at: 1007, who: "rm1", action: "hearCommit" },
    { at: 1009, who: "rm3", action: "hearCommit" },
  ];
  const decide = (events: readonly unknown[], skew: number): Validation =>
    validate(
      twoPhaseCommit,
      logOf(events),
      {
        node: ({ who }) => who,
        time: ({ at }) => at,
        event: ({ who, action }) => ({ action, with: who === "tm" ? {} : { at: Number(who[2]) - 1 } }),
      },
      { skew },
    );

  test("are explained if their clocks can disagree by as much as they do", () => {
    expect(decide(log, 0)).toMatchObject({ verdict: "not explained", explained: 2 });
    expect(decide(log, 5)).toMatchObject({ verdict: "explained", filled: 3 });
  });

  test("are explained where a clock was set back, since events of a node are in their order", () => {
    const late = log.map((event) => ({ ...event, at: event.who === "tm" ? 1010 : event.at }));
    const setBack = [
      late[0]!,
      late[1]!,
      late[3]!,
      late[2]!,
      { ...late[4]!, at: 3 },
      { ...late[5]!, at: 1011 },
    ];
    expect(decide(setBack, 10)).toMatchObject({ verdict: "explained", filled: 3 });
  });

  test("are not explained where one participant aborts after the commit", () => {
    const aborted = log.with(5, { at: 1009, who: "rm3", action: "hearAbort" });
    const { verdict, refusals } = decide(aborted, 5);
    expect([verdict, refusals[0]?.event.place]).toEqual(["not explained", "log:6"]);
  });
});

test("a log that has only client calls gets a verdict", () => {
  const decide = (events: readonly string[]): string =>
    validate(
      multiPaxos,
      logOf(events),
      { event: (action) => ({ action }), bounds: () => ({ nodes: 3, ballots: 1, entries: 2 }) },
      { fill: 6, faults: { crash: 0 }, properties: [] },
    ).verdict;
  expect(decide(["invoke", "answer", "invoke", "answer"])).toBe("explained");
  expect(decide(["invoke", "invoke", "answer", "invoke"])).toBe("not explained");
});

// The next leader learns of a method that nobody but the old one has stored, some events ago.
test.runIf(isLong)(
  "a silent leader's log is explained if its last method is not logged, but not if a method is lost",
  () => {
    const invoke = { action: "invoke", with: { ballot: 1 } };
    const log = (length: number, ...last: Known[]) => [
      ...elected(1, 0),
      ...methods,
      ...last,
      ...elected(2, length),
    ];
    expect(filledIn(log(31, invoke))).toMatchObject({ verdict: "explained", filled: 31 });
    expect(filledIn(log(31))).toMatchObject({ verdict: "explained", filled: 32 });
    expect(filledIn(log(29), { fill: 2 }).verdict).toBe("not explained");
  },
);
