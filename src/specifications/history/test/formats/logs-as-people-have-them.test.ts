import { expect, test } from "vitest";
import { parseHistory } from "../../formats/history-file.ts";
import { linearize } from "../../linearizability/linearize.ts";
import { builtInSpecifications, withInitialValue } from "../../objects/specifications.ts";
import type { Value } from "../../operations/value.ts";

function judged(name: string, lines: readonly string[], initial?: Value): string {
  const known = builtInSpecifications.find((specification) => specification.name === name)!;
  const { recording, object } = initial === undefined ? known : withInitialValue(known, initial);
  return linearize(parseHistory(lines.join("\n"), { file: "log", recording }).history, object).kind;
}

const ofRegister = [
  "{:process 4, :type :invoke, :f :read, :value nil}",
  "{:process 4, :type :ok, :f :read, :value 0}",
];

test("a register's log that first reads 0 is linearizable only with the initial value 0", () => {
  expect(judged("register", ofRegister)).toBe("not-linearizable");
  expect(judged("register", ofRegister, 0)).toBe("linearizable");
});

test.each<[string, string, string[]]>([
  [
    "whose reads have their answer at the invocation too",
    "register",
    [
      "{:process 1, :type :invoke, :f :write, :value 4}",
      "{:process 1, :type :ok, :f :write, :value 4}",
      "{:process 2, :type :invoke, :f :read, :value 4}",
      "{:process 2, :type :ok, :f :read, :value 4}",
    ],
  ],
  [
    "whose compare-and-set has the key in one list with both values",
    "register",
    [
      '{:process 0, :type :invoke, :f :write, :value ["k0" "v1"]}',
      '{:process 0, :type :ok, :f :write, :value ["k0" "v1"]}',
      '{:process 1, :type :invoke, :f :cas, :value ["k0" "v1" "v2"]}',
      '{:process 1, :type :ok, :f :cas, :value ["k0" "v1" "v2"]}',
      '{:process 0, :type :invoke, :f :read, :value ["k0" nil]}',
      '{:process 0, :type :ok, :f :read, :value ["k0" "v2"]}',
    ],
  ],
  [
    "of transactions without f",
    "list-append",
    [
      "{:index 0, :type :invoke, :process 0, :value [[:append 3 1]]}",
      "{:index 1, :type :ok, :process 0, :value [[:append 3 1]]}",
      "{:index 2, :type :invoke, :process 1, :value [[:r 3 nil]]}",
      "{:index 3, :type :ok, :process 1, :value [[:r 3 [1]]]}",
    ],
  ],
  [
    "of transactions as Elle prints them",
    "list-append",
    [
      "[#jepsen.history.Op{:index 0, :time -1, :type :invoke, :process 0, :f nil, :value [[:append 3 1]]}",
      " #jepsen.history.Op{:index 1, :time -1, :type :ok, :process 0, :f nil, :value [[:append 3 1]]}",
      " #jepsen.history.Op{:index 2, :time -1, :type :invoke, :process 1, :f nil, :value [[:r 3 nil]]}",
      " #jepsen.history.Op{:index 3, :time -1, :type :ok, :process 1, :f nil, :value [[:r 3 [1]]]}]",
    ],
  ],
])("a log is linearizable %s", (_, name, lines) => {
  expect(judged(name, lines)).toBe("linearizable");
});
