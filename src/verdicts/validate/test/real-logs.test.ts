import { describe, expect, test } from "vitest";
import { flag, type Mapping, messages, model, node, range, received, set, system } from "../../../index.ts";
import { logRejectionText } from "../../../reports/runs/validation.ts";
import { type ValidateOptions, validate } from "../validate.ts";
import { logOf } from "./fixtures/cluster.ts";

const tally = model({
  ...{
    name: "tally",
    about: "votes that are sent and counted",
    bounds: { voters: { default: 3, min: 1, max: 4, about: "voters" } },
  },
  system({ voters }) {
    const voter = node(voters);
    const sent = messages({ vote: { from: voter } });
    const fields = { sent, heard: set(voter), mode: range(0, 3), count: range(0, 3), isOver: flag() };
    return system(fields, ({ action, always }) => ({
      actions: {
        vote: action({ from: voter }, (s, vote) => s.sent.vote.send(vote)),
        hear: action({ vote: received(sent, "vote") }, (s, { vote }) => void s.heard.add(vote.from)),
        close: action({}, (s) => s.heard.size === voters),
        pick: action({ mode: range(1, 3) }, (s, { mode }) => {
          if (s.mode !== 0) return false;
          s.mode = mode;
        }),
        tell: action({ mode: range(1, 3) }, (s, { mode }) => s.mode === mode),
        work: action({}, (s) => void s.count++),
        rest: action({}, (s) => s.count-- > 0),
      },
      properties: { rested: always((s) => s.count !== 1000) },
    }));
  },
});

const logged = ["vote", "hear", "close", "pick", "tell", "work", "rest"];
/** Each event is what the mapping answers, or the name of an action. */
const validated = (
  events: readonly unknown[],
  mapping: Partial<Mapping> = {},
  options: ValidateOptions = {},
) =>
  validate(
    tally,
    logOf(events),
    { event: (event) => (typeof event === "string" ? { action: event } : event), logged, ...mapping },
    options,
  );

const times = <T>(count: number, item: T): T[] => Array(count).fill(item);
const vote = (from: number) => ({ action: "vote", with: { from } });
const tell = (mode: number) => ({ action: "tell", with: { mode } });
const [work, rest] = [{ action: "work" }, { action: "rest" }];

describe("an event of several steps", () => {
  test("is explained by all its steps, and the run has each", () => {
    const { verdict, filled, run } = validated([{ steps: times(20, work) }, "rest"]);
    expect([verdict, filled, run.steps.map(({ event }) => event!.place)]).toEqual([
      "explained",
      0,
      [...times(20, "log:1"), "log:2"],
    ]);
    expect(run.steps[4]!.after).toMatchObject({ count: 5 });
  });

  test("may compute its steps from the state before it, or have none", () => {
    const upTo = (count: number) => ({
      steps: (s: { count: number }) => times(count - s.count, work),
      after: (s: { count: number }) => s.count === count,
    });
    expect(validated([upTo(5), upTo(5), upTo(9)]).run.steps).toHaveLength(9);
  });

  test("may leave a choice open, which a later event decides", () => {
    expect(validated([{ steps: [work, { action: "pick" }, work] }, "work", tell(3)]).verdict).toBe(
      "explained",
    );
  });

  test("is refused at the step that fails", () => {
    const validation = validated([{ steps: [work, rest, rest, work] }]);
    expect(logRejectionText(validation)).toMatch(
      /^log:1 cannot come next.*\n {2}step 3 of 4: rest\(\) cannot be taken.*\n {4}count: 0\n/,
    );
  });

  test("is rejected if its `after` test fails, and the report shows the fields that the test read", () => {
    const validation = validated([{ steps: [work, work], after: (s: { count: number }) => s.count === 3 }]);
    expect(logRejectionText(validation)).toContain(
      "work() leads to another state than the event says, which has\n    count: 2\n",
    );
  });

  test("can violate a property in a state between its steps", () => {
    expect(validated([{ steps: [...times(1000, work), rest] }]).violations).toMatchObject([
      { property: "rested" },
    ]);
  });

  test.each([
    [{ steps: work }, "steps is"],
    [{ steps: () => undefined }, "steps is undefined"],
    [{ steps: [], action: "work" }, "steps with no part `action`"],
  ])("is refused if it is malformed: %j", (event, message) => {
    expect(() => validated([event])).toThrow(message);
  });
});

