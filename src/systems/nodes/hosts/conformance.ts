/** The tests that every host and every kit must pass, on a small node that each language implements. */

import type { Host, Input, Outcome, Stored } from "./host.ts";

/** One of {@link conformanceTests}. */
export interface ConformanceTest {
  readonly name: string;
  /** @throws Error that tells what the host did, and what it should have done */
  run(host: Host): void;
}

const start = (stored: Stored = {}): Input => ({ kind: "start", node: 1, nodes: 3, stored, settings: {} });
const timer = (name: string): Input => ({ kind: "timer", name });
const add = (amount: number, from = 2): Input => ({ kind: "message", from, message: amount });
const ask = (id: number, request = `r${id}`): Input => ({ kind: "request", id, request });

const stores = (sum: number) => ({ kind: "store", values: { sum } });
const sends = (sum: number, to = 2) => ({ kind: "send", to, message: sum });
const shows = (sum: number) => ({ observed: { term: sum } });

/**
 * The tests of the harness protocol, for any test runner. The host must run a node that keeps a sum, which it observes as
 * `term`, and which starts at the stored `sum` or at 0.
 * - A message is a number. Unless that is 0, the node adds it, stores `sum`, and sends the sum back.
 * - A request is a text, and is answered with the sum.
 * - The timer `fail` fails with the text "broken on purpose", and the timer `hang` never returns.
 */
export const conformanceTests: readonly ConformanceTest[] = [
  {
    name: "tells the effects of the last input alone, in order",
    run(host) {
      demand(host, [start(), add(2), add(3)], { effects: [stores(5), sends(5)], ...shows(5) });
      demand(host, [start(), add(2), add(0)], { effects: [], ...shows(2) });
      demand(host, [start(), add(2), add(1, 0)], { effects: [stores(3), sends(3, 0)] });
    },
  },
  {
    name: "starts a node from what it has stored, and from nothing that an earlier node did",
    run(host) {
      demand(host, [start(), add(7)], shows(7));
      demand(host, [start({ sum: 4 }), ask(2)], { effects: [{ kind: "answer", id: 2, result: 4 }] });
      demand(host, [start()], { effects: [], ...shows(0) });
    },
  },
  {
    name: "replies alike, whether a call repeats, extends, shortens or leaves the previous one",
    run(host) {
      const histories = [[1], [1, 2], [1, 2, 3], [1, 3, 3], [2, 2, 3, 0]].map((amounts) => [
        start(),
        ...amounts.map((amount) => add(amount)),
      ]);
      const firsts = histories.map((inputs) => host.run(inputs));
      for (const previous of histories)
        for (const [i, inputs] of histories.entries()) {
          host.run(previous);
          const { effects, dump } = Object(firsts[i]);
          demand(host, inputs, { effects, dump });
        }
    },
  },
  {
    name: "gives equal states one dump, and different states different ones",
    run(host) {
      const { dump } = Object(demand(host, [start(), add(1), add(2)], { dump: /./ }));
      demand(host, [start(), add(2), add(1), add(0)], { dump });
      if (Object(host.run([start(), add(1), add(1)])).dump === dump)
        throw new Error("the sums 2 and 3 have one dump");
    },
  },
  {
    name: "reads texts with brackets, quotes, escapes and other scripts, and long histories",
    run(host) {
      demand(host, [start(), ask(1, '}]"{\\\n\tä→😀'), add(4)], shows(4));
      demand(host, [start(), ...Array.from({ length: 2000 }, () => add(0)), add(1)], shows(1));
    },
  },
  {
    name: "reports a failure with its place, and goes on",
    run(host) {
      const failure = demand(host, [start(), timer("fail")], { failure: /broken on purpose.*\.\w+:\d+/ });
      demand(host, [start(), timer("fail")], failure);
      demand(host, [start(), add(1)], shows(1));
    },
  },
  {
    name: "reports a call that does not return, and goes on",
    run(host) {
      demand(host, [start(), timer("hang")], { failure: /without end|did not return/ });
      demand(host, [start(), add(1)], shows(1));
    },
  },
];

const SHOWN_INPUTS = 5;

/** The outcome of these inputs.  @throws Error unless it has all that is expected */
function demand(host: Host, inputs: readonly Input[], expected: object): Outcome {
  host.prepare?.();
  const outcome = host.run(inputs);
  if (fits(outcome, expected)) return outcome;
  const print = (value: unknown): string =>
    JSON.stringify(value, (_, part) => (part instanceof RegExp ? String(part) : part));
  const last = inputs.slice(-SHOWN_INPUTS);
  throw new Error(
    `after inputs that end in ${print(last)}\n  expected ${print(expected)}\n  got ${print(outcome)}`,
  );
}

/** Objects may have further fields, and a pattern stands for the texts that it matches. */
function fits(actual: unknown, expected: unknown): boolean {
  if (expected instanceof RegExp) return typeof actual === "string" && expected.test(actual);
  if (typeof expected !== "object" || expected === null) return actual === expected;
  if (Array.isArray(expected) && Object(actual).length !== expected.length) return false;
  return Object.entries(expected).every(([key, part]) => fits(Object(actual)[key], part));
}
