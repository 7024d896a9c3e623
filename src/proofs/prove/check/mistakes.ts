/**
 * Mistakes that are no errors in JavaScript, but that a search reports. The audit of samples can miss them. So the translation notes
 * all code that may make one, and that code is refused or named in the verdict.
 */

import {
  type AssumptionId,
  assumptionText,
  assumptionTextsAbout,
} from "../../../base/explanations/assumptions.ts";
import { type Instance, stateAndParameterTypes } from "../../../modelling/model/instance.ts";
import type { AnySchemaType } from "../../../modelling/schema/drafts/type.ts";
import { isNameProbedByLibraries } from "../../../modelling/schema/drafts/unknown-names.ts";
import { typesIn } from "../../../modelling/schema/parts.ts";
import { RecordValueType } from "../../../modelling/schema/types/record-values.ts";
import {
  type AbsentFieldRead,
  type HazardsAndWatchpoints,
  type SuspectedModelMistakeKind,
  Unprovable,
} from "../values/execution.ts";
import type { ModelTranslation } from "./translation.ts";

/** What a proof assumes of such code, with the actions and claims that have it. */
export function assumptionsAboutCode(
  { obligations, steps, system }: ModelTranslation,
  instance: Instance,
): string[] {
  const all = [
    ...[...steps.values()]
      .flat()
      .map(({ claim, action = "init", formula }) => ({ name: claim || action, formula })),
    ...obligations.before.map(([{ name }, formula]) => ({ name, formula })),
  ];
  const about = (isMeant: (code: HazardsAndWatchpoints) => boolean, id: AssumptionId): string[] => {
    const names = new Set(all.filter(({ formula }) => isMeant(formula)).map(({ name }) => name));
    return assumptionTextsAbout(id, [...names]);
  };
  const has = (doubt: SuspectedModelMistakeKind) => (code: HazardsAndWatchpoints) => code.doubts.has(doubt);
  const mayBeMisspelt = spellingTest(instance);
  return [
    ...(system.namedTypes.some((type) => Object.hasOwn(type, "print"))
      ? about(has("print"), "pure-print")
      : []),
    ...assumptionTextsAbout("pure-hooks", system.hooks),
    ...(system.hasBareObject ? [assumptionText("bare-objects")] : []),
    ...about(has("identity"), "compared-identity"),
    ...about(({ doubts }) => doubts.has("same row") && doubts.has("replacement"), "replaced-records"),
    ...about(({ doubts }) => doubts.has("chosen function") && doubts.has("replacement"), "chosen-functions"),
    ...about(has("unset"), "skipped-declarations"),
    ...about(has("lost change"), "lost-changes"),
    ...about(has("next state"), "returned-state"),
    ...about(has("declaration"), "late-declarations"),
    ...about(
      // What `chosen` offers may be of any type.
      ({ absences, doubts }) => absences.some((one) => doubts.has("chosen object") || mayBeMisspelt(one)),
      "missing-fields",
    ),
  ];
}

/** @throws Unprovable if some code surely misspells a field */
export function requireKnownFields(instance: Instance, code: readonly HazardsAndWatchpoints[]): void {
  const all = code.flatMap(({ absences }) => absences).filter(spellingTest(instance));
  for (const { name, isStored, fields, place } of all)
    if (name !== undefined && (isStored || keyOf(fields) === HEAD_OF_CHANNEL))
      throw new Unprovable(place, `${name} is not a field of this value; it has ${fields.join(", ")}`);
}

const keyOf = (fields: readonly string[]): string => fields.toSorted().join();
const HEAD_OF_CHANNEL = keyOf(["from", "to", "message"]);

/** An object may come from the state if it has the fields of one of its types, as `s.lease ?? { age: 0 }` does. */
function spellingTest(instance: Instance): (absence: AbsentFieldRead) => boolean {
  const { fields: parts, keys } = instance.root;
  const [root, ...ofParameters] = stateAndParameterTypes(instance);
  const withoutHistory = parts.flatMap(([name, type]) => (keys.includes(name) ? type : []));
  const all = recordsIn([root!, ...ofParameters]);
  const own = recordsIn([...withoutHistory, ...ofParameters]);
  return ({ name = "", isStored, fields }) => {
    const form = keyOf(fields);
    // Code that receives several types of message may ask for a field that only another one has. The model's code knows no history.
    const { ofMessages } = own.forms.has(form) ? own : all;
    return (
      (isStored || form === HEAD_OF_CHANNEL || all.forms.has(form)) &&
      !isNameProbedByLibraries(name) &&
      !(fields.includes("type") && ofMessages.has(name))
    );
  };
}

/** The keys of the records in some types, and the fields of those that are messages. */
function recordsIn(types: readonly AnySchemaType[]): { forms: Set<string>; ofMessages: Set<string> } {
  const records = types.flatMap(typesIn).filter((type) => type instanceof RecordValueType);
  return {
    forms: new Set(records.map((type) => keyOf(fieldsOf(type)))),
    ofMessages: new Set(records.filter(({ tag }) => tag !== undefined).flatMap(fieldsOf)),
  };
}

const fieldsOf = ({ tag, fields }: RecordValueType<object>): string[] => [
  ...(tag === undefined ? [] : ["type"]),
  ...fields.map(([name]) => name),
];
