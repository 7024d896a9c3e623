import { describe, expect, test } from "vitest";
import {
  channels,
  elementOf,
  messages,
  model,
  node,
  oneOf,
  option,
  range,
  received,
  sequence,
  set,
  subset,
  system,
} from "../../../index.ts";
import type { Known } from "../mapping.ts";
import { validate } from "../validate.ts";
import { logOf } from "./fixtures/cluster.ts";

/** Each of its actions can be taken at once. */
const post = model({
  name: "post",
  about: "letters",
  bounds: {},
  system() {
    const person = node(3);
    const colour = oneOf("red", "green");
    const sent = messages({ letter: { from: person, colour, size: range(0, 3), cc: subset(person) } });
    const links = channels(person, person, { hello: { colour }, bye: { round: range(0, 3) } }, 2);
    const logs = set(sequence(option(range(0, 9)), 3));
    const state = { sent, links, logs, isReady: oneOf("no", "yes") };
    return system(state, ({ action }) => ({
      init: action({}, (s) => {
        s.sent.letter.send({ from: 0, colour: "red", size: 5, cc: [0, 2] });
        s.links[0]![1]!.send({ type: "bye", round: 2 });
        s.logs.add([1, null, 12]);
      }),
      actions: {
        read: action({ letter: received(sent, "letter") }, () => {}),
        take: action({ head: received(links) }, () => {}),
        look: action({ log: elementOf(logs) }, () => {}),
        call: action({ who: subset(person), round: range(0, 3) }, () => {}),
        greet: action({ who: person }, () => {}),
      },
    }));
  },
});

const hold = (known: Known): string =>
  validate(post, logOf([{}]), { event: () => known }, { fill: 0 }).verdict;

describe("a mapping's pattern for a value", () => {
  test.each<[string, Known]>([
    ["some fields of a message", { action: "read", with: { letter: { from: 0, colour: "red" } } }],
    ["a number beyond its range, where the state has it", { action: "read", with: { letter: { size: 5 } } }],
    ["a set in any order", { action: "read", with: { letter: { cc: [2, 0] } } }],
    ["a set in any order, as a parameter", { action: "call", with: { who: [2, 1] } }],
    ["a message of a channel", { action: "take", with: { head: { from: 0, message: { round: 2 } } } }],
    ["its type", { action: "take", with: { head: { message: { type: "bye" } } } }],
    ["a list", { action: "look", with: { log: [1, null, 12] } }],
    ["a function for an item of a list", { action: "look", with: { log: [1, null, (x: number) => x > 9] } }],
    ["what one action alone can have", { with: { who: 2 } }],
  ])("can be %s", (_, known) => {
    expect(hold(known)).toBe("explained");
  });

  test.each<[string, Known]>([
    ["another list", { action: "look", with: { log: [1, null] } }],
    ["another set", { action: "read", with: { letter: { cc: [0, 1] } } }],
    ["a function that refuses", { action: "look", with: { log: [1, null, (x: number) => x < 9] } }],
    ["another message of the channel", { action: "take", with: { head: { message: { type: "hello" } } } }],
  ])("does not match if it is %s", (_, known) => {
    expect(hold(known)).toBe("not explained");
  });

  test.each<[Known, string]>([
    [{ action: "read", with: { letter: { colour: "blue" } } }, 'letter.colour: "blue" is not in red | green'],
    [{ action: "read", with: { letter: { cc: [3] } } }, "letter.cc[0]: 3 is not in n1..n3 (ids 0..2)"],
    [{ action: "read", with: { letter: { size: "5" } } }, 'letter.size: "5" is not in the whole numbers'],
    [{ action: "read", with: { letter: [0] } }, "letter: [0] is not in letter{ from: "],
    [{ action: "call", with: { round: 4 } }, "round: 4 is not in 0..3"],
    [{ action: "take", with: { head: { message: { type: "hi" } } } }, '"hi" is not in hello | bye'],
    [
      { action: "take", with: { head: { message: { type: "bye", ruond: 1 } } } },
      "ruond is not a field of message bye",
    ],
    [{ with: { who: "n1" } }, 'who: "n1" is not in '],
  ])("is refused if no value can match it: %j", (known, message) => {
    expect(() => hold(known)).toThrow(message);
  });
});
