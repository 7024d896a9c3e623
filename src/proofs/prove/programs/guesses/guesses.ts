/**
 * Guesses invariants of a program from sampled states, as Daikon does: a fact that holds in all samples of a scene is a guess, and so is
 * one that holds wherever some test does. Nothing rests on a guess until `induction.ts` has proved it.
 */

import { getOrCreate } from "../../../../base/get-or-create.ts";
import type { Random } from "../../../../base/random.ts";
import type {
  AbstractProgram,
  InvariantConjunct,
} from "../../../../systems/language/abstraction/abstract-program.ts";
import { ConjunctEvaluationContext } from "../../../../systems/language/abstraction/conjuncts.ts";
import { waitPointText } from "../../../../systems/language/abstraction/describe.ts";
import type { AbstractState } from "../../../../systems/language/abstraction/state.ts";
import {
  type Term as Expression,
  termAndSubterms,
} from "../../../../systems/language/compile/control-flow-graph.ts";
import {
  binaryExpression,
  distinctExpressions,
  expressionKey,
  expressionText,
  literalExpression,
  negationOf,
} from "./expressions.ts";
import { type SampledPredicate, SampledPredicates } from "./facts.ts";
import { collectInvariantBuildingBlocks, type InvariantGuessScope } from "./material.ts";
import { pendingInvocationGuesses } from "./pending.ts";

/** The most samples of a scene. */
const MAX_SAMPLES = 250;

/** A test that holds in fewer samples says too little. */
const MIN_SUPPORT = 4;

/** The most tests under which one fact is guessed, and the most guesses of a scene. */
const MAX = { tests: 2, guesses: 150 };

export class InvariantGuesser {
  readonly #program: AbstractProgram;
  readonly #random: Random;
  readonly #samples = new Map<string, { readonly some: ConjunctEvaluationContext[]; seen: number }>();

  constructor(program: AbstractProgram, random: Random) {
    this.#program = program;
    this.#random = random;
  }

  /** Each scene keeps a uniform sample of what it has seen. */
  note(state: AbstractState): void {
    for (const viewpoint of ConjunctEvaluationContext.allOf(state)) {
      const samples = getOrCreate(this.#samples, keyOf(viewpoint), () => ({ some: [], seen: 0 }));
      const at = samples.seen < MAX_SAMPLES ? samples.seen : this.#random.below(samples.seen + 1);
      if (at < MAX_SAMPLES) samples.some[at] = viewpoint;
      samples.seen++;
    }
  }

  guesses(): InvariantConjunct[] {
    const { places, invariants } = this.#program;
    const global = this.#guessesIn({}, new Set());
    const known = new Set(global.map(({ term }) => expressionKey(term)));
    const idle = this.#guessesIn({ holder: "client" }, known);
    // What relates a client's variables to an object between calls may also hold in the calls that do not read them.
    const lasting = idle.map(({ term }) => term).filter(relatesClientToObject);
    const placed = places.flatMap((place) => [
      ...this.#guessesIn({ holder: "client", place }, known, lasting),
      ...this.#guessesIn({ holder: "sent", place }, known),
    ]);
    // What holds for a client may go on holding for the invocation that it leaves behind.
    const inherited = invariants.flatMap((one) => (one.place ? { ...one, holder: "sent" as const } : []));
    return [...global, ...idle, ...placed, ...inherited];
  }

  /** @param known what is guessed of every state  @param suggested is guessed too, if it holds in all samples */
  #guessesIn(
    scene: InvariantGuessScope,
    known: ReadonlySet<string>,
    suggested: readonly Expression[] = [],
  ): InvariantConjunct[] {
    const samples = this.#samples.get(keyOf(scene))?.some ?? [];
    const conjunct = (term: Expression): InvariantConjunct => ({
      ...scene,
      term,
      name: `${this.#sceneText(scene)}${expressionText(term, this.#program)}`,
    });
    const material = collectInvariantBuildingBlocks(this.#program, scene);
    if (samples.length === 0)
      return [literalExpression(false), ...material.expressions.filter(isEquation)].map(conjunct);
    const facts = new SampledPredicates(samples, material);
    const ofPending = facts.measured(scene.holder ? pendingInvocationGuesses(this.#program, scene) : []);
    const quantified =
      scene.holder === "sent"
        ? ofPending
        : [
            ...facts.couplings(),
            ...(scene.holder
              ? [...facts.conclusions(), ...facts.futureRequests(), ...ofPending]
              : facts.boundsOfMaps()),
          ];
    const all = [...facts.tests, ...quantified, ...facts.equations(), ...facts.inequalities()].filter(
      ({ expression }) => !known.has(expressionKey(expression)),
    );
    const [always, sometimes] = [true, false].map((is) =>
      all.filter((fact) => (fact.samples === facts.everywhere) === is),
    ) as [SampledPredicate[], SampledPredicate[]];
    const tests = facts.tests.filter(
      (test) => test.samples !== facts.everywhere && countOf(test.samples) >= MIN_SUPPORT,
    );
    // An invocation outlives most of what its client has seen. But a late one is often harmless only because of what has happened since.
    const isUnconditional = scene.holder === "sent" && !this.#program.hasLateRequests;
    const conditional = (isUnconditional ? [] : sometimes).flatMap((fact) =>
      weakestFor(fact, tests).map((test) => binaryExpression(test.expression, "==>", fact.expression)),
    );
    const terms = [
      ...always.map(({ expression }) => expression),
      ...conditional.filter((one) => !known.has(expressionKey(one))),
    ];
    const confirmed = suggested.filter((one) => samples.every((sample) => sample.holds(one)));
    return distinctExpressions([...withoutRepeats(terms).slice(0, MAX.guesses), ...confirmed]).map(conjunct);
  }

  #sceneText({ holder, place }: InvariantGuessScope): string {
    if (holder === undefined) return "";
    if (place === undefined) return "between calls: ";
    return `${holder === "sent" ? "pending from" : "at"} ${waitPointText(this.#program, place)}: `;
  }
}

const keyOf = ({ holder, place }: InvariantGuessScope): string => `${holder} ${place?.id}`;

const countOf = (bits: bigint): number => bits.toString(2).replaceAll("0", "").length;

const isEquation = (expression: Expression): boolean =>
  expression.kind === "binary" && expression.operator === "==";

const relatesClientToObject = (expression: Expression): boolean =>
  ["slot", "object-field"].every((kind) => termAndSubterms(expression).some((part) => part.kind === kind));

const isSubset = (some: SampledPredicate, others: SampledPredicate): boolean =>
  (some.samples & ~others.samples) === 0n;

/** The tests that imply a fact in the samples, without those that imply another such test. */
function weakestFor(fact: SampledPredicate, tests: readonly SampledPredicate[]): SampledPredicate[] {
  const enough = tests.filter((test) => test !== fact && isSubset(test, fact));
  return enough
    .filter((test) => !enough.some((other) => other.samples !== test.samples && isSubset(test, other)))
    .slice(0, MAX.tests);
}

/** An implication repeats its contrapositive. */
function withoutRepeats(terms: readonly Expression[]): Expression[] {
  const seen = new Set<string>();
  return terms.filter((term) => {
    if (seen.has(expressionKey(term))) return false;
    seen.add(expressionKey(term));
    if (term.kind === "binary" && term.operator === "==>")
      seen.add(expressionKey(binaryExpression(negationOf(term.right), "==>", negationOf(term.left))));
    return true;
  });
}
