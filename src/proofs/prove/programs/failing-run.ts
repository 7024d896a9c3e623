/** Shortens a random run that has gone wrong, and words it. */
import { getOrCreate } from "../../../base/get-or-create.ts";
import type { ConcreteStep } from "../../../systems/language/abstraction/allowed-steps.ts";
import { abstractStateLines, concreteStepText } from "../../../systems/language/abstraction/describe.ts";
import { applyConcreteStep, type ConcreteTransition } from "../../../systems/language/abstraction/machine.ts";
import {
  type ProgramViolation,
  violationInState,
  violationInStep,
} from "../../../systems/language/abstraction/mistakes.ts";
import { theoremConstantSettings } from "../../../systems/language/abstraction/sizes.ts";
import { AbstractState, waitingCallRequest } from "../../../systems/language/abstraction/state.ts";
import * as tables from "../../../systems/language/abstraction/tables.ts";
import { printValue } from "../../../systems/language/compile/values.ts";
import { callText } from "../../../systems/language/steps/client.ts";
import { MAX_LOGICAL_TIMES } from "../../../systems/language/syntax/ast.ts";

export interface FailingRun {
  readonly first: AbstractState;
  readonly steps: readonly ConcreteTransition[];
  readonly mistake: ProgramViolation;
}

/** The run up to its first mistake; `undefined` if it has none. */
export function runPrefixToFirstFailure(
  first: AbstractState,
  steps: readonly ConcreteTransition[],
): FailingRun | undefined {
  let mistake = violationInState(first);
  let length = 0;
  while (mistake === undefined && length < steps.length) mistake = violationInStep(steps[length++]!);
  return mistake && { first, steps: steps.slice(0, length), mistake };
}

/** Leaves out clients, calls and single steps, as long as the run still goes wrong. */
export function shrinkFailingRun(run: FailingRun): FailingRun {
  const { steps } = run;
  const calls = new Map<number, ConcreteTransition[][]>();
  for (const step of steps) {
    const own = getOrCreate(calls, step.move.me, () => [[]]);
    if (step.move.step.kind === "begin") own.push([]);
    own.at(-1)!.push(step);
  }
  const parts = [
    ...[...calls.values()].map((own) => own.flat()),
    ...[...calls.values()].flat(),
    ...steps.map((step) => [step]),
  ];
  for (const part of parts.filter(({ length }) => length > 0)) {
    const shorter = replayed(
      run.first,
      steps.filter((step) => !part.includes(step)),
    );
    if (shorter !== undefined) return shrinkFailingRun(shorter);
  }
  return replayed(run.first, steps) ?? run;
}

/** Takes those of some moves that are still allowed. Clients are numbered anew, so that those who do nothing are gone. */
function replayed(old: AbstractState, earlier: readonly ConcreteTransition[]): FailingRun | undefined {
  const clients = [...new Set(earlier.map(({ move }) => move.me))].filter((me) => me > 0);
  const first = AbstractState.first(old.program, Math.max(1, clients.length), (_, object) =>
    old.getAll(tables.objectFieldTableNames(old.groupOf(object)), object),
  );
  const invocations = new Map<unknown, number>();
  const steps: ConcreteTransition[] = [];
  for (const { before: formerly, move: oldMove, outcome: oldOutcome } of earlier) {
    const before = steps.at(-1)?.outcome.state ?? first;
    const move: ConcreteStep = {
      ...oldMove,
      me: clients.indexOf(oldMove.me) + 1,
      invocation: invocations.get(oldMove.invocation) ?? 0,
    };
    const outcome = applyConcreteStep(before, move);
    if (outcome === undefined) continue;
    steps.push({ before, move, outcome });
    if (countIn(oldOutcome.state) > countIn(formerly))
      invocations.set(countIn(oldOutcome.state), countIn(outcome.state));
  }
  return runPrefixToFirstFailure(first, steps);
}

const countIn = (state: AbstractState): number => state.get(tables.INVOCATION_COUNT_TABLE, 0) as number;

export function failingRunText({ first, steps }: FailingRun): {
  steps: string[];
  state: string[];
  given: string;
} {
  return {
    steps: steps.map(({ before, move, outcome }) => concreteStepText(before, move, outcome)),
    state: abstractStateLines(steps.at(-1)?.outcome.state ?? first),
    given: workloadOf(first, steps),
  };
}

/** A `given` under which a search has the calls and the faults of the run. */
function workloadOf({ program, clients }: AbstractState, steps: readonly ConcreteTransition[]): string {
  const moves = steps.map(({ move }) => move);
  const calls = clients.flatMap((client) => {
    const own = moves.flatMap(({ step, me, arguments: given }) =>
      step.kind === "begin" && me === client ? callText(step.procedure.code.name, given) : [],
    );
    return own.length === 0 ? [] : `client ${client} ${own.join(" then ")}`;
  });
  const { theorem, typed, constants } = program.sources;
  const count = (...kinds: string[]): number => moves.filter(({ step }) => kinds.includes(step.kind)).length;
  const arrivals = steps.filter(isLateArrival).length;
  const faults = Object.entries({
    crashes: count("crash"),
    lost: count("unheard", "commit") - arrivals,
    late: Math.max(count("delay"), arrivals),
  }).filter(([, budget]) => budget > 0);
  return [
    `given clients = ${clients.length}`,
    ...calls,
    ...theoremConstantSettings(theorem, typed).map(
      ({ name }) => `${name.text} = ${printValue(constants.get(name.text)!)}`,
    ),
    `times = ${timesFor(steps)}`,
    ...faults.map(([name, budget]) => `${name} = ${budget}`),
  ].join(", ");
}

const isLateArrival = ({ before, move }: ConcreteTransition): boolean =>
  move.step.kind === "commit" && before.isLate(move.invocation);

/** Each step of a call on an object may take a pull, and each late request takes one. */
function timesFor(steps: readonly ConcreteTransition[]): number {
  const objects = steps.flatMap((taken) => {
    const { before, move } = taken;
    if (isLateArrival(taken)) return before.requestOf(move.invocation).object;
    const request = "place" in move.step ? waitingCallRequest(before.waiting("client", move.me)!) : undefined;
    return request === undefined || request.kind === "fault" ? [] : request.object;
  });
  return Math.min(
    MAX_LOGICAL_TIMES,
    Math.max(1, ...objects.map((object) => objects.filter((one) => one === object).length)),
  );
}
