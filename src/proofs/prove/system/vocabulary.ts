/** The engine's own functions, for symbolic values: `system` with its words, and what bodies and properties import. */

import { system, vocabulary } from "../../../modelling/model/vocabulary.ts";
import type { Domain } from "../../../modelling/schema/domain.ts";
import { isBoundless } from "../../../modelling/schema/drafts/boundless.ts";
import { equal as equalValues } from "../../../modelling/schema/equal.ts";
import { isSameData } from "../../../modelling/schema/plain/same.ts";
import { elementOf, received } from "../../../modelling/schema/received.ts";
import * as schema from "../../../modelling/schema/schema.ts";
import { forget } from "../../../modelling/schema/types/record.ts";
import { branch } from "../../../specifications/ado/ado-r.ts";
import { adoOptionsOf, adoSpecification, matchesBranch } from "../../../specifications/refine/refines-ado.ts";
import { systemWithHistory } from "../../../specifications/refine/with-history.ts";
import { SymbolicBranches } from "../ado/branches.ts";
import { JavaScriptProgram } from "../code/program.ts";
import { FALSE, literal, ONE, Term } from "../logic/term.ts";
import { CONSTRUCTORS, declaredType, entriesIn, optionIn } from "../state/constructors.ts";
import { SymbolicDraft } from "../state/draft.ts";
import { asType, recordType } from "../state/types.ts";
import { builtInDeclarations, builtInFunctions } from "../values/built-in.ts";
import { call, nativeFunction } from "../values/callable.ts";
import { sameData, structurallyEqual } from "../values/equality.ts";
import { refuseToProve } from "../values/execution.ts";
import { UniqueObject } from "../values/journal.ts";
import { isIterableObject } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import {
  runBothBranches as either,
  expectCases,
  fixedText,
  isTruthy,
  mapCases,
  type Value,
} from "../values/value.ts";
import { chosenDomain, elementDomain, filterDomain } from "./domains.ts";
import { addHistory } from "./history.ts";

export class AdoSpecification extends UniqueObject {
  readonly noun = "the specification of the ADO";
  readonly options: Value;

  constructor(options: Value = SymbolicRecord.of({})) {
    super();
    this.options = options;
  }
}

/** An object with a field for an option, if that is set. */
function withOption(object: Value, options: Value, name: string): Value {
  const value = optionIn(options, name);
  const extended = () => mapCases(object, (one) => new SymbolicRecord([...entriesIn(one), [name, value]]));
  return either(isTruthy(value), extended, () => object);
}

const property = (kind: string, fields: { readonly [name: string]: Value }): SymbolicRecord =>
  SymbolicRecord.of({ kind: literal(kind), ...fields });

const always = (parts: Value, test: Value, options?: Value): SymbolicRecord =>
  property("always", { parts, isStable: optionIn(options, "isStable", FALSE), test });

/** Symbolic versions of the functions that declare a system. They make what the real ones do, as far as a proof reads it. */
const WORDS = builtInDeclarations("system", {
  action: [
    "parameters callback options?",
    (parameters, body, options) =>
      withOption(withOption(SymbolicRecord.of({ parameters, body }), options, "fair"), options, "per"),
  ],
  fault: [
    "parameters callback options?",
    (parameters, body, options) =>
      SymbolicRecord.of({ parameters, body, budget: optionIn(options, "budget", ONE) }),
  ],
  always: [
    "callback options?",
    (test, options) =>
      always(
        ONE,
        nativeFunction((state) => call(test, state)),
        options,
      ),
  ],
  alwaysEach: ["number callback options?", always],
  refines: ["specification callback", (specification, view) => property("refines", { specification, view })],
  leadsTo: ["callback callback", (from, test) => property("leadsTo", { from, test })],
  where: ["type callback", filterDomain],
  chosen: ["callback ...ignored", chosenDomain],
  ...Object.fromEntries(
    ["step", "atEnd", "sometimes", "eventually", "infinitelyOften", "stable"].map((kind) => [
      kind,
      ["callback ...ignored", (test: Value) => property(kind, { test })] as const,
    ]),
  ),
});

function messageDomain(network: Value, type?: Value): Value {
  const { form } = asType(network);
  if (type === undefined || form.kind !== "record") return elementDomain(asType(network));
  return elementDomain(
    form.fields.get(fixedText(type)) ??
      refuseToProve(`the network has no messages of type ${fixedText(type)}`),
  );
}

const DECLARING = builtInDeclarations("muchado", {
  system: [
    "types callback",
    (fields, parts) => {
      const made = call(
        parts,
        new SymbolicRecord(Object.keys(vocabulary).map((name) => [name, WORDS.get(name)!])).frozen(),
      );
      const state = recordType(entriesIn(fields));
      return mapCases(made, (one) => new SymbolicRecord([["state", state], ...entriesIn(one)]));
    },
  ],
  received: ["type text?", messageDomain],
  elementOf: ["type", (set) => elementDomain(asType(set))],
  adoSpecification: ["options?", (options) => new AdoSpecification(options)],
});

const EXPORTS = builtInFunctions("muchado", {
  forget: [
    "part number? items?",
    (part, ...more) => {
      const [index, items] = more;
      const isIndex = index === part || (index instanceof Term && index.sort === "Int");
      // `forEach` passes three arguments.
      if (more.length > 0 && !(isIndex && isIterableObject(items)))
        refuseToProve("forget takes one record: call it once for each");
      const drafts = expectCases(part, "a record of the state", (one) => one instanceof SymbolicDraft);
      return mapCases(drafts, (one) => void (one as SymbolicDraft).forget());
    },
  ],
  equal: ["value value", structurallyEqual],
  isBoundless: ["", () => FALSE],
});

const REAL: { readonly [name: string]: unknown } = {
  ...schema,
  system,
  received,
  elementOf,
  forget,
  equal: equalValues,
  isBoundless,
  adoSpecification,
};

/** A program in which the engine's functions have their symbolic forms. */
export function openProgram(): { readonly program: JavaScriptProgram; readonly branches: SymbolicBranches } {
  const known = (real: object): Value => {
    const options = adoOptionsOf(real);
    if (options !== undefined) return new AdoSpecification(program.valueOf(options));
    const { within, isComputed } = ("loopSource" in real ? real : {}) as Partial<Domain<unknown>>;
    if (within !== undefined && !isComputed) return elementDomain(asType(program.valueOf(within)));
    return byReal.get(real) ?? declaredType(real, (inner) => program.valueOf(inner));
  };
  const program = new JavaScriptProgram(known);
  const branches = new SymbolicBranches(program);
  const byReal = new Map<unknown, Value>([
    ...[...CONSTRUCTORS, ...DECLARING, ...EXPORTS].map(([name, value]) => [REAL[name], value] as const),
    [systemWithHistory, nativeFunction(addHistory)],
    [isSameData, nativeFunction(sameData)],
    [branch, nativeFunction((rounds, at) => branches.at(rounds, at))],
    [matchesBranch, nativeFunction((rounds, held, replay) => branches.matches(rounds, held, replay))],
  ]);
  return { program, branches };
}
