/** Idioms that would mean something else on a state than on ordinary objects. */

import { expect, test } from "vitest";
import { equal } from "../../../schema/equal.ts";
import { array, bags, interned, list, option, range, record, set } from "../../../schema/schema.ts";
import { auditStates } from "../../audit/audit.ts";
import { instantiate } from "../../instance.ts";
import { model, type State } from "../../model.ts";
import { system } from "../../vocabulary.ts";

const digit = range(0, 3);
const fields = {
  n: digit,
  peers: array(2, record({ x: digit })),
  last: option(record({ x: digit })),
  log: list(digit, 3),
  logs: array(1, array(2, list(digit, 1))),
  seen: set(digit),
  few: set(range(0, 2000), { capacity: 2 }),
  letters: bags({ pings: { x: digit } }, 4),
  notes: interned<{ readonly text?: string }>({}),
};
type Draft = State<typeof fields>;
type Body = (s: Draft) => unknown;

/** Inspects a state with this body and this property of steps. */
function look(body: Body, isFine = (_before: Draft, _after: Draft) => true): void {
  const build = () =>
    system(fields, ({ action, step }) => ({
      actions: { go: action({}, body as () => void) },
      properties: { fine: step(isFine) },
    }));
  const instance = instantiate(model({ name: "idiom", about: "one idiom", bounds: {}, system: build }));
  auditStates(
    instance,
    [{ ...instance.root.initial, log: [1], seen: [0, 1], few: [1, 2] }],
    instance.properties,
  );
}

test.each<[string, Body]>([
  ["logs[0][0] is no array", (s) => s.logs.flat(2)],
  ["log is no array", (s) => s.peers.flatMap(() => s.log)],
  ["seen is no array", (s) => ([] as unknown[]).concat(s.seen)],
  [
    "pings changed during a loop",
    (s) => {
      s.letters.pings.send({ x: 0 });
      for (const { x } of s.letters.pings) s.letters.pings.send({ x: x + 1 });
    },
  ],
  ["few changed during a loop", (s) => s.few.count((x) => s.few.delete(x))],
  [
    "last took a copy",
    (s) => {
      const last = { x: 0 };
      s.last = last;
      last.x++;
    },
  ],
  [
    "peers[1] took a copy",
    (s) => {
      const peer = { x: 0 };
      s.peers[1] = peer;
      peer.x++;
    },
  ],
  [
    "cannot be a generator",
    function* (s) {
      yield s.n++;
    },
  ],
])("The audit refuses a misleading idiom: %s", (message, body) => {
  expect(() => look(body)).toThrow(message);
});

test.each<Body>([
  (s) => s.logs.flat().flatMap((log) => log.values()),
  (s) => {
    for (const x of s.seen) s.seen.delete(x);
  },
  (s) => s.few.some((x) => s.few.delete(x)),
  (s) => {
    s.peers[0] = s.peers[1]!;
    s.peers[1]!.x++;
  },
  (s) => s.notes.text,
  (s) => expect(s.peers.indexOf(s.peers[1]!)).toBe(1),
])("The audit lets harmless idiom %# run to its end", (body) => {
  const ends: boolean[] = [];
  look((s) => {
    ends.push(false);
    body(s);
    ends[ends.length - 1] = true;
  });
  expect(ends[0]).toBe(true);
});

test("The audit refuses !== between the old and the new list in a step property, and suggests equal", () => {
  const count: Body = (s) => s.n++;
  expect(() => look(count, (was, is) => was.n === is.n || was.log !== is.log)).toThrow("equal(a, b)");
  expect(() => look(count, (was, is) => was.n === is.n || !equal(was.log, is.log))).not.toThrow();
});
