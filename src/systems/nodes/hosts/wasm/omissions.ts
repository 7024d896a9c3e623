/** The fields, structs and static variables that a harness leaves out of a node's state, by their names in the source. */

import { type CType, typeLayoutKey } from "../../../compiled/debug/c-type.ts";
import type { DebugInfo } from "../../../compiled/debug/debug-info.ts";
import { HostError } from "../host.ts";

export class OmittedStateParts {
  /** `server`, `server.ticks`, `struct server.ticks`, with the tags of structs in place of their typedefs. */
  readonly #names = new Set<string>();
  readonly #arrays = new Set<string>();

  /** @throws HostError if a name matches nothing that the static variables lead to, or two fields of one struct */
  constructor(debug: DebugInfo | undefined, given: readonly string[]) {
    if (given.length === 0) return;
    if (debug === undefined)
      throw new HostError("omit needs the module's debug information: build it with -g, as DWARF 4");
    const { reachable, ambiguous } = namesIn(debug);
    for (const omission of given) {
      const [, isStruct, owner, isArray, field] = /^(struct )?(\w*)(\[\])?(.*)$/s.exec(omission)!;
      const tags = [owner!, ...(debug.structs.get(owner!) ?? []).map(({ struct }) => struct.name)];
      const owners = [...(isStruct ? [] : [owner!]), ...tags.map(ofStruct)];
      const names = owners.map((name) => name + field).filter((name) => owner && reachable.has(name));
      if (names.length === 0)
        throw new HostError(`the omission "${omission}" ${whyUnmatched(debug, owner!, field!)}`);
      if (names.some((name) => ambiguous.has(name)))
        throw new HostError(
          `the omission "${omission}" also matches a field of a base class: rename one of them`,
        );
      for (const name of names) this.#names.add(name);
      if (isArray) for (const name of tags) this.#arrays.add(name);
    }
  }

  /** Whether a static variable or a `struct tag` is left out, or else that field of it. */
  has(owner: string, field?: string): boolean {
    return this.#names.has(owner) || (field !== undefined && this.#names.has(`${owner}.${field}`));
  }

  /** Whether a field is left out wherever its struct is. */
  hasField(tag: string, field: string): boolean {
    return tag !== "" && this.has(ofStruct(tag), field);
  }

  /** Whether the harness says that a block with this struct is an array of it. */
  isArray(struct: string): boolean {
    return this.#arrays.has(struct);
  }
}

/** In C, a variable may have the name of an unrelated struct. */
const ofStruct = (tag: string): string => `struct ${tag}`;

function whyUnmatched(debug: DebugInfo, owner: string, field: string): string {
  const fields = (debug.structs.get(owner) ?? []).flatMap(({ struct }) =>
    struct.fields.map(({ name }) => name),
  );
  if (fields.length === 0)
    return 'matches nothing: write "struct.field", "struct" or the name of a static variable. Declare one `volatile` if the compiler may have removed it';
  if (field !== "" && !fields.includes(field.slice(1)))
    return `matches no field: ${owner} has ${[...new Set(fields)].join(", ")}`;
  return `cannot be reached: keep a pointer of that type in a variable, as \`static struct ${owner} *volatile\``;
}

/** The static variables, the structs that they can lead to, and the fields of both. A class may repeat a field of its base. */
function namesIn(debug: DebugInfo): { readonly reachable: Set<string>; readonly ambiguous: Set<string> } {
  const [reachable, ambiguous] = [new Set<string>(), new Set<string>()];
  const add = (name: string, type: CType): void => {
    const fields = type.kind === "struct" ? type.fields.map((field) => `${name}.${field.name}`) : [];
    for (const one of [name, ...fields]) reachable.add(one);
    for (const [i, one] of fields.entries()) if (fields.indexOf(one) < i) ambiguous.add(one);
  };
  for (const { name, type } of debug.variables) add(name, type());
  const types = new Set(debug.variables.map(({ type }) => type()));
  for (const type of types) {
    if (type.kind === "array") types.add(type.item);
    else if (type.kind === "other" && type.target) types.add(resolveDeclaredStruct(debug, type.target()));
    else if (type.kind === "struct") {
      add(ofStruct(type.name), type);
      for (const field of type.fields) types.add(field.type);
    }
  }
  return { reachable, ambiguous };
}

const definitions = new WeakMap<CType, CType>();

/** The definition of a struct that a file only declares, if all files that have one agree. Any other type is itself. */
export function resolveDeclaredStruct(debug: DebugInfo, type: CType): CType {
  if (type.kind !== "other" || type.declared === undefined) return type;
  if (!definitions.has(type)) {
    const structs = (debug.structs.get(type.declared) ?? []).map(({ struct }) => struct);
    definitions.set(type, new Set(structs.map(typeLayoutKey)).size === 1 ? structs[0]! : type);
  }
  return definitions.get(type)!;
}
