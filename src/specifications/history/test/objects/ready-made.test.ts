import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { parseHistory } from "../../formats/history-file.ts";
import { parseJsonEdnOrText } from "../../formats/value-text.ts";
import { linearize } from "../../linearizability/linearize.ts";
import { InternedMaps } from "../../objects/interned-maps.ts";
import { builtInSpecifications, withInitialValue } from "../../objects/specifications.ts";
import type { Value } from "../../operations/value.ts";
import { choicesOf, randomHistory } from "../fixtures/random-history.ts";

/** The verdict on events written `process type f value`, one after another. */
function judged(name: string, events: readonly string[], initial?: string): string {
  const known = builtInSpecifications.find((specification) => specification.name === name)!;
  const specification = initial === undefined ? known : withInitialValue(known, parseJsonEdnOrText(initial));
  const lines = events.map((event) => {
    const [process, type, f, ...value] = event.split(" ");
    return `{:process ${process}, :type :${type}, :f :${f}, :value ${value.join(" ") || "nil"}}`;
  });
  const { recording, callsOf = (history) => history, object } = specification;
  const { history } = parseHistory(lines.join("\n"), { file: "h.edn", recording });
  return linearize(callsOf(history), object).kind;
}
const done = (...calls: string[]): string[] =>
  calls.flatMap((call) =>
    call.split(" => ").map((part, i) => {
      const [process, f, ...value] = call.split(" => ")[0]!.split(" ");
      return i === 0 ? `${process} invoke ${f} ${value.join(" ")}` : `${process} ok ${f} ${part}`;
    }),
  );

describe("ready-made objects", () => {
  const cases: [string, string[], string[]][] = [
    [
      "lock",
      ["0 acquire => nil", "1 acquire => false", "0 release => nil", "1 acquire => 7"],
      ["0 acquire => nil", "1 acquire => nil"],
    ],
    [
      "set",
      [
        "0 add 9 => 9",
        "0 add 10 => 10",
        "1 read => #{10 9}",
        "1 read => [9 10]",
        "0 remove 9 => nil",
        "1 contains 9 => false",
      ],
      ["0 add 9 => 9", "1 read => [9 9]"],
    ],
    [
      "queue",
      ["0 dequeue => nil", "0 enqueue 1 => 1", "1 enqueue 2 => 2", "0 dequeue => 1", "0 dequeue => 2"],
      ["0 enqueue 1 => 1", "0 enqueue 2 => 2", "1 dequeue => 2"],
    ],
    [
      "counter",
      ["0 add 3 => 3", "1 increment => nil", "0 read => 4", "0 dec 5 => 5", "1 read => -1"],
      ["0 add 3 => 3", "0 read => 0"],
    ],
    [
      "bank",
      [
        "0 transfer {:from 0 :to 1 :amount 5} => nil",
        "1 read => {0 5, 1 15}",
        "0 transfer {:from 1 :to 0 :amount 15} => nil",
        "1 read => {0 20, 1 0}",
      ],
      ["1 read => {0 10, 1 10}", "0 transfer {:from 0 :to 1 :amount 5} => nil", "1 read => {0 5, 1 10}"],
    ],
    [
      "list-append",
      [
        "0 txn [[:append 1 5] [:r 1 nil]] => [[:append 1 5] [:r 1 [5]]]",
        "1 txn [[:r 1 nil] [:r 2 nil]] => [[:r 1 [5]] [:r 2 []]]",
        "1 txn [[:w :x 3]] => [[:w :x 3]]",
        "1 txn [[:r :x nil]] => [[:r :x 3]]",
      ],
      ["0 txn [[:append 1 5]] => [[:append 1 5]]", "1 txn [[:r 1 nil]] => [[:r 1 nil]]"],
    ],
  ];
  test.for(cases)("accept a valid history and reject an invalid one: %s", ([name, good, bad]) => {
    expect(judged(name, done(...good))).toBe("linearizable");
    expect(judged(name, done(...bad))).toBe("not-linearizable");
  });

  test("may begin with another value", () => {
    const begun: [string, string, string][] = [
      ["lock", "true", "0 release => nil"],
      ["set", "[3, 4]", "0 read => #{3 4}"],
      ["queue", '["a", "b"]', '0 dequeue => "a"'],
      ["counter", "7", "0 read => 7"],
      ["bank", '{"0": 10}', "0 read => [10 0]"],
      ["list-append", '{"x": [1]}', '0 txn [[:r "x" nil]] => [[:r "x" [1]]]'],
    ];
    for (const [name, initial, call] of begun) {
      expect([name, judged(name, done(call), initial)]).toEqual([name, "linearizable"]);
      if (name !== "bank") expect(judged(name, done(call))).toBe("not-linearizable");
      expect(() => judged(name, done(call), "x")).toThrow(RangeError);
    }
  });

  test("accept the histories that they produce themselves", () => {
    const calls: Record<string, (choose: (below: number) => number) => [string, Value[]][]> = {
      lock: () => [
        ["acquire", []],
        ["release", []],
      ],
      set: (choose) => [
        ["add", [choose(4)]],
        ["remove", [choose(4)]],
        ["contains", [choose(4)]],
        ["read", []],
      ],
      queue: (choose) => [
        ["enqueue", [choose(9)]],
        ["dequeue", []],
      ],
      counter: (choose) => [
        ["add", [choose(9)]],
        ["read", []],
      ],
      "list-append": (choose) => [
        [
          "txn",
          [
            ["append", choose(3), choose(99)],
            ["r", choose(3), null],
          ],
        ],
        ["txn", [["r", choose(3), null]]],
      ],
    };
    for (const { name, object } of builtInSpecifications) {
      const choices = calls[name];
      for (let seed = 1; choices !== undefined && seed <= 20; seed++) {
        const choose = choicesOf(seed);
        const call = () => {
          const all = choices(choose);
          const [method, args] = all[choose(all.length)]!;
          return { method, args };
        };
        const options = { clients: 4, operations: 40, lostPerMille: 20, choose, call };
        const history = randomHistory<never>({ object: object as never, ...options });
        expect([name, seed, linearize(history, object).kind]).toEqual([name, seed, "linearizable"]);
      }
    }
  });
});

test("interned maps behave like Map, and have the same id exactly if their entries are equal", async () => {
  const changes = fc.array(fc.tuple(fc.oneof(fc.nat(5), fc.nat(5000)), fc.nat(3)), { maxLength: 30 });
  const maps = new InternedMaps();
  const met = new Map<string, number>();
  await fc.assert(
    fc.property(changes, (steps) => {
      let map = InternedMaps.empty;
      const plain = new Map<number, number>();
      for (const [key, value] of steps) {
        map = maps.with(map, key, value);
        if (value === 0) plain.delete(key);
        else plain.set(key, value);
        expect(maps.get(map, key)).toBe(value);
      }
      const entries = [...plain].sort(([a], [b]) => a - b);
      expect(maps.entries(map)).toEqual(entries);
      const text = JSON.stringify(entries);
      expect(met.get(text) ?? map).toBe(map);
      met.set(text, map);
      expect(new Set(met.values()).size).toBe(met.size);
    }),
    { numRuns: scaled(75) },
  );
});
