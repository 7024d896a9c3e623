/** A method of a draft does what its arguments say, or refuses them. */

import { describe, expect, test } from "vitest";
import { runDiscardingModelReports } from "../drafts/alarm.ts";
import { equal } from "../equal.ts";
import { array, bags, interned, list, messages, range, record, set } from "../schema.ts";
import { Packed, Plain } from "./fixtures/packed.ts";

const digit = range(0, 3);
const type = record({
  seen: set(digit),
  sent: messages({ vote: { x: digit }, wide: { x: range(0, 2 ** 40) } }, { wide: 2 }),
  log: list(digit, 2.5),
  votes: array(2, digit),
  notes: set(interned({}), { capacity: 3 }),
  few: set(interned({}, { capacity: 8 })),
  letters: bags({ note: { body: interned({}) }, two: { body: interned({}), more: interned(0) } }, 3),
});

test("a capacity with a fraction takes no bits of the next field", () => {
  for (const part of [list(digit, 2.5), set(range(0, 99), { capacity: 2.5 })]) {
    const draft = new Packed(record({ part, next: digit })).draft() as { next: number };
    Object.assign(draft, { next: 3, part: [] });
    expect(draft.next).toBe(3);
  }
});

describe.each<[string, () => unknown]>([
  ["packed", () => new Packed(type).draft()],
  ["open", () => new Packed(type).openDraft().draft],
  ["plain", () => new Plain(type).draft],
])("a %s draft", (_, make) => {
  /** Runs code that the types would not allow. */
  const run = (code: string): unknown =>
    runDiscardingModelReports(() => new Function("s", "equal", code)(make(), equal));

  test.each([
    [
      "s.sent.vote.match((m) => m.x === 1)",
      "sent.vote.match takes fields, such as { x: 1 }, and got a function",
    ],
    ["s.sent.wide.match((m) => m.x === 1)", "and got a function; find takes a function"],
    ["s.sent.vote.match()", "and got nothing"],
    ["s.sent.vote.match(1)", "and got a number"],
    ["s.sent.vote.match(new Map([['x', 1]]))", "and got a collection"],
    ["s.sent.wide.match({ y: 1 })", "y is not a field of message wide"],
    ["s.sent.wide.match({ x: -1 })", "sent.wide.x: -1 is not in"],
    ["s.seen.some((x, i) => i > 0)", "the test for seen has 2 parameters, but gets only the element"],
    ["s.seen.every((x, i) => !i)", "for an index, query seen.values()"],
    ["s.seen.find((x, _, all) => all.length > 1)", "has 3 parameters"],
    ["s.sent.wide.count((x, { y }) => y)", "has 2 parameters"],
    ["const isFirst = (x, i) => i === 0; s.seen.some(isFirst)", "has 2 parameters"],
    ["s.seen.some({ isOwn(x, i) { return s.votes[i] === x; } }.isOwn)", "has 2 parameters"],
    ["s.seen.some(Boolean, Boolean)", "seen.some takes one argument and got 2"],
    ["s.seen.values((x) => x > 1)", "seen.values takes no argument and got 1"],
    ["s.seen.clear(1)", "seen.clear takes no argument and got 1: it removes all elements"],
    ["s.log.values(1)", "log.values takes no argument"],
    ["s.log.at(0, 1)", "log.at takes one argument and got 2"],
    ["s.log.set(0, 1, 2)", "log.set takes two arguments and got 3"],
    ["s.log.truncate(1, 2)", "log.truncate takes one argument and got 2"],
    ["s.log.push(1, 2, 3)", "log.length"],
    ["s.votes.get(0, 1)", "votes.get takes one argument and got 2"],
    ["s.votes.set(0, 1, 2)", "votes.set takes two arguments and got 3"],
    ["s.votes.values(1)", "votes.values takes no argument"],
    ["equal(s.log, [], [1])", "equal takes two values and got 3"],
  ])("refuses %s", (code, message) => {
    expect(() => run(code)).toThrow(message);
  });

  test.each([
    "s.seen.some(Boolean)",
    "s.seen.some(Number.parseInt)",
    "s.seen.some((x, least = 1) => x >= least)",
    "s.seen.some((x, i) => ({ i: x }).i === 1)",
    "s.seen.some((x, i) => [1].some((i) => i === x))",
    "function isHigh(x, least) { return x >= (least ?? 1); } s.seen.some(isHigh)",
    "const isHigh = (x, least) => least === undefined || x >= least; s.seen.some(isHigh)",
    "const isHigh = (x, options) => x >= (options ? options.least : 1); s.seen.some(isHigh)",
    "const isOther = (x, except) => x !== except; s.seen.some(isOther)",
    "const isHigh = (x, options) => Boolean(x, options); s.seen.some(isHigh)",
    "[0, 1].map(s.votes.get, s.votes).length === 2",
    "[[1]].some(equal.bind(null, [1]))",
  ])("accepts %s", (code) => {
    expect(run(`s.seen.add(1); return eval(${JSON.stringify(code)});`)).toBe(true);
  });

  test.each(["notes", "few"])(
    "treats interned objects that differ only in key order as the same element, in %s",
    (name) => {
      const answers =
        run(`const [one, other] = [{ a: 1, b: [{ c: 2, d: 3 }] }, { b: [{ d: 3, c: 2 }], a: 1 }];
      const set = s.${name}.add(one).add(other).add({ a: 1 });
      const answers = [set.size, set.has(other), set.delete(other), set.has(one)];
      s.${name} = [one, other];
      return [...answers, s.${name}.size];`);
      expect(answers).toEqual([2, true, true, false, 1]);
    },
  );

  test.each([
    ["note", ""],
    ["two", ", more: 0"],
  ])("matches and takes a message %s whatever the order of an interned object in it", (name, more) => {
    const answers =
      run(`const [one, other] = [{ body: { a: 1, b: 2 }${more} }, { body: { b: 2, a: 1 }${more} }];
      const bag = s.letters.${name};
      bag.send(one);
      bag.send(other);
      const answers = [new Set(bag).size, bag.match(other) !== undefined, bag.match({ body: {} })];
      bag.take(other);
      bag.take(other);
      return [...answers, bag.size];`);
    expect(answers).toEqual([1, true, undefined, 0]);
  });
});
