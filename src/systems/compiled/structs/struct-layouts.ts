/** Finds the layouts of a module's structs: in its debug information, or else from a function that the module exports. */

import type { CField, CType } from "../debug/c-type.ts";
import type { DebugInfo, StructDefinition } from "../debug/debug-info.ts";

/** That function's name. It returns the address of zero-terminated JSON such as `{"node": {"count": "u32 @ 4"}}`. */
const TELLS = "structs";

/** @throws TypeError where the code has no such struct */
export function structDefinitionsOf(debug: DebugInfo | undefined, name: string): readonly StructDefinition[] {
  const definitions = debug?.structs.get(name);
  if (definitions !== undefined) return definitions;
  if (debug === undefined)
    throw new TypeError(
      `the module has no debug information, which says how its structs are laid out: compile it with -g, or have it export a function ${TELLS}, as docs/reference/implementations.md describes it`,
    );
  // The library of Rust brings thousands of structs.
  const taken = [...debug.signatures]
    .filter(([symbol]) => !symbol.startsWith("_"))
    .flatMap(([, signatures]) =>
      signatures.flatMap(({ parameters }) => parameters.map(({ behind }) => behind)),
    );
  if (taken.some(({ names }) => names.includes(name)))
    throw new TypeError(
      `the code declares struct ${name}, but no file defines it: add the file with its fields`,
    );
  const names = taken.flatMap(({ struct }) => struct?.name ?? []);
  const known = [...new Set(names.length > 0 ? names : debug.structs.keys())].join(", ");
  throw new TypeError(`the code uses no struct ${name}; it has ${known || "none"}`);
}

/** The layouts that a module's own function reports; `undefined` if it exports none.  @throws TypeError */
export function exportedStructLayouts(
  exports: { readonly [name: string]: unknown },
  textAt: (place: number) => string,
): DebugInfo | undefined {
  const tell = exports[TELLS];
  if (typeof tell !== "function") return undefined;
  const text = textAt((tell as () => number)());
  let told: { readonly [struct: string]: { readonly [field: string]: string } };
  try {
    told = JSON.parse(text);
  } catch {
    throw new TypeError(`the function ${TELLS} of the code does not tell JSON, but ${text.slice(0, 80)}`);
  }
  const structs = Object.entries(told).map(([name, fields]): [string, StructDefinition[]] => {
    const placed = Object.entries(fields).map(([field, text]) => fieldOf(`${name}.${field}`, field, text));
    const size = Math.max(0, ...placed.map(({ offset, type }) => offset + type.size));
    return [name, [{ struct: { kind: "struct", name, size, fields: placed }, unit: 0 }]];
  });
  return { structs: new Map(structs), signatures: new Map(), variables: [], functions: [], lines: [] };
}

/** Parses the description of a number, `i16 @ 2`, or of an array, `u8[3] @ 4`. */
function fieldOf(path: string, name: string, text: string): CField {
  const [, sign, bits, count, offset] = /^([iu])(8|16|32|64)(?:\[(\d+)\])? @ (\d+)$/.exec(text) ?? [];
  if (offset === undefined)
    throw new TypeError(
      `the code tells that ${path} is ${JSON.stringify(text)}; write it like "u32 @ 4" or "u8[3] @ 4"`,
    );
  const item: CType = { kind: "integer", size: Number(bits) / 8, isSigned: sign === "i" };
  const length = Number(count);
  const type: CType = count === undefined ? item : { kind: "array", size: length * item.size, item, length };
  return { name, offset: Number(offset), type };
}
