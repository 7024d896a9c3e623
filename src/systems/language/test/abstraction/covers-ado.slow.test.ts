/**
 * The abstract machine has no trees and no times. These tests enumerate every run of whole trees of the published ADO, for programs that
 * record all that they commit and hear, and follow each on the machine.
 */

import { describe, expect, test } from "vitest";
import { cartesianProduct } from "../../../../base/cartesian-product.ts";
import { getOrCreate } from "../../../../base/get-or-create.ts";
import { sampleOf } from "../../../../test/fixtures/tiers.ts";
import { abstractProgram } from "../../abstraction/abstract-program.ts";
import { candidateStepsIn } from "../../abstraction/allowed-steps.ts";
import { predicateStateViewOf } from "../../abstraction/conjuncts.ts";
import { workloadArgumentProvider } from "../../abstraction/explore.ts";
import { applyConcreteStep } from "../../abstraction/machine.ts";
import { AbstractState } from "../../abstraction/state.ts";
import { type AbstractStep, abstractStepsOf } from "../../abstraction/steps.ts";
import * as tables from "../../abstraction/tables.ts";
import { type CompiledTheorem, compileTheorem } from "../../compile/compile-theorem.ts";
import type { PredicateStateView } from "../../compile/evaluate.ts";
import type { MapValue } from "../../compile/values.ts";
import { worldsByForce } from "../fixtures/reference.ts";
import { typedProgram } from "../fixtures/typed-program.ts";

function theoremOf(
  first: string,
  second: string,
  times: number,
  faults = "crashes = 1, lost = 1",
): CompiledTheorem {
  const typed = typedProgram(`
    ADO Log {
      shared items := [];
      method add(x) { this.items[len(this.items)] := (me, x, Some(request)); return len(this.items); }
      method put(x) { this.items[len(this.items)] := (me, x, None); return len(this.items); }
    }
    DApp Recorder(log: Log) {
      var heard : [int] := [];
      proc note(answer) { if (answer == FAIL) { this.heard[len(this.heard)] := 0; } else { this.heard[len(this.heard)] := answer; } }
      proc unused() { note(log.add(0)?); }
      proc first() { ${first} }
      proc second() { ${second} }
    }
    theorem t: always Recorder true given clients = 2, client 1 first(), client 2 second(), times = ${times}, ${faults};`);
  return compileTheorem(typed, typed.program.declarations.find((one) => one.kind === "theorem")!);
}

/** The first variable is the program's own. The others count requests, which a call may do at another moment. */
const textOf = ({ objects, clients }: PredicateStateView): string =>
  JSON.stringify([
    objects,
    clients.map(({ variables, isCrashed, isIdle }) => [variables[0], isCrashed, isIdle]),
  ]);

/** The log, and what each client has heard. They only grow. */
const listsOf = ({ objects, clients }: PredicateStateView): string[] =>
  [objects[0]![0], ...clients.map(({ variables }) => variables[0])].map((list) =>
    JSON.stringify((list as MapValue).entries).slice(0, -1),
  );

const canLeadTo = (earlier: PredicateStateView, later: PredicateStateView): boolean =>
  listsOf(earlier).every((list, i) => listsOf(later)[i]!.startsWith(list)) &&
  earlier.clients.every(({ isCrashed }, i) => !isCrashed || later.clients[i]!.isCrashed);

/** Whether the machine, with those of its steps that `isTaken`, can go through the states of each run of the ADO in their order. */
function isCovered(
  theorem: CompiledTheorem,
  { isTaken = (_: AbstractStep): boolean => true, hasLateRequests = theorem.bounds.late > 0 } = {},
): boolean {
  const program = abstractProgram(theorem.sources(), { hasLateRequests });
  const steps = abstractStepsOf(program).filter(isTaken);
  // A machine that retries has no end, so it is cut off where the ADO has long run out of times and of late requests.
  const limit = theorem.bounds.times! + 1 + Math.max(1, theorem.bounds.late);
  const isSmall = (state: AbstractState): boolean =>
    [
      state.get(tables.INVOCATION_COUNT_TABLE, 0),
      ...predicateStateViewOf(state).clients.map(({ variables }) => variables[program.requestSlot]),
    ].every((count) => (count as number) <= limit);
  const interned = new Map<string, AbstractState>();
  const successors = new Map<AbstractState, AbstractState[]>();
  const successorsOf = (state: AbstractState): AbstractState[] =>
    getOrCreate(successors, state, () =>
      candidateStepsIn(state, steps, workloadArgumentProvider(theorem, state))
        .flatMap((move) => applyConcreteStep(state, move)?.state ?? [])
        .filter(isSmall)
        .map((after) => getOrCreate(interned, after.key, () => after)),
    );
  /** The machine's states after some run, and the same for each longer run that has been asked for. */
  interface Belief {
    readonly states: readonly AbstractState[];
    readonly next: Map<string, Belief>;
  }
  const beliefs = new Map<string, Belief>();
  const follow = ({ states, next }: Belief, world: PredicateStateView): Belief =>
    getOrCreate(next, textOf(world), () => {
      const reached = new Set(states);
      for (const state of reached)
        for (const after of successorsOf(state))
          if (canLeadTo(predicateStateViewOf(after), world)) reached.add(after);
      const fitting = [...reached].filter((state) => textOf(predicateStateViewOf(state)) === textOf(world));
      return getOrCreate(
        beliefs,
        fitting
          .map(({ key }) => key)
          .sort()
          .join(),
        () => ({ states: fitting, next: new Map() }),
      );
    });
  const { worlds, graph } = worldsByForce(theorem);
  const queue: [number, Belief][] = [
    [0, { states: [AbstractState.first(program, 2, ([fields]) => fields!)], next: new Map() }],
  ];
  const seen = worlds.map(() => new Set<Belief>());
  for (const [at, earlier] of queue) {
    const belief = follow(earlier, worlds[at]!);
    if (belief.states.length === 0) return false;
    if (seen[at]!.size < seen[at]!.add(belief).size)
      for (const { to } of graph[at]!) queue.push([to, belief]);
  }
  return true;
}

