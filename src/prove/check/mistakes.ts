/**
 * Mistakes that are no errors in JavaScript, but that a search reports. The audit of samples can miss them. So the translation notes
 * all code that may make one, and that code is refused or named in the verdict.
 */

import type { Instance } from "../../model/instance.ts";
import { isAskedByLibraries } from "../../schema/drafts/unknown-names.ts";
import { typesIn } from "../../schema/parts.ts";
import { distinct } from "../../schema/plain/same.ts";
import { RecordValueType } from "../../schema/types/record-values.ts";
import { type Doubt, type Remains, Unprovable } from "../values/execution.ts";
import type { Translation } from "./translation.ts";

const ASSUMED: readonly (readonly [Doubt, string])[] = [
  ["identity", "these do not expect === or includes to compare the contents of a part of the state"],
  ["lost change", "these change no object after the state has taken its last copy of it"],
  ["next state", "these return no next state, and assign none to a variable"],
  ["computed field", "these read no field by a computed name that the record lacks"],
];

/** What a proof assumes of such code, with the actions and claims that have it. */
export function assumedOf({ obligations, steps }: Translation): string[] {
  const code = [
    ...[...steps.values()]
      .flat()
      .map(({ claim, action = "init", formula }) => ({ name: claim || action, formula })),
    ...obligations.before.map(([{ name }, formula]) => ({ name, formula })),
  ];
  return ASSUMED.flatMap(([doubt, text]) => {
    const names = code.filter(({ formula }) => formula.doubts.has(doubt)).map(({ name }) => name);
    return names.length === 0 ? [] : [`${text}: ${distinct(names).join(", ")}`];
  });
}

/** Code that receives several types of message may ask for a field that only another one has.  @throws Unprovable for any other */
export function requireKnownFields({ root }: Instance, code: readonly Pick<Remains, "absences">[]): void {
  const ofMessages = typesIn(root).flatMap((type) =>
    type instanceof RecordValueType && type.tag !== undefined ? type.fields.map(([name]) => name) : [],
  );
  for (const { name, fields, place } of code.flatMap(({ absences }) => absences)) {
    const isOptional = isAskedByLibraries(name) || (fields.includes("type") && ofMessages.includes(name));
    if (!isOptional)
      throw new Unprovable(place, `${name} is not a field of this value; it has ${fields.join(", ")}`);
  }
}
