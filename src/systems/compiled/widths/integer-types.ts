/** Tells from the names of C's types which of them differ between WebAssembly and the usual 64-bit machines. */

import { type Interval, rangeOfInteger } from "./intervals.ts";
import { type ClangNode, type ClangType, clangChildrenOf } from "./syntax-tree.ts";

export interface IntegerType {
  /** The name that the code uses. */
  readonly name: string;
  /** The range of its values in WebAssembly. */
  readonly room: Interval;
  /**
   * `long` and `size` have 32 bits in WebAssembly and 64 on servers; `size` is `size_t` or similar. `char` may be unsigned
   * there.
   */
  readonly family: "long" | "size" | "char" | "fixed";
}

const BITS = new Map([
  ["_Bool", 1],
  ["bool", 1],
  ["char", 8],
  ["short", 16],
  ["int", 32],
  ["long", 32],
  ["long long", 64],
  ["__int128", 128],
]);
const SIZES = /^(?:__)?(?:s?size_t|signed_size_t|ptrdiff_t|u?intptr_t)$/;

const stripQualifiers = (name: string): string =>
  name.replace(/\b(?:const|volatile|restrict)\b ?/g, "").trim();

export class IntegerTypeResolver {
  readonly #typedefs = new Map<string, string>();
  /** The structs and unions that hold a pointer or a `long`. */
  readonly #varyingRecords = new Set<string>();

  constructor(declarations: readonly ClangNode[]) {
    for (const [i, declaration] of declarations.entries()) {
      const { kind, name, type } = declaration;
      if (kind === "TypedefDecl") this.#typedefs.set(name!, stripQualifiers(type!.qualType));
      if (
        kind !== "RecordDecl" ||
        !clangChildrenOf(declaration).some(({ type }) => this.hasVaryingSize(type))
      )
        continue;
      // A struct without a tag has the name of the typedef that follows it.
      this.#varyingRecords.add(name || (declarations[i + 1]?.name ?? ""));
    }
  }

  /** `undefined` for what is no integer. */
  of(type: ClangType | undefined): IntegerType | undefined {
    if (type === undefined) return undefined;
    const names = this.#namesOf(type.qualType);
    const builtIn = stripQualifiers(type.desugaredQualType ?? names.at(-1)!);
    const bits = BITS.get(builtIn.replace(/^(?:un)?signed /, "").replace(/^enum [^*[]*$/, "int"));
    if (bits === undefined) return undefined;
    const room = rangeOfInteger(bits, bits > 1 && !builtIn.startsWith("unsigned"));
    const name = names[0]!.replace(/^__(?=\w+_t$)/, "");
    if (!/^(?:unsigned )?long$/.test(builtIn))
      return { name, room, family: builtIn === "char" ? "char" : "fixed" };
    return { name, room, family: names.some((one) => SIZES.test(one)) ? "size" : "long" };
  }

  /** Whether `sizeof` gives another number on a 64-bit machine. */
  hasVaryingSize(type: ClangType | undefined): boolean {
    if (type === undefined) return false;
    const item = this.#namesOf((type.desugaredQualType ?? type.qualType).replace(/\[\d*\]/g, "")).at(-1)!;
    return (
      /\*|^(?:unsigned )?long$/.test(item) || this.#varyingRecords.has(item.replace(/^(?:struct|union) /, ""))
    );
  }

  /** A type's name, followed by each name that its typedefs resolve to. */
  #namesOf(written: string): string[] {
    const names = [stripQualifiers(written)];
    for (
      let next = this.#typedefs.get(names[0]!);
      next && !names.includes(next);
      next = this.#typedefs.get(next)
    )
      names.push(next);
    return names;
  }
}

export const hasPlatformDependentWidth = (
  type: IntegerType | undefined,
): type is IntegerType & { family: "long" | "size" } => type?.family === "long" || type?.family === "size";
