import { expect, test } from "vitest";
import { equal } from "../../../schema/equal.ts";
import { array, flag, list, option, range, record, sequence, set, subset } from "../../../schema/schema.ts";
import { auditStates } from "../../audit/audit.ts";
import { createFileAuditSensors } from "../../audit/sensors.ts";
import { instantiate } from "../../instance.ts";
import { model, type State } from "../../model.ts";
import { enabledSteps } from "../../plain.ts";
import { system } from "../../vocabulary.ts";

const state = { a: record({ x: range(0, 3) }), b: record({ x: range(0, 3) }), ready: range(0, 1) };
type Draft = State<typeof state>;

/** Two records, whose equality a guard and a property ask for. */
const pair = (guard: (s: Draft) => boolean, isFine: (s: Draft) => boolean) =>
  instantiate(
    model({
      name: "pair",
      about: "two records",
      bounds: {},
      system: () =>
        system(state, ({ action, always }) => ({
          actions: {
            go: action({}, (s) => {
              if (guard(s)) return false;
              s.a.x = 1;
            }),
          },
          properties: { fine: always(isFine) },
        })),
    }),
  );

const alike = {
  peers: array(2, record({ log: list(range(0, 3), 2), seen: set(range(0, 3)) })),
  logs: array(range(1, 2), list(range(0, 1), 2)),
  committed: list(range(0, 3), 2),
  votes: array(2, flag()),
  acks: array(2, flag()),
  terms: set(range(1, 4)),
};

