/** The methods on a branch of the ADO's tree, as a symbolic array. The branch has any length, so it is defined by recursion. */

import { findAdoRound, isPositionInAdoTree } from "../../../specifications/ado/ado-r.ts";
import { sliceList, symbolicItemsOf } from "../code/lists.ts";
import { readNamedMember } from "../code/members.ts";
import type { SymbolicValueLifter } from "../code/program.ts";
import { type ConcreteDatum, ConcreteSequence, compareNumberTuples } from "../logic/data.ts";
import { defineSymbols } from "../logic/definitions.ts";
import {
  and,
  atMost,
  equals,
  implies,
  ite,
  lexicographicallyLess,
  not,
  tuplesEqual,
} from "../logic/formulas.ts";
import { forall, makeSubstitution } from "../logic/quantifiers.ts";
import { isInSpan } from "../logic/sizes.ts";
import {
  FALSE,
  type FunctionSymbol,
  freshVariable,
  literal,
  ONE,
  type SymbolMeaning,
  Term,
  type TermEvaluator,
  TRUE,
  ZERO,
} from "../logic/term.ts";
import { iterateSymbolicArray } from "../loops/iterate.ts";
import { NO_EXIT } from "../loops/pass.ts";
import { callSymbolicFunction } from "../values/callable.ts";
import { equalAsJson } from "../values/equality.ts";
import { executeSymbolically, noteHazard, refuseToProve, symbolicExecution } from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import { commonShapeOf, SequenceShape, type TermTupleShape } from "../values/shapes.ts";
import { ANY_OPAQUE_TEXT, concatenateAsString, requirePrintable } from "../values/texts.ts";
import {
  integerTermOf,
  isNullish,
  isTruthy,
  mergeValuesByCondition,
  runBothBranches,
  substituteInValue,
  type Value,
  withoutNullish,
} from "../values/value.ts";
import { isRoundTree, methodAtAdoPosition, previousAdoPosition } from "./rules.ts";

export class SymbolicBranchMethods {
  readonly #program: SymbolicValueLifter;

  constructor(program: SymbolicValueLifter) {
    this.#program = program;
  }

  #run(code: unknown, ...given: readonly Value[]): Value {
    const { place } = symbolicExecution;
    const result = callSymbolicFunction(this.#program.valueOf(code), ...given);
    symbolicExecution.place = place;
    return result;
  }

