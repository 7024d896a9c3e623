import { describe, expect, test } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { model, type Parts, type State, type Vocabulary } from "../../../../modelling/model/model.ts";
import { system } from "../../../../modelling/model/vocabulary.ts";
import { received } from "../../../../modelling/schema/received.ts";
import {
  array,
  bags,
  flag,
  list,
  messages,
  range,
  record,
  set,
  volatile,
} from "../../../../modelling/schema/schema.ts";
import { forget } from "../../../../modelling/schema/types/record.ts";
import { findDeadValues } from "../../dead/find-dead-values.ts";
import { explore } from "../../explore.ts";

const state = {
  isOver: flag(),
  out: range(0, 9),
  small: range(0, 3),
  large: range(0, 99),
  ids: set(range(0, 7)),
  log: list(range(0, 3), 2),
  rows: array(1, record({ inner: record({ value: range(0, 99) }) })),
  sent: messages(
    { few: { to: range(0, 1), value: range(0, 1) }, many: { to: range(0, 1), value: range(0, 999) } },
    { many: 2 },
  ),
  disk: record({ journal: set(record({ to: volatile(range(0, 1)) })) }),
  post: bags({ mail: { to: range(0, 1) } }, 2),
};
type S = State<typeof state>;
type More = (words: Vocabulary<S>) => Partial<Parts<S>>;

/** What is wrong with the claim that a field, or the messages to 0, are dead once all is over. */
function refutation(path: string, more: More): string | undefined {
  const isDead = (s: S, message?: { to?: number }): boolean => s.isOver && (message?.to ?? 0) === 0;
  const parts = system(state, (words) => {
    const given = more(words);
    const end = words.action({}, (s) => {
      s.isOver = true;
    });
    return { ...given, actions: { end, ...given.actions }, dead: { [path]: isDead } };
  });
  const instance = instantiate(model({ name: "claim", about: "", bounds: {}, system: () => parts }));
  const dead = findDeadValues(instance, undefined, [], 1);
  return explore(instance, { dead, auditWork: 0 }).fault?.message;
}

/** A model with one more action, which can happen once all is over. */
const doing =
  (body: (s: S) => unknown): More =>
  ({ action }) => ({ actions: { late: action({}, (s) => s.isOver && body(s) !== false) } });

const shows = (test: (s: S) => boolean | number): More =>
  doing((s) => Object.assign(s, { out: Math.min(9, Number(test(s))) }));

describe("the proof of dead values refutes a rule", () => {
  test.each<[string, string, More]>([
    ["small", "depends on the value", shows((s) => s.small === 3)],
    ["small", "is enabled for some value only", doing((s) => s.small === 2)],
    ["small", "throws for some value", doing((s) => Object.assign(s, { out: s.small * 4 }))],
    [
      "small",
      "runs long for some value, and catches all errors",
      doing((s) => {
        try {
          return (
            s.small === 2 &&
            Array.from({ length: 150_000 }, () => s.out).length > 0 &&
            Object.assign(s, { out: 1 })
          );
        } catch {
          return false;
        }
      }),
    ],
    [
      "post.mail",
      "has a filter that reads the count of a fault",
      ({ fault, where }) => {
        const mail = where(received(state.post, "mail"), (s) => Object(s).spent.lose > 0);
        return { faults: { lose: fault({ mail }, (s, { mail }) => s.post.mail.take(mail), { budget: 2 }) } };
      },
    ],
    ["large", "reads a field with many values", shows((s) => s.large > 100)],
    ["ids", "asks for an element", shows((s) => s.ids.has(7))],
    ["log", "appends to a list", doing((s) => s.log.push(1))],
    ["sent.few", "asks for a message", shows((s) => s.sent.few.has({ to: 0, value: 1 }))],
    ["sent.many", "matches a message", shows((s) => s.sent.many.match({ value: 7 }) !== undefined)],
    ["sent.many", "counts all messages", shows((s) => s.sent.many.size)],
    [
      "sent.few",
      "has a test that a dead message passes",
      shows((s) => s.sent.few.count(({ value }) => value === 1)),
    ],
    [
      "sent.few",
      "has a test that a dead message fails",
      shows((s) => s.sent.few.every(({ to }) => to === 1)),
    ],
    [
      "sent.few",
      "has a test with an effect",
      shows((s) => {
        let count = 0;
        s.sent.few.some(() => count++ < 0);
        return count;
      }),
    ],
    [
      "rows[*].inner.value",
      "reads a record that it has replaced",
      shows((s) => {
        const old = s.rows[0]!.inner;
        s.rows[0]!.inner = { value: 0 };
        return old.value;
      }),
    ],
    ["disk.journal", "forgets a field of its elements", doing((s) => forget(s.disk))],
    ["small", "revives it", doing((s) => Object.assign(s, { isOver: false }))],
    [
      "ids",
      "revives a set of which it has written one element",
      doing((s) => Object.assign(s, { isOver: !s.ids.add(1) })),
    ],
  ])("for the field %s if a step %s", (path, _, more) => {
    expect(refutation(path, more)).toMatch(/so it is not dead here/);
  });
});

