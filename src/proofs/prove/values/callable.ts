/** Functions as symbolic values. */

import { TRUE } from "../logic/term.ts";
import { noteBranchWatchpoint, noteHazard, refuseToProve, symbolicExecution } from "./execution.ts";
import { UncopyableObject } from "./journal.ts";
import { SymbolicArray } from "./list.ts";
import {
  describeValueKind,
  GuardedUnion,
  mapUnionCases,
  SymbolicObject,
  UNREACHABLE_VALUE,
  unionCasesOf,
  type Value,
} from "./value.ts";

/** What is known of a function that the model has written. */
export interface ModelFunctionDescription {
  /** The key of the function's place in the code. */
  readonly key: string;
  readonly hasStatements: boolean;
  /** How many parameters come before the first that has a default. */
  readonly length: number;
}

export abstract class SymbolicFunction extends UncopyableObject {
  readonly noun = "a function";
  override readonly type = "function";
  /** How many arguments it looks at. */
  abstract readonly arity: number;

  get source(): ModelFunctionDescription | undefined {
    return undefined;
  }

  /** A spread can make the number of arguments depend on the state. */
  abstract call(self: Value, given: SymbolicArray): Value;
}

/** A function that the prover passes to its own loops. */
class Native extends SymbolicFunction {
  readonly arity = 1;
  readonly #code: (...given: Value[]) => Value;

  constructor(code: (...given: Value[]) => Value) {
    super();
    this.#code = code;
  }

  call(_self: Value, given: SymbolicArray): Value {
    const all = given.fixedItems();
    if (all.length < this.#code.length) refuseToProve(`this function needs ${this.#code.length} arguments`);
    return this.#code(...all);
  }
}

export const nativeFunction = (code: (...given: Value[]) => Value): SymbolicFunction => new Native(code);

export function callSymbolicWithThis(callee: Value, self: Value, given: SymbolicArray): Value {
  const { place } = symbolicExecution;
  if (callee instanceof GuardedUnion) noteChoiceOf(callee);
  return mapUnionCases(callee, (one) => {
    symbolicExecution.place = place;
    if (one instanceof SymbolicObject && !(one instanceof SymbolicFunction) && one.type === "function")
      refuseToProve(`a proof cannot call ${one.noun}`);
    if (!(one instanceof SymbolicFunction)) {
      noteHazard("throws", TRUE, `${describeValueKind(one)} is not a function`);
      return UNREACHABLE_VALUE;
    }
    const result = one.call(self, given);
    symbolicExecution.place = place;
    return result;
  });
}

/** An index can choose a function as a condition chooses a branch. */
function noteChoiceOf(callee: GuardedUnion): void {
  const functions = unionCasesOf(callee).filter(({ value }) => value instanceof SymbolicFunction);
  if (functions.length < 2) return;
  for (const [i, { when }] of functions.entries())
    noteBranchWatchpoint(`function ${i + 1} of ${functions.length} is called`, () => when);
}

export const callSymbolicFunction = (callee: Value, ...given: readonly Value[]): Value =>
  callSymbolicWithThis(callee, undefined, SymbolicArray.of(given));

/** Whether a value may be a function of the model whose source passes a test. */
export const mayBeFunctionMatching = (
  value: Value,
  test: (source: ModelFunctionDescription) => boolean,
): boolean =>
  unionCasesOf(value).some(
    (one) =>
      one.value instanceof SymbolicFunction && one.value.source !== undefined && test(one.value.source),
  );
