/** Finds the struct that a model names. Several files can each have a struct of that name, so the functions that take it decide. */

import { type CStruct, leafFieldsOf, typeLayoutKey } from "../debug/c-type.ts";
import type { CSignature, DebugInfo } from "../debug/debug-info.ts";
import { structDefinitionsOf } from "./struct-layouts.ts";

/** A struct as the model knows it. */
export interface ModelStructDescription {
  readonly name: string;
  readonly fields: readonly string[];
  /** The functions that exchange it with the model, and which parameter it is; -1 is the last. */
  readonly uses: readonly { readonly by: string; readonly position: number }[];
}

export interface ResolvedStruct {
  readonly struct: CStruct;
  readonly warnings: readonly string[];
}

/** A function, and the struct that it takes. */
interface Taken {
  readonly by: string;
  readonly struct: CStruct;
}

/** @throws TypeError where the code has no such struct, or its functions disagree about it */
export function resolveStructDefinition(
  debug: DebugInfo | undefined,
  wanted: ModelStructDescription,
): ResolvedStruct {
  const definitions = structDefinitionsOf(debug, wanted.name);
  const [named, others]: [Taken[], Taken[]] = [[], []];
  for (const { by, position } of wanted.uses) {
    for (const signature of functionSignaturesOf(debug!, by)) {
      const parameter = signature.parameters.at(position);
      if (parameter === undefined) continue;
      if (parameter.type.kind === "struct") requirePassedByPlace(by, parameter.type);
      const { names, struct } = parameter.behind;
      if (struct) (names.includes(wanted.name) ? named : others).push({ by, struct });
      else {
        // The function takes `void *` or the like, and can cast that only to a struct of its own file.
        const own = distinct(definitions.filter(({ unit }) => unit === signature.unit));
        if (own.length === 1) named.push({ by, struct: own[0]! });
      }
    }
  }
  const struct = agreedStruct(named, wanted.name) ?? onlyStruct(distinct(definitions), wanted);
  return { struct, warnings: others.flatMap((other) => mismatchOf(other, struct)) };
}

/** The signatures of a function's definitions, weak ones included. If it has none, those of its declarations. */
export function functionSignaturesOf({ signatures }: DebugInfo, name: string): readonly CSignature[] {
  const all = signatures.get(name) ?? [];
  const defined = all.filter(({ isDefinition }) => isDefinition);
  return defined.length > 0 ? defined : all;
}

function distinct(definitions: readonly { struct: CStruct }[]): CStruct[] {
  return [...new Map(definitions.map(({ struct }) => [typeLayoutKey(struct), struct])).values()];
}

const describeStruct = ({ name, place }: CStruct): string => `struct ${name}${place ? ` of ${place}` : ""}`;

function agreedStruct([first, ...rest]: readonly Taken[], name: string): CStruct | undefined {
  const other = first && rest.find(({ struct }) => typeLayoutKey(struct) !== typeLayoutKey(first.struct));
  if (!first || !other) return first?.struct;
  throw new TypeError(
    `${first.by} takes the ${describeStruct(first.struct)}, and ${other.by} takes the ${describeStruct(other.struct)}, which has another layout: define ${name} once, in a header that both include`,
  );
}

/** Chooses among the structs by the model's fields, if no function's signature decides. */
function onlyStruct(structs: readonly CStruct[], { name, fields }: ModelStructDescription): CStruct {
  if (structs.length === 1) return structs[0]!;
  const fitting = structs.filter((one) =>
    fields.every((field) => one.fields.some(({ name }) => name === field)),
  );
  if (fitting.length === 1) return fitting[0]!;
  throw new TypeError(
    `the code has the ${structs.map(describeStruct).join(" and the ")}, and no function tells which one the model means: rename one, or declare the parameter as a pointer to the defined struct ${name}`,
  );
}

/** The calling convention passes a struct by address, unless it holds a single number. This refuses that case. */
function requirePassedByPlace(by: string, struct: CStruct): void {
  const [only, second] = leafFieldsOf(struct);
  if (only?.type.size === struct.size && second === undefined)
    throw new TypeError(
      `${by} takes the ${describeStruct(struct)} by value: have it take a pointer to the struct`,
    );
}

/** A warning for a function that takes another struct than it gets.  @throws TypeError where it would misread a field */
function mismatchOf({ by, struct: taken }: Taken, given: CStruct): string[] {
  if (beginsWith(given, taken) || beginsWith(taken, given)) return [];
  const fact = `${by} takes the ${describeStruct(taken)}, and the model uses the ${describeStruct(given)} for it`;
  const moved = taken.fields.find(({ name, offset, type }) =>
    given.fields.some(
      (field) =>
        field.name === name && (field.offset !== offset || typeLayoutKey(field.type) !== typeLayoutKey(type)),
    ),
  );
  if (moved === undefined) return [fact];
  throw new TypeError(`${fact}, which lays out ${moved.name} differently: name ${taken.name} in the model`);
}

function beginsWith(whole: CStruct, part: CStruct): boolean {
  const first = whole.fields.find(({ offset }) => offset === 0)?.type;
  return (
    typeLayoutKey(whole) === typeLayoutKey(part) || (first?.kind === "struct" && beginsWith(first, part))
  );
}