  /** `branch(rounds, at)` */
  at(rounds: Value, at: Value): SymbolicArray {
    const need = (answer: Value, message: string): void =>
      noteHazard("limit", not(isTruthy(answer)), message, { isOfValues: true });
    need(this.#run(isPositionInAdoTree, rounds, at), "this position is not in the tree");
    need(this.#run(isRoundTree, rounds), "a round continues at a position that is not in the tree");
    // The recursion reads these too, and its hazards are lost.
    integerTermOf(readNamedMember(rounds, "length"));
    iterateSymbolicArray(symbolicItemsOf(rounds), (round) => {
      coordinates(readNamedMember(round, "parent"));
      symbolicItemsOf(readNamedMember(round, "methods"));
      return NO_EXIT;
    });
    if (symbolicExecution.isFinite) return unrollBranch(symbolicItemsOf(rounds), at);
    const { shape, unfolded } = this.#recursion(rounds);
    return shape.inflate([unfolded.of(...coordinates(at))]);
  }

  /** `matchesBranch(rounds, held, replay)` */
  matches(rounds: Value, held: Value, replay: Value): Value {
    const [at, content] = [readNamedMember(held, "at"), readNamedMember(held, "content")];
    for (const printed of [readNamedMember(held, "where"), at]) requirePrintable(printed);
    const isSame = (): Value => equalAsJson(content, callSymbolicFunction(replay, this.at(rounds, at)));
    const holds = isTruthy(
      runBothBranches(isTruthy(this.#run(isPositionInAdoTree, rounds, at)), isSame, () => FALSE),
    );
    return mergeValuesByCondition(
      holds,
      TRUE,
      concatenateAsString([literal("the log does not match: "), ANY_OPAQUE_TEXT]),
    );
  }

  /** That the branches of `before` are those of `after`, and the symbol of which that says something. */
  stay(before: Value, after: Value): { readonly term: Term; readonly about: FunctionSymbol } | undefined {
    const [old, next] = [this.#recursion(before), this.#recursion(after)];
    const [was, now] = [old.folded, next.folded];
    const position = [freshVariable("Int"), freshVariable("Int")];
    if (was.symbol === now.symbol || !areAlike(old.item, next.item)) return undefined;
    const isSame = implies(
      isTruthy(this.#run(isPositionInAdoTree, before, symbolicAdoPosition(position))),
      equals(was.of(...position), now.of(...position)),
    );
    return { term: forall(position, isSame, [[now.of(...position)]]), about: now.symbol };
  }

  /** Two symbols for one function. The solver unfolds the definition only of the first, so it does not go on for ever. */
  #recursion(rounds: Value) {
    const position = [freshVariable("Int"), freshVariable("Int")];
    const { result } = executeSymbolically(false, () => {
      const earlier = this.#run(previousAdoPosition, rounds, symbolicAdoPosition(position));
      const from = coordinates(withoutNullish(earlier));
      // The definition is stated in all states, and would contradict itself where a position came before itself.
      const descends = hasPlainParent(this.#run(findAdoRound, rounds, position[0]))
        ? TRUE
        : lexicographicallyLess(from, position);
      const method = this.#run(methodAtAdoPosition, rounds, symbolicAdoPosition(position));
      // A branch has copies of the methods, so none of them may change later.
      substituteInValue(method, (term) => term);
      const methods = symbolicItemsOf(rounds).segments.flatMap(
        ({ item }) => symbolicItemsOf(readNamedMember(item, "methods")).segments,
      );
      const item = commonShapeOf(methods.map((segment) => segment.item));
      return { item, goesOn: and(not(isNullish(earlier)), descends), from, method: item.flatten(method) };
    });
    const { item, goesOn, from, method } = result;
    const shape = new SequenceShape(item, { isStored: false });
    const { theory } = shape;
    /** The positions on the branch to `end` that have a method, from the root on. */
    const walk = (world: TermEvaluator, ...end: ConcreteDatum[]): ConcreteDatum[][] => {
      const found: ConcreteDatum[][] = [];
      for (let at = end; world.with(position, at, () => world.value(goesOn));) {
        if ((at[1] as number) >= 1) found.unshift(at);
        const next = world.with(position, at, () => from.map((term) => world.value(term) as number));
        // In a circle, the check of the translation then finds the definition false.
        if (compareNumberTuples(next, at as number[]) >= 0) break;
        at = next;
      }
      return found;
    };
    const methodsTo: SymbolMeaning = (world, ...end) =>
      new ConcreteSequence(
        walk(world, ...end).map((at) =>
          world.with(position, at, () => method.map((term) => world.value(term))),
        ),
      );
    const [unfolded, folded] = defineSymbols(
      { name: "branch", terms: [goesOn, ...from, ...method], own: position },
      (declare, parameters) => {
        const [outer, inner] = [declare(theory.sort, methodsTo, AT), declare(theory.sort, methodsTo, AT)];
        const [whole, start] = [outer.of(...position), inner.of(...from)];
        const hasMethod = atMost(ONE, position[1]!);
        const definition = equals(
          whole,
          ite(goesOn, ite(hasMethod, theory.append(start, method), start), theory.empty),
        );
        outer.symbol.state(
          forall([...parameters, ...position], and(equals(whole, inner.of(...position)), definition), [
            [whole],
          ]),
        );
        // Each item is a method of the tree.
        const i = freshVariable("Int");
        const origin = makeSubstitution(
          position,
          position.map((_, j) => {
            const meaning: SymbolMeaning = (world, round, index, k) =>
              walk(world, round, index)[k as number]?.[j] ?? 0;
            return declare("Int", meaning, [...AT, "Int"]).of(...position, i);
          }),
        );
        const items = theory.at(whole, i);
        const isMethod = implies(
          isInSpan(i, { low: ZERO, high: theory.length(whole) }),
          and(origin(and(goesOn, hasMethod)), tuplesEqual(items, method.map(origin))),
        );
        if (items.length > 0)
          outer.symbol.state(
            forall(
              [...parameters, ...position, i],
              isMethod,
              items.map((term) => [term]),
            ),
          );
        return [outer, inner];
      },
    );
    return { item, shape, unfolded: unfolded!, folded: folded! };
  }
}

/** Whether one term is the round of its parent. Of several kinds of value, `previous` may compare one and go on with another. */
function hasPlainParent(round: Value): boolean {
  const own = withoutNullish(round);
  const parent = own instanceof SymbolicRecord ? own.get("parent") : undefined;
  return parent instanceof SymbolicRecord && parent.get("round") instanceof Term;
}

/** Whether two shapes write `equal` values as the same terms. */
function areAlike(one: TermTupleShape, other: TermTupleShape): boolean {
  if (!one.isCanonical || !other.isCanonical || String(one.sorts) !== String(other.sorts)) return false;
  const value = one.inflate(one.sorts.map(freshVariable));
  return other.fits(value) === TRUE && tuplesEqual(one.flatten(value), other.flatten(value)) === TRUE;
}

/** The sorts of a position. */
const AT = ["Int", "Int"];

export const symbolicAdoPosition = ([round, index]: readonly Term[]): SymbolicRecord =>
  SymbolicRecord.of({ round, index });

const coordinates = (position: Value): Term[] =>
  ["round", "index"].map((name) => integerTermOf(readNamedMember(position, name)));

/** At a small size, the branch is found by going through the rounds from the last. */
function unrollBranch(rounds: SymbolicArray, at: Value): SymbolicArray {
  let [round, index] = coordinates(at) as [Term, Term];
  const parts = rounds.segments.toReversed().map(({ when, binders, item }) => {
    if (binders.length > 0) refuseToProve("there are too many rounds to write them out at a small size");
    const isOnBranch = and(when, equals(round, integerTermOf(readNamedMember(item, "round"))));
    const methods = sliceList(symbolicItemsOf(readNamedMember(item, "methods")), ZERO, index).segments;
    [round, index] = coordinates(
      mergeValuesByCondition(
        isOnBranch,
        readNamedMember(item, "parent"),
        symbolicAdoPosition([round, index]),
      ),
    ) as [Term, Term];
    return methods.map((segment) => ({ ...segment, when: and(isOnBranch, segment.when) }));
  });
  return new SymbolicArray(parts.toReversed().flat());
}