describe("the header of a log", () => {
  const event: Mapping["event"] = (line) => (line.action ? line : null);

  test("sets bounds, though it maps to no step", () => {
    const log = [
      { size: 4 },
      ...[0, 1, 2].flatMap((from) => [vote(from), { action: "hear" }]),
      { action: "close" },
    ];
    expect(validated(log, { event }).verdict).toBe("explained");
    expect(validated(log, { event, bounds: ({ size }) => ({ voters: size }) }).verdict).toBe("not explained");
    expect(() => validated([{ size: "4" }], { event, bounds: ({ size }) => ({ voters: size }) })).toThrow(
      "not a whole number",
    );
  });

  test("is skipped when bounds are computed if the mapping's `bounds` throws on it", () => {
    expect(
      validated([{}, vote(3)], { event, bounds: (line) => ({ voters: line.with.from + 1 }) }).instance.bounds,
    ).toEqual({ voters: 4 });
  });

  test("gives the first state", () => {
    const first: Mapping["first"] = (s, [header]) => {
      s.count = header.count;
    };
    expect(validated([{ count: 2 }, rest, rest], { event, first }).verdict).toBe("explained");
    expect(validated([{ count: 1 }, rest, rest], { event, first }).verdict).toBe("not explained");
    expect(validated([{ count: 1000 }, rest], { event, first }).violations).toMatchObject([
      { event: undefined },
    ]);
    expect(() => validated([rest], { event, first })).toThrow("log:1: the mapping's first threw");
  });
});

describe("lines that contradict their node's vector clock", () => {
  const stamped = (...lines: [action: string, clock: object][]) =>
    validated(
      lines.map(([action, clock]) => ({ action, clock })),
      { event: ({ action }) => ({ action }), node: () => "a", clock: ({ clock }) => clock },
    );

  test("are sorted by that clock", () => {
    expect(stamped(["rest", { a: 2 }], ["work", { a: 1 }])).toMatchObject({
      verdict: "explained",
      sorted: ["a"],
    });
    expect(stamped(["work", { a: 2 }], ["rest", { a: 1 }]).verdict).toBe("not explained");
  });

  test("are refused if the clock allows no order", () => {
    expect(() => stamped(["work", { a: 1 }], ["work", { a: 2 }], ["rest", { a: 1 }])).toThrow(
      /^log:3: .*log:1 has the same count/,
    );
    expect(() => stamped(["work", { a: 2, b: 1 }], ["work", { a: 1, b: 5 }])).toThrow(
      /^log:1: .*log:2 knows more events of b/,
    );
  });
});

describe("events that name no sender", () => {
  const log = (heard: number) => [
    ...Array.from({ length: 16 }, (_, from) => vote(from)),
    ...times(heard, "hear"),
    "close",
  ];
  const options = { bounds: { voters: 16 }, places: 200 };

  test("are first matched with new messages, so that a long log is still explained", () => {
    expect(validated(log(16), {}, options).verdict).toBe("explained");
  });

  test("get the furthest run and only advice not yet followed if the log is not explained", () => {
    const text = logRejectionText(validated(log(15), {}, options));
    expect(text).toMatch(/n15.*too many ways.*says more of each event/s);
    expect(text).not.toContain("`logged`");
  });
});

describe("a choice that lies beyond --back", () => {
  test("is still revised in a final attempt, which explains the log", () => {
    expect(validated(["pick", ...times(110, "work"), tell(3)]).verdict).toBe("explained");
  });

  test("makes the verdict `not explained` non-exhaustive, with advice to raise --back", () => {
    const validation = validated(["pick", ...times(900, ["work", "work", "rest"]).flat(), tell(3)]);
    expect(validation).toMatchObject({ verdict: "not explained", isExhaustive: false });
    expect(logRejectionText(validation)).toContain("raise --back");
  });
});
