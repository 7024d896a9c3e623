import { expect, test } from "vitest";
import { WireCodec } from "../../hosts/javascript/wire.ts";

class Ask {
  readonly terms = new Set([1]);
}

class NotLeader extends Error {}
class Clock extends Map<number, number> {}
class Log extends Array<number> {}

const wire = new WireCodec([Ask, NotLeader, Clock, Log]);

test.for<unknown>([
  { plain: [1, "a", null, true] },
  [undefined, Number.NaN, -Infinity, 2n ** 70n],
  new Map([[{ a: 1 }, new Set([new Date(5)])]]),
  [Buffer.from("ab"), new Int16Array([1, -2, 3]).subarray(1), new Uint8Array([7]).buffer],
  [Object.assign(new RangeError("far"), { code: 3 })],
  { $Map: [[1, 2]] },
  new Ask(),
  [new NotLeader("ask n2"), new Clock([[1, 2]]), Log.of(1, 2)],
])("value %# is unchanged after it is encoded as JSON and decoded", (value) => {
  expect(wire.decode(JSON.parse(JSON.stringify(wire.encode(value, "it"))))).toStrictEqual(value);
});

test("plain data is encoded as its ordinary JSON", () => {
  expect(wire.encode({ a: [1], b: undefined }, "it")).toStrictEqual({ a: [1] });
});

test("a value that is not data is refused with its path", () => {
  const loop: { next?: object } = {};
  loop.next = [loop];
  expect(() => wire.encode(loop, "it")).toThrow("it.next[0] contains itself");
  expect(() => wire.encode({ a: Promise.resolve() }, "it")).toThrow("it.a is a promise; await it first");
  expect(() => new WireCodec().encode(new Ask(), "it")).toThrow(
    "it is an instance of Ask; list `classes: [Ask]`",
  );
});

test("the codec reports a class that a message drops, and the classes of values that print alike", () => {
  const plain = new WireCodec();
  plain.encode([new NotLeader(), new RangeError(), new Map(), new Date(), Buffer.of(1)], "it");
  plain.display([new Ask(), new Ask(), { terms: new Set([1]) }], "it");
  expect([...plain.lost]).toEqual(["the class NotLeader"]);
  plain.display(new (class Refuse extends Ask {})(), "it");
  expect([...plain.lost].slice(1)).toEqual(["the class Ask", "the class Refuse"]);
});

test("the codec reports as lost two classes with the same name, and extra properties of a Buffer", () => {
  const commandOf = (kind: string) =>
    class Command {
      kind(): string {
        return kind;
      }
    };
  const plain = new WireCodec();
  plain.display([new (commandOf("lock"))(), new (commandOf("unlock"))()], "it");
  plain.encode(Object.assign(Buffer.of(1), { term: 2 }), "it");
  expect([...plain.lost]).toEqual(["the class Command", "Buffer.term"]);
});

test("a subclass of a collection loses its own getters when it is encoded", () => {
  class Writes extends Map {
    get client(): number {
      return 1;
    }
  }
  const plain = new WireCodec();
  plain.display([new Writes(), new Map(), Buffer.of(1)], "it");
  expect([...plain.lost]).toEqual(["Writes.client"]);
});

test("displaying a class instance gives plain JSON without the class", () => {
  expect(wire.display([new Ask(), undefined], "it")).toEqual([{ terms: { $Set: [1] } }, null]);
});

test.for([
  ["encode", -0, "the sign of zero"],
  ["encode", new Array(2), "Array.(holes)"],
  ["encode", Object.create(null), "Object.(null prototype)"],
  ["encode", new Proxy({}, {}), "the fields that a Proxy does not list"],
  ["display", 2n, "that a number is a bigint"],
  ["display", { applied: [{ term: 2n }] }, "that a number is a bigint"],
  ["display", new Set([undefined]), "Set.(undefined items)"],
  ["display", new WeakRef(Object), "WeakRef.(contents)"],
  ["display", [undefined], "Array.(undefined items)"],
  ["display", Object.create({ key: 1 }), "Object.key"],
  ["display", Object(1), "Number.(contents)"],
  ["display", new Set([1]).values(), expect.stringContaining("(contents)")],
] as const)("WireCodec.%s reports the data that it drops from %o", ([how, value, loss]) => {
  const wire = new WireCodec();
  wire[how]({ term: 1n, value }, "it");
  expect([...wire.lost]).toEqual([loss]);
});

test("a field named __proto__ stays a field when it is encoded and decoded", () => {
  const wire = new WireCodec();
  const text = '{"a":1,"__proto__":{"b":2}}';
  expect(JSON.stringify(wire.decode(wire.encode(JSON.parse(text), "it")))).toBe(text);
});

test("a message survives encoding if a listed class is built in or shares a built-in's name", () => {
  const commands = {
    Set: class {
      key = "a";
    },
  };
  const wire = new WireCodec([Map, Error, commands.Set]);
  const message = [new Map([[1, 2]]), new Error("lost"), new Set([3]), new commands.Set()];
  expect(wire.decode(wire.encode(message, "it"))).toStrictEqual(message);
});

test("a collection is encoded whole, whatever its iterator shows", () => {
  class Live extends Map<string, number> {
    override [Symbol.iterator]() {
      return new Map().entries();
    }
  }
  expect(new WireCodec().display(new Live([["key", 1]]), "it")).toEqual({ $Map: [["key", 1]] });
});

test("a RangeError with a changed `name` is reported as losing its class when it is encoded", () => {
  const wire = new WireCodec();
  for (const error of [new Error(), new RangeError()])
    wire.encode(Object.assign(error, { name: "Compacted" }), "it");
  expect([...wire.lost]).toEqual(["the class RangeError"]);
});
