import { expect, test } from "vitest";
import { flag, messages, model, range, received, system } from "../../../index.ts";
import { type ValidateOptions, type Validation, validate } from "../validate.ts";
import { logOf } from "./fixtures/cluster.ts";

const mail = model({
  name: "mail",
  about: "a letter that is read late",
  bounds: {},
  system() {
    const sent = messages({ letter: { size: range(1, 2) } });
    return system({ sent, isOdd: flag(), stage: range(0, 2) }, ({ action }) => ({
      actions: {
        tick: action({}, (s) => {
          s.isOdd = !s.isOdd;
        }),
        send: action({}, (s) => s.sent.letter.send({ size: 1 })),
        sendOther: action({}, (s) => s.sent.letter.send({ size: 2 })),
        read: action({ letter: received(sent, "letter") }, (s, { letter }) => {
          s.stage = 1;
          return letter.size === 1;
        }),
        work: action({}, (s) => {
          if (s.stage === 1) s.stage = 2;
        }),
        finish: action({}, (s) => s.stage === 2),
        giveUp: action({}, (s) => !s.sent.letter.has({ size: 1 })),
      },
    }));
  },
});

/** The verdict where a letter is sent, and time passes before the last events. */
function afterTicks(ticks: number, ...last: string[]): Validation["verdict"] {
  const log = logOf(["send", ...Array(ticks).fill("tick"), ...last]);
  const logged = ["tick", "send", "sendOther", "finish", "giveUp"];
  return validate(mail, log, { event: (action) => ({ action }), logged }).verdict;
}

test("in validation, a guard still sees a message that was sent 4,001 events earlier", () => {
  expect(afterTicks(4001, "giveUp")).toBe("not explained");
});

test("in validation, a very old message can be received even if a newer message also fits the event", () => {
  expect(afterTicks(4001, "sendOther", "read")).toBe("explained");
});

test.each([105, 4001])(
  "A step that validation inserts can receive a message sent %i events earlier",
  (ticks) => {
    expect(afterTicks(ticks, "finish")).toBe("explained");
  },
);

const safe = model({
  name: "safe",
  about: "two dials that are set before it is closed",
  bounds: {},
  system: () =>
    system({ left: range(0, 9), right: range(0, 9), isClosed: flag() }, ({ action, always, eventually }) => ({
      actions: {
        left: action({ to: range(1, 9) }, (s, { to }) => {
          s.left = to;
          return !s.isClosed;
        }),
        right: action({ to: range(1, 9) }, (s, { to }) => {
          s.right = to;
          return !s.isClosed;
        }),
        close: action({}, (s) => {
          s.isClosed = true;
        }),
        open: action({}, (s) => s.left === 5 && s.right === 5),
      },
      properties: {
        notOne: always((s) => s.left !== 1),
        notFive: always((s) => s.left !== 5),
        closes: eventually((s) => s.isClosed),
      },
    })),
});

const dialled = (log: readonly string[], options?: ValidateOptions): Validation =>
  validate(safe, logOf(log), { event: (action) => ({ action }), logged: ["close", "open"] }, options);

test("validation that hits a limit is inconclusive, or marks `not explained` as not exhaustive", () => {
  const short = ["close", "open"];
  expect(dialled(short, { places: 400 }).verdict).toBe("explained");
  expect(dialled(short, { places: 50 })).toMatchObject({ verdict: "inconclusive", limit: "places" });
  expect(dialled(short, { fill: 1 })).toMatchObject({ verdict: "not explained", isExhaustive: true });
  expect(dialled([...Array(21).fill("close"), "open"], { places: 1000 })).toMatchObject({
    verdict: "not explained",
    isExhaustive: false,
  });
});

test("a timestamp that contradicts the vector clocks does not let validation reorder other events", () => {
  const stamps = [
    { node: "a", time: 10, clock: { a: 1 } },
    { node: "b", time: 9, clock: { a: 1, b: 1 } },
    { node: "c", time: 9000, clock: { c: 1 } },
  ];
  const verdictOf = (...actions: string[]): string =>
    validate(
      mail,
      logOf(stamps.map((stamp, i) => ({ ...stamp, action: actions[i] }))),
      {
        event: ({ action }) => ({ action }),
        node: ({ node }) => node,
        time: ({ time }) => time,
        clock: ({ clock }) => clock,
      },
      { fill: 0 },
    ).verdict;
  expect(verdictOf("send", "read", "tick")).toBe("explained");
  expect(verdictOf("read", "send", "tick")).toBe("not explained");
  expect(verdictOf("read", "tick", "send")).toBe("not explained");
});

test("validation reports the violations of the explaining run, and not of an abandoned attempt", () => {
  const { verdict, violations } = dialled(["left", "right", "close", "open"], { fill: 0 });
  expect([verdict, violations.map(({ property }) => property)]).toEqual(["explained", ["notFive"]]);
});

test("validation refuses a property that is unknown, or that a log cannot decide", () => {
  expect(() => dialled([], { properties: ["closes"] })).toThrow('a log cannot decide the property "closes"');
  expect(() => dialled([], { properties: ["notTwo"] })).toThrow('safe has no property "notTwo"');
});
