/**
 * Generates the code that replaces a part of a packed state whole, as in `s.nodes[at] = { ...voter, term }`. It takes the new
 * value apart, retires the old draft (see `replaced-parts.ts`), and writes the pieces through a new one. A nested part that the
 * new value has in its old place is neither read nor written, so a spread leaves the same footprint as assigned fields.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { sparseWordMasks, statePartBitMask } from "./bits.ts";
import type { GeneratedCodeUnit } from "./code-unit.ts";
import type { PackedAddress, WordMasks } from "./layout.ts";
import { ReplacedPartSnapshot, RetiredDraftPool } from "./replaced-parts.ts";
import type { AnySchemaType, MutablePartType, ValueCopierCode } from "./type.ts";

type AnyPlace = MutablePartType<unknown, unknown>;

/** The sources that concern a part which is replaced. */
interface ReplacedPart {
  readonly draft: string;
  readonly address: string;
  readonly path: string;
  /** A variable that keeps the part's spare drafts. */
  readonly spares: string;
  /** A statement that makes `next` the part's draft. */
  readonly install: string;
}

/** Statements that replace a part by `value`. */
export function replacePartSource(unit: GeneratedCodeUnit, type: AnyPlace, part: ReplacedPart): string {
  const bits = `${unit.bind(bitsAt, "bitsAt")}(${unit.bind(type, "type")}, address, w.length)`;
  const make = `${unit.bind(spareDraftsOf, "spareDraftsOf")}(replaced, ${type.accessor(unit)}, ${part.path}, address)`;
  const keep = `(spares.olds[spares.held - 1] ??= new ${unit.bind(ReplacedPartSnapshot, "OldValue")}(replaced, w, ${bits}, ${defineSnapshotReadTracker(unit)})).keep()`;
  return `const { gone } = replaced, old = ${part.draft}, address = ${part.address};
    const taken = ${readAssignedValueSource(unit, type, "value", "old")};
    const spares = (${part.spares} ??= ${make}), next = spares.exchange(old);
    ${unit.keepsOldValues ? `const oldValue = ${keep};` : ""}
    ${part.install}
    ${type.retargetSource(unit, "old")} ${type.retargetSource(unit, "next", "address")}
    ${writeAssignedValueSource(unit, type, "taken", "next", "address")}`;
}

const spareDraftsOf = (
  replaced: GeneratedCodeUnit["replaced"],
  make: (path: string, address: PackedAddress) => object,
  path: string,
  address: PackedAddress,
): RetiredDraftPool => new RetiredDraftPool(replaced, () => make(path, address));

/** The name of a function `(word, mask)` that records a read of an old value. */
const defineSnapshotReadTracker = (unit: GeneratedCodeUnit): string =>
  unit.define(
    ReplacedPartSnapshot,
    "lookAtOld",
    (name) => `function ${name}(word, mask) { ${unit.touchOld("word", "mask")} }`,
  );

/** An expression for what must be written to make `value` of the part with this `draft`; `undefined` if it is that part. */
export function readAssignedValueSource(
  unit: GeneratedCodeUnit,
  type: AnyPlace,
  value: string,
  draft: string,
): string {
  const take = `${copierOf(unit, type).take}(${value}, ${draft})`;
  // The changes to an open array are not packed yet, and are dropped when it is retired.
  return type.holdsOpenArrays(unit) ? take : `(${value} === ${draft} ? undefined : ${take})`;
}

/** A statement that writes a result of {@link readAssignedValueSource}. */
export const writeAssignedValueSource = (
  unit: GeneratedCodeUnit,
  type: AnyPlace,
  taken: string,
  draft: string,
  address: string,
): string => `if (${taken} !== undefined) ${copierOf(unit, type).put}(${taken}, ${draft}, ${address});`;

function copierOf(unit: GeneratedCodeUnit, type: AnyPlace): { readonly take: string; readonly put: string } {
  const sources = (): ValueCopierCode => type.copier?.(unit) ?? copierViaPlainValue(unit, type);
  const key = unit.bind(type, "type");
  return {
    take: unit.define(
      `take ${key}`,
      "take",
      (name) => `function ${name}(value, draft) { ${sources().take} }`,
    ),
    put: unit.define(
      `put ${key}`,
      "put",
      (name) => `function ${name}(taken, draft, address) { ${sources().put} }`,
    ),
  };
}

/** Copies any part by way of its plain value. */
export function copierViaPlainValue(unit: GeneratedCodeUnit, type: AnyPlace): ValueCopierCode {
  const place = unit.bind(type, "type");
  const isOpen = type.opensIn(unit);
  return {
    take: `return ${place}.from(value, draft.${isOpen ? "path" : "$path"});`,
    put: unit.writes({
      note: (note) =>
        `for (const { word, mask } of ${unit.bind(bitsAt, "bitsAt")}(${place}, address, w.length)) { ${note("word", "mask")} }`,
      write: isOpen
        ? "if (!draft.isGiven) opened.give(draft); draft.assign(taken);"
        : unit.beside(`${place}.store(w, address, taken, "");`),
    }),
  };
}

const knownBits = new WeakMap<object, WordMasks>();

/** The bits that a place occupies, word by word. */
function bitsAt(type: AnySchemaType, address: PackedAddress, words: number): WordMasks {
  return getOrCreate(knownBits, address, () => sparseWordMasks(statePartBitMask({ type, address }, words)));
}