/** Each retry multiplies the runs. */
const timesFor = (code: string): number => (/!!|\+/.test(code) ? 2 : 3);

const FORMS = ["?", "!", "!!", "+"];
const call = (form: string, value: number): string => `a := log.add(${value})${form}; note(a);`;
const PULL = "if (log.pull() == FAIL) { note(-1); }";
const PUSH = "a := log.push(); note(a);";

test.for(sampleOf(cartesianProduct([FORMS, FORMS, FORMS]), 9))(
  "the abstraction to atomic calls covers all runs of %s then %s, with a second client on %s",
  ([one, next, other]) => {
    expect(
      isCovered(theoremOf(call(one!, 1) + call(next!, 2), call(other!, 3), timesFor(one! + next + other))),
    ).toBe(true);
  },
);

const BARE = [
  `${PULL} log.add(1); log.add(2); ${PUSH} ${PUSH}`,
  `${PULL} log.add(1); ${PULL} ${PUSH} log.add(2); ${PUSH}`,
  `${PULL} if (log.add(1) == FAIL) { note(-2); } ${PUSH} log.add(2); ${PUSH}`,
  `log.add(1); ${PUSH} ${call("?", 2)} ${PUSH}`,
];

test.for(
  sampleOf(cartesianProduct([BARE, [`${PULL} log.add(3); ${PUSH}`, `${PULL} ${PUSH}`, call("!!", 3)]]), 5),
)("the abstraction to pending invocations covers all runs of two clients: %s and %s", ([first, second]) => {
  expect(isCovered(theoremOf(first!, second!, timesFor(first! + second)))).toBe(true);
});

test.for([
  ["commit", call("?", 1), call("!", 3)],
  ["unheard", call("!", 1), call("!", 3)],
  ["retry", call("+", 1), call("!", 3)],
  ["withdraw", call("?", 1) + call("?", 2), ""],
  ["commit", BARE[0]!, ""],
])("without the step %s, the abstract machine would miss runs of %s", ([kind, first, second]) => {
  expect(isCovered(theoremOf(first!, second!, 2), { isTaken: (step) => step.kind !== kind })).toBe(false);
});

describe("with late requests", () => {
  /** `put` does not read `request`, so the attempts of its `+` are copies of one request. */
  const REQUESTS = ["add(1)?", "add(1)+", "add(1)!!", "put(1)+"].map((one) => `a := log.${one}; note(a);`);
  const OWN = call("!", 2);
  const BARE_CALL = `${PULL} log.add(2); ${PUSH}`;

  test.for(REQUESTS)(
    "the atomic-call abstraction covers two late attempts of %s and a further call",
    (request) => {
      expect(isCovered(theoremOf(request + OWN, "", 2, "late = 2"))).toBe(true);
    },
  );

  test.for(sampleOf(cartesianProduct([REQUESTS, FORMS]), 4))(
    "the atomic-call abstraction covers a late %s and a crash, with a second client on %s",
    ([request, other]) => {
      expect(isCovered(theoremOf(request!, call(other!, 3), 2, "late = 1, crashes = 1"))).toBe(true);
    },
  );

  test.for(REQUESTS)(
    "the abstraction covers a late %s before an explicit pull, invoke and push",
    (request) => {
      expect(isCovered(theoremOf(request + BARE_CALL, "", 2, "late = 1, crashes = 1"))).toBe(true);
    },
  );

  test.for(sampleOf(REQUESTS, 2))(
    "the abstraction covers a late %s between an explicit pull and push",
    (request) => {
      const first = `${PULL} log.add(2); ${request} ${PUSH}`;
      expect(isCovered(theoremOf(first, "", 2, "late = 1, lost = 1"))).toBe(true);
    },
  );

  test.for(cartesianProduct([REQUESTS, [OWN, BARE_CALL]]))(
    "an abstraction without late requests would miss runs of %s and then %s",
    ([request, next]) => {
      const theorem = theoremOf(request! + next, "", 2, "late = 1");
      expect(isCovered(theorem, { hasLateRequests: false })).toBe(false);
    },
  );
});