describe("the proof of dead values accepts a rule", () => {
  test.each<[string, string, More]>([
    ["small", "does the same for each value", shows((s) => s.small < 4)],
    ["large", "reads what it has just written", shows((s) => Object.assign(s, { large: 5 }).large)],
    [
      "log",
      "empties it and then revives it",
      doing((s) => Object.assign(s, { isOver: s.log.truncate(0) ?? false })),
    ],
    ["sent.many", "matches other messages", shows((s) => s.sent.many.match({ to: 1 }) !== undefined)],
    ["sent.many", "sends a dead message", doing((s) => s.sent.many.send({ to: 0, value: 7 }))],
    [
      "sent.few",
      "has a test that no dead message passes",
      shows((s) => s.sent.few.some(({ to }) => to === 1)),
    ],
  ])("for the field %s if a step %s", (path, _, more) => {
    expect(refutation(path, more)).toBeUndefined();
  });
});

describe("a message that is only taken off the network", () => {
  const dropping =
    (properties: (words: Vocabulary<S>) => Parts<S>["properties"] = () => ({}), out = 0): More =>
    (words) => ({
      actions: {
        drop: words.action({ mail: received(state.post, "mail") }, (s, { mail }) => {
          s.post.mail.take(mail);
          s.out = out;
        }),
      },
      properties: properties(words)!,
    });

  test("is dead", () => expect(refutation("post.mail", dropping())).toBeUndefined());

  test.each([
    ["another fault", "crash", 0],
    ["another fault", "crash", 1],
    ["its own", "lose", 0],
  ])("is live if the fault that takes it sets the count of %s (%s) to %i", (_, name, count) => {
    const losing: More = ({ fault }) => {
      const lose = fault({ mail: received(state.post, "mail") }, (s, { mail }) => {
        s.post.mail.take(mail);
        Object.assign(Object(s).spent, { [name]: count });
      });
      const crash = fault({}, (s) => !s.isOver && void Object.assign(Object(s).spent, { lose: 2 }));
      return { faults: { crash, lose: { ...lose, budget: 3 } } };
    };
    expect(refutation("post.mail", losing)).toMatch(/^lose\(.*\) receives post.mail/);
  });

  test.each<[string, More]>([
    ["that changes something else", dropping(undefined, 1)],
    ["a property sees each step", dropping(({ step }) => ({ any: step(() => true) }))],
    ["a property sees terminal states", dropping(({ atEnd }) => ({ any: atEnd(() => true) }))],
  ])("is live if %s", (_, more) =>
    expect(refutation("post.mail", more)).toMatch(/^drop\(.*\) receives post.mail/),
  );
});

test("a step that writes only dead values refutes a rule if a property sees terminal states", () => {
  const writing = doing((s) => Object.assign(s, { large: 1 }));
  expect(refutation("large", writing)).toBeUndefined();
  const withEnds: More = (words) => ({ ...writing(words), properties: { any: words.atEnd(() => true) } });
  expect(refutation("large", withEnds)).toMatch(/changes nothing but large/);
});

test("a rule that a field is dead is refuted by a property that reads the field in every state", () => {
  const more: More = ({ always }) => ({ properties: { any: always((s) => s.large < 100) } });
  expect(refutation("large", more)).toMatch(/^property any reads large/);
});