/** Why looking at the first state of these fields throws, where a property asks `test`. */
function told(test: (s: State<typeof alike>) => boolean): string | undefined {
  const { properties, ...instance } = instantiate(
    model({
      name: "alike",
      about: "parts of one sort",
      bounds: {},
      system: () => system(alike, ({ always }) => ({ actions: {}, properties: { fine: always(test) } })),
    }),
  );
  try {
    auditStates({ ...instance, properties }, [instance.root.initial], properties);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

test.each([
  (s: State<typeof alike>) => s.peers[0]!.log === s.peers[1]!.log,
  (s: State<typeof alike>) => s.peers[0]!.log !== s.committed,
  (s: State<typeof alike>) => new Set(s.peers.map(({ seen }) => seen)).size === 2,
  (s: State<typeof alike>) => s.logs[1] === s.logs[2],
  (s: State<typeof alike>) => s.votes === s.acks,
])("The audit reports lists, sets and arrays that are compared by identity: %s", (test) => {
  expect(told(test)).toContain("parts of the state are never the same object");
});

test("Records of one array can be told apart by identity", () => {
  const others = (s: State<typeof alike>, me: number) => s.peers.filter((peer) => peer !== s.peers[me]);
  expect(told((s) => others(s, 0).length === 1 && s.peers.indexOf(s.peers[1]!) === 1)).toBeUndefined();
});

test("The audit reports parts of a state that are compared by ===, in guards and in properties", () => {
  const isSame = ({ a, b }: Draft): boolean => a === b;
  const isEqual = ({ a, b }: Draft): boolean => equal(a, b);
  for (const start of [
    { a: { x: 0 }, b: { x: 0 } },
    { a: { x: 2 }, b: { x: 2 } },
  ]) {
    const look = ({ properties, ...instance }: ReturnType<typeof pair>) =>
      auditStates({ ...instance, properties }, [{ ...start, ready: 0, spent: {} }], properties);
    expect(() => look(pair(isSame, isEqual))).toThrow("go() threw TypeError: parts of the state are never");
    expect(() => look(pair(isEqual, isSame))).toThrow("property fine threw TypeError: parts of the state");
    expect(() => look(pair(isEqual, isEqual))).not.toThrow();
  }
});

test("Code may test by === which of two equal parts of the state a variable holds", () => {
  const isSecond = (s: Draft): boolean => {
    const me = s.ready === 0 ? s.b : s.a;
    return me !== s.a && me === s.b;
  };
  const instance = pair(isSecond, isSecond);
  expect(() => auditStates(instance, [instance.root.initial], instance.properties)).not.toThrow();
});

test("The audit accepts reading back a stored constant with an array for a set, or reordered fields", () => {
  const FRESH = { seen: [], last: { y: 0, x: 0 } };
  const digit = range(0, 3);
  const node = record({ seen: set(digit), last: record({ x: digit, y: digit }) });
  const build = () =>
    system({ node, isFine: flag() }, ({ action, always }) => ({
      actions: {
        reset: action({}, (s) => {
          Object.assign(s, { node: FRESH });
          s.isFine = s.node.seen.size === 0 && Object.keys(s.node.last)[0] === "x";
        }),
      },
      properties: { fine: always((s) => !s.node.seen.has(1)) },
    }));
  const instance = instantiate(
    model({ name: "reset", about: "stores a constant", bounds: {}, system: build }),
  );
  expect(() => auditStates(instance, [instance.root.initial], instance.properties)).not.toThrow();
});

test("The audit does not confuse sets of different types that have equally many values", () => {
  expect(told((s) => !s.peers[0]!.seen.has(0) && !s.terms.has(4))).toBeUndefined();
});

test("A sequence can be searched for its own last item after it is stored", () => {
  const bit = range(0, 1);
  const build = () =>
    system({ log: sequence(record({ term: bit }), 2), at: bit }, ({ action }) => ({
      actions: {
        fill: action({}, (s) => {
          s.log = [{ term: 1 }, { term: 1 }];
          s.at = s.log.indexOf(s.log.at(-1)!);
        }),
      },
      properties: {},
    }));
  const instance = instantiate(model({ name: "fill", about: "equal entries", bounds: {}, system: build }));
  expect(() => auditStates(instance, [instance.root.initial], [])).not.toThrow();
});

/** Audits the first state of a system, and the states after it. */
function auditTwoLevels(build: Parameters<typeof model>[0]["system"]): void {
  const instance = instantiate(model({ name: "levels", about: "a few states", bounds: {}, system: build }));
  const { initial } = instance.root;
  const next = Array.from(enabledSteps(instance, initial), ({ after }) => after);
  auditStates(instance, [initial, ...next], instance.properties);
}

test.for(["a value", "a part"])(
  "The audit accepts === between a sequence and its copy in a record that is %s",
  (kind) => {
    const log = sequence(range(0, 1), 2);
    const saved = record({ log });
    const snapshot = (kind === "a value" ? option(saved) : saved) as typeof saved;
    const build = () =>
      system({ log, snapshot, isClean: flag() }, ({ action }) => ({
        actions: {
          append: action({}, (s) => s.log.length === 0 && void Object.assign(s, { log: [1] })),
          save: action({}, (s) => {
            s.snapshot = { log: s.log.slice(0, 1) };
            s.isClean = s.snapshot.log === s.log;
          }),
        },
        properties: {},
      }));
    expect(() => auditTwoLevels(build)).not.toThrow();
  },
);

const entry = record({ term: range(0, 1) });
const entries = {
  open: entry,
  peers: array(2, entry),
  last: option(entry),
  log: sequence(entry, 2),
  copy: sequence(entry, 2),
  isOn: flag(),
};
type Entries = State<typeof entries>;

test.for<[string, (s: Entries, given: { peer: object }) => void]>([
  [
    "A chosen row is itself, although a value equals it",
    (s, { peer }) => {
      s.isOn = s.last !== null && peer === s.peers[0];
    },
  ],
  [
    "A stored array keeps the copy of a part that changes later",
    (s) => {
      s.log = [s.open];
      const closed = s.log;
      s.open.term = 1;
      s.copy = closed;
    },
  ],
  [
    "A sequence includes the item of an equal array that was stored later",
    (s) => {
      s.log = [{ term: 1 }];
      const { log } = s;
      s.copy = [{ term: 0 }, { term: 1 }];
      s.isOn = log.includes(s.copy[1]!);
    },
  ],
])("%s", ([, body]) => {
  // As if a file with sensors were loaded.
  createFileAuditSensors(0);
  const build = () =>
    system(entries, ({ action, chosen }) => ({
      actions: {
        note: action({}, (s) => {
          s.last = { term: 0 };
        }),
        act: action({ peer: chosen((s) => s.peers) }, body),
      },
      properties: {},
    }));
  expect(() => auditTwoLevels(build)).not.toThrow();
});

test("The audit accepts includes() for an item that was stored from a separate, equal constant", () => {
  const log = [{ term: 1 }];
  const last = { term: 1 };
  const entry = record({ term: range(0, 1) });
  const build = () =>
    system({ log: sequence(entry, 1), last: option(entry), isFound: flag() }, ({ action }) => ({
      actions: {
        put: action({}, (s) => void Object.assign(s, { log, last })),
        look: action({}, (s) => {
          s.isFound = s.last !== null && s.log.includes(s.last);
        }),
      },
      properties: {},
    }));
  expect(() => auditTwoLevels(build)).not.toThrow();
});

test("The audit accepts a field name looked up in a Map, and reports a lookup that gives undefined", () => {
  const voters = subset(range(0, 2), { atMost: 1 });
  const noting = (keys: readonly (readonly number[])[]) => () => {
    const names = new Map(keys.map((key) => [key, key.length === 0 ? ("none" as const) : ("one" as const)]));
    return system({ voters, seen: record({ none: flag(), one: flag() }) }, ({ action }) => ({
      actions: {
        note: action({}, (s) => {
          s.seen[names.get(s.voters)!] = true;
        }),
      },
      properties: {},
    }));
  };
  expect(() => auditTwoLevels(noting(voters.values()))).not.toThrow();
  expect(() => auditTwoLevels(noting([]))).toThrow("undefined is not a field of seen");
});

test("The audit does not confuse records whose arrays hold sets of different types", () => {
  const back = record({ inbox: array(2, set(range(0, 1))) });
  const front = record({ inbox: array(2, set(range(5, 6))) });
  const build = () =>
    system({ back, front }, ({ always }) => ({
      actions: {},
      properties: { idle: always((s) => !s.back.inbox[0]!.has(0) && !s.front.inbox[0]!.has(5)) },
    }));
  expect(() => auditTwoLevels(build)).not.toThrow();
});

test("The audit accepts === between a value read earlier and an equal item just stored in a sequence", () => {
  const entry = record({ term: range(0, 1) });
  const build = () =>
    system({ log: sequence(entry, 1), awaited: option(entry), isFound: flag() }, ({ action }) => ({
      actions: {
        await: action({}, (s) => void Object.assign(s, { awaited: { term: 1 } })),
        append: action({}, (s) => {
          const { awaited } = s;
          s.log = [{ term: 1 }];
          s.isFound = s.log.at(-1) === awaited;
        }),
      },
      properties: {},
    }));
  expect(() => auditTwoLevels(build)).not.toThrow();
});

test("A property may read equal parts more than a million times", () => {
  const readsOften = (s: State<typeof alike>): boolean => {
    let alikeReads = 0;
    for (let i = 0; i < 600_000; i++) alikeReads += Number(s.votes.get(0) === s.acks.get(0));
    return alikeReads > 0;
  };
  expect(told(readsOften)).toBeUndefined();
});
