/** The engine's own functions, for symbolic values: `system` with its words, and what bodies and properties import. */

import { modelBuilderFunctions, system } from "../../../modelling/model/vocabulary.ts";
import type { Domain } from "../../../modelling/schema/domain.ts";
import { isBoundless } from "../../../modelling/schema/drafts/boundless.ts";
import { equal as equalValues } from "../../../modelling/schema/equal.ts";
import { isSameJsonValue } from "../../../modelling/schema/plain/same.ts";
import { elementOf, received } from "../../../modelling/schema/received.ts";
import * as schema from "../../../modelling/schema/schema.ts";
import { forget } from "../../../modelling/schema/types/record.ts";
import { branch } from "../../../specifications/ado/ado-r.ts";
import { adoOptionsOf, adoSpecification, matchesBranch } from "../../../specifications/refine/refines-ado.ts";
import { withHistoryVariables } from "../../../specifications/refine/with-history.ts";
import { SymbolicBranchMethods } from "../ado/branches.ts";
import { SymbolicValueLifter } from "../code/program.ts";
import { FALSE, literal, ONE, Term } from "../logic/term.ts";
import {
  readOptionOrDefault,
  SYMBOLIC_TYPE_CONSTRUCTORS,
  symbolicRecordEntries,
  toSymbolicType,
} from "../state/constructors.ts";
import { SymbolicDraft } from "../state/draft.ts";
import { recordType, requireHistoryFreeType } from "../state/types.ts";
import { builtInDeclarations, builtInFunctions } from "../values/built-in.ts";
import { callSymbolicFunction, nativeFunction } from "../values/callable.ts";
import { equalAsJson, structurallyEqual } from "../values/equality.ts";
import { refuseToProve } from "../values/execution.ts";
import { UncopyableObject } from "../values/journal.ts";
import { isIterableObject } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import {
  runBothBranches as either,
  isTruthy,
  mapUnionCases,
  narrowToExpectedCases,
  requireConstantString,
  type Value,
} from "../values/value.ts";
import { computedParameterDomain, elementParameterDomain, filteredParameterDomain } from "./domains.ts";
import { addHistoryVariables } from "./history.ts";

export class AdoSpecification extends UncopyableObject {
  readonly noun = "the specification of the ADO";
  readonly options: Value;

  constructor(options: Value = SymbolicRecord.of({})) {
    super();
    this.options = options;
  }
}

/** An object with a field for an option, if that is set. */
function withOption(object: Value, options: Value, name: string): Value {
  const value = readOptionOrDefault(options, name);
  const extended = () =>
    mapUnionCases(object, (one) => new SymbolicRecord([...symbolicRecordEntries(one), [name, value]]));
  return either(isTruthy(value), extended, () => object);
}

const property = (kind: string, fields: { readonly [name: string]: Value }): SymbolicRecord =>
  SymbolicRecord.of({ kind: literal(kind), ...fields });

const always = (parts: Value, test: Value, options?: Value): SymbolicRecord =>
  property("always", { parts, isStable: readOptionOrDefault(options, "isStable", FALSE), test });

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
      SymbolicRecord.of({ parameters, body, budget: readOptionOrDefault(options, "budget", ONE) }),
  ],
  always: [
    "callback options?",
    (test, options) =>
      always(
        ONE,
        nativeFunction((state) => callSymbolicFunction(test, state)),
        options,
      ),
  ],
  alwaysEach: ["number callback options?", always],
  refines: ["specification callback", (specification, view) => property("refines", { specification, view })],
  leadsTo: ["callback callback", (from, test) => property("leadsTo", { from, test })],
  where: ["type callback", filteredParameterDomain],
  chosen: ["callback ...ignored", computedParameterDomain],
  ...Object.fromEntries(
    ["step", "atEnd", "sometimes", "eventually", "infinitelyOften", "stable"].map((kind) => [
      kind,
      ["callback ...ignored", (test: Value) => property(kind, { test })] as const,
    ]),
  ),
});

function messageDomain(network: Value, type?: Value): Value {
  const { form } = requireHistoryFreeType(network);
  if (type === undefined || form.kind !== "record")
    return elementParameterDomain(requireHistoryFreeType(network));
  return elementParameterDomain(
    form.fields.get(requireConstantString(type)) ??
      refuseToProve(`the network has no messages of type ${requireConstantString(type)}`),
  );
}

const DECLARING = builtInDeclarations("muchado", {
  system: [
    "types callback",
    (fields, parts) => {
      const made = callSymbolicFunction(
        parts,
        new SymbolicRecord(
          Object.keys(modelBuilderFunctions).map((name) => [name, WORDS.get(name)!]),
        ).frozen(),
      );
      const state = recordType(symbolicRecordEntries(fields));
      return mapUnionCases(
        made,
        (one) => new SymbolicRecord([["state", state], ...symbolicRecordEntries(one)]),
      );
    },
  ],
  received: ["type text?", messageDomain],
  elementOf: ["type", (set) => elementParameterDomain(requireHistoryFreeType(set))],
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
      const drafts = narrowToExpectedCases(
        part,
        "a record of the state",
        (one) => one instanceof SymbolicDraft,
      );
      return mapUnionCases(drafts, (one) => void (one as SymbolicDraft).forget());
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
export function createSymbolicProgram(): {
  readonly program: SymbolicValueLifter;
  readonly branches: SymbolicBranchMethods;
} {
  const known = (real: object): Value => {
    const options = adoOptionsOf(real);
    if (options !== undefined) return new AdoSpecification(program.valueOf(options));
    const { within, isComputed } = ("loopSource" in real ? real : {}) as Partial<Domain<unknown>>;
    if (within !== undefined && !isComputed)
      return elementParameterDomain(requireHistoryFreeType(program.valueOf(within)));
    return byReal.get(real) ?? toSymbolicType(real, (inner) => program.valueOf(inner));
  };
  const program = new SymbolicValueLifter(known);
  const branches = new SymbolicBranchMethods(program);
  const byReal = new Map<unknown, Value>([
    ...[...SYMBOLIC_TYPE_CONSTRUCTORS, ...DECLARING, ...EXPORTS].map(
      ([name, value]) => [REAL[name], value] as const,
    ),
    [withHistoryVariables, nativeFunction(addHistoryVariables)],
    [isSameJsonValue, nativeFunction(equalAsJson)],
    [branch, nativeFunction((rounds, at) => branches.at(rounds, at))],
    [matchesBranch, nativeFunction((rounds, held, replay) => branches.matches(rounds, held, replay))],
  ]);
  return { program, branches };
}
