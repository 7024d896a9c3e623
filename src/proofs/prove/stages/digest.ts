/** Tells whether two copies of a model, perhaps on two threads, have the same formulas. */

import type { Model } from "../../../modelling/model/model.ts";
import { reachableSymbolsAndFacts } from "../logic/smt-lib.ts";
import { subterms } from "../logic/term.ts";
import { SYSTEM_SECTIONS } from "../system/symbolic-system.ts";
import { type ProofRequest, translateModelForProof } from "./all-sizes.ts";

/** Translates all the code that a proof rests on, and lists the terms of its formulas and facts.  @throws Unprovable */
export function digestOfFormulas(model: Model, request: ProofRequest): string {
  const { system, obligations, actions } = translateModelForProof(model, request);
  const { properties } = obligations;
  const all = [
    ...obligations.ofSetup(),
    ...properties.flatMap((claim) => obligations.ofImplication(claim)),
    ...[undefined, ...actions].flatMap((action) => obligations.ofStep(action, properties)),
  ];
  const steps = [undefined, ...actions].map((action) => obligations.step(action));
  const terms = [
    ...steps.flatMap(({ term, after }) => [
      term,
      // The old terms say which part is written.
      ...[...after.written.keys()].flatMap((leaf) => [...system.arbitrary.terms(leaf), ...after.terms(leaf)]),
    ]),
    ...all.flatMap(({ premise, goal }) => [premise, goal]),
    ...obligations.hypotheses([]).map(({ term }) => term),
  ];
  // A lemma is among the facts only if some proof on this thread has established it.
  const { symbols, facts } = reachableSymbolsAndFacts(terms, Infinity, ({ facts, lemmas }) =>
    facts.filter(({ term }) => !lemmas.some(({ fact, otherwise }) => fact === term || otherwise === term)),
  );
  const parts = subterms([...terms, ...facts]);
  // A hash does not tell apart the symbols of one name, such as those for the fields of a record.
  const numbers = new Map<unknown, number>([...parts, ...symbols].map((one, i) => [one, i]));
  const numbered = (some: readonly unknown[]): string => some.map((one) => numbers.get(one)).join();
  const lines = parts.map(
    ({ hash, details, operands }) => `${hash} ${numbered([details.symbol, ...operands])}`,
  );
  // The request names only the properties and faults of the copy that has run.
  const names = SYSTEM_SECTIONS.map((part) => system.names(part));
  return [...lines, numbered(terms), JSON.stringify(names)].join("\n");
}
