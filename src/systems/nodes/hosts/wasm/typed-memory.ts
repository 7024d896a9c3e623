/** Reads a module's memory by the types of its source: from the static variables, along all typed pointers. */

import { createHash } from "node:crypto";
import { getOrCreate } from "../../../../base/get-or-create.ts";
import { type CType, isCIntegerOrEnum } from "../../../compiled/debug/c-type.ts";
import type { DebugInfo, DebugVariable } from "../../../compiled/debug/debug-info.ts";
import { OmittedStateParts, resolveDeclaredStruct } from "./omissions.ts";

interface Part {
  readonly path: string;
  readonly address: number;
  readonly type: CType;
  readonly isOmitted: boolean;
}

/** That of a block of `muchado-allocator.c`: the next block, and the size. */
const HEADER_BYTES = 8;
const MAX_SHOWN_BYTES = 256;

export class TypedWasmMemoryView {
  readonly #debug: DebugInfo | undefined;
  readonly #omissions: OmittedStateParts;
  readonly #roots: readonly Part[];
  /** The allocator's variable that leads to the first block. */
  readonly #heap: DebugVariable | undefined;

  /** @throws HostError if an omission matches nothing */
  constructor(debug: DebugInfo | undefined, omit: readonly string[]) {
    this.#debug = debug;
    this.#omissions = new OmittedStateParts(debug, omit);
    const variables = (debug?.variables ?? []).filter(({ name }) => name !== "");
    // The linker gives a removed variable an address of 2^31 or more.
    this.#heap = variables.find((one) => isHeadOfHeap(one) && one.address < 2 ** 31);
    this.#roots = variables.filter((one) => one !== this.#heap).flatMap((one) => this.#partsOfVariable(one));
  }

  /** 1 if the allocator is not Muchado's. */
  sizeOfBlock(memory: ArrayBuffer, block: number): number {
    return this.#blocksIn(new DataView(memory)).get(block) || 1;
  }

  /**
   * Zeroes what is omitted. Bytes that another path leads to stay.
   * @param stale the addresses of words that pointed into freed blocks, and say nothing about what is there now
   * @returns those of them that would have been followed
   */
  clearOmitted(memory: ArrayBuffer, stale: readonly number[]): number[] {
    const leaves = this.#leavesIn(new DataView(memory), stale, (struct) => this.#omissions.isArray(struct));
    const bytes = Buffer.from(memory);
    const before = Buffer.from(memory.slice(0));
    for (const { address, type, isOmitted } of leaves)
      if (isOmitted) bytes.fill(0, address, address + type.size);
    for (const { address, type, isOmitted } of leaves)
      if (!isOmitted) before.copy(bytes, address, address, address + type.size);
    return leaves.filter((leaf) => isStale(leaf, stale)).map(({ address }) => address);
  }

  /** Lines of `path = value`. @param changes as in a snapshot; those that no path leads to are named by their address */
  describe(
    memory: ArrayBuffer,
    changes: Int32Array,
    stale: readonly number[],
    { showsOmitted = false },
  ): string[] {
    const view = new DataView(memory);
    const isNamed = new Uint8Array(memory.byteLength / 4);
    const lines: string[] = [];
    for (const leaf of this.#leavesIn(view, stale, () => true)) {
      const { path, address, type, isOmitted } = leaf;
      if (isStale(leaf, stale)) lines.push(`${path} (freed) = true`);
      isNamed.fill(1, address >>> 2, (address + type.size + 3) >>> 2);
      if (showsOmitted || !isOmitted)
        lines.push(`${path} = ${textOf(Buffer.from(memory, address, type.size), type)}`);
    }
    for (let i = 0; i < changes.length; i += 2)
      if (!isNamed[changes[i]!]) lines.push(`(memory)[${4 * changes[i]!}] = ${changes[i + 1]}`);
    return lines;
  }

  /** A variable, or the fields in one of the pieces that the compiler has split it into. */
  #partsOfVariable({ name, address, offset, size, type }: DebugVariable): Part[] {
    const whole = {
      path: name,
      address: address - offset,
      type: type(),
      isOmitted: this.#omissions.has(name),
    };
    const inPiece = (part: Part): Part[] => {
      if (part.address + part.type.size <= address || part.address >= address + size) return [];
      const isInside = part.address >= address && part.address + part.type.size <= address + size;
      return isInside ? [part] : (this.#partsOf(part) ?? []).flatMap(inPiece);
    };
    return (this.#partsOf(whole, name) ?? [whole]).flatMap(inPiece);
  }

  /** The fields or items; `undefined` for a leaf, which an array of numbers is, and an enum of Rust: a struct with no fields. */
  #partsOf({ path, address, type, isOmitted }: Part, variable?: string): Part[] | undefined {
    if (type.kind === "array" && !isCIntegerOrEnum(type.item))
      return Array.from({ length: type.length }, (_, i) => ({
        path: `${path}[${i}]`,
        address: address + i * type.item.size,
        type: type.item,
        isOmitted,
      }));
    if (type.kind !== "struct" || (type.fields.length === 0 && type.size > 0)) return undefined;
    const omits = (field: string): boolean =>
      this.#omissions.hasField(type.name, field) ||
      (variable !== undefined && this.#omissions.has(variable, field));
    return type.fields.map(({ name, offset, type: inner }) => ({
      path: `${path}.${name}`,
      address: address + offset,
      type: inner,
      isOmitted: isOmitted || omits(name),
    }));
  }

  /** @param isArray whether a block that has room for several of a struct holds as many. It may hold one, and other data */
  #leavesIn(memory: DataView, stale: readonly number[], isArray: (struct: string) => boolean): Part[] {
    const sizes = this.#blocksIn(memory);
    const ends = new Set([...sizes].map(([block, size]) => block + size));
    const visited = new Map<number, Set<string>>();
    const parts = [...this.#roots];
    const leaves = [] as Part[];
    for (const part of parts) {
      const { path, address, type, isOmitted } = part;
      if (address + type.size > memory.byteLength) continue;
      if (!isFirstVisit(part, visited)) continue;
      const inner = isEmptySlice(memory, part) ? undefined : this.#partsOf(part);
      for (const one of inner ?? []) parts.push(one);
      if (inner === undefined) leaves.push(part);
      if (isOmitted || !isPointer(type) || isStale(part, stale)) continue;

      const to = memory.getUint32(address, true);
      const item = resolveDeclaredStruct(this.#debug!, type.target());
      const room = sizes.get(to) ?? (ends.has(to) ? 0 : item.size);
      if (to === 0 || item.size === 0 || room < item.size) continue;
      const target = typeOfBlock(item, isPointer(item) ? bytesOfTable(memory, to, room) : room, isArray);
      const isLoneValue = target === item && item.kind !== "struct";
      parts.push({ path: isLoneValue ? `${path}[0]` : path, address: to, type: target, isOmitted });
    }
    return leaves;
  }

  /** The sizes of the blocks that are in use, by their addresses. */
  #blocksIn(memory: DataView): Map<number, number> {
    const sizes = new Map<number, number>();
    const nextAfter = (link: number): number => memory.getUint32(link, true);
    // The list ascends, unless the node has overwritten a header.
    for (let link = this.#heap?.address ?? 0; link > 0; link = nextAfter(link)) {
      const block = nextAfter(link);
      if (block <= link || block + HEADER_BYTES > memory.byteLength) break;
      sizes.set(block + HEADER_BYTES, memory.getUint32(block + 4, true));
    }
    return sizes;
  }
}

const isPointer = (type: CType): type is CType & { readonly target: () => CType } =>
  type.kind === "other" && type.target !== undefined;

const elementOf = (type: CType): CType => (type.kind === "array" ? elementOf(type.item) : type);

const isStale = ({ address, type, isOmitted }: Part, stale: readonly number[]): boolean =>
  !isOmitted && isPointer(type) && stale.includes(address);

/** The pointer of such a slice of Rust leads to no item, and perhaps to the next block. */
function isEmptySlice(memory: DataView, { address, type }: Part): boolean {
  if (type.kind !== "struct" || type.fields.length !== 2) return false;
  const [items, length] = type.fields;
  const isSlice = items!.name === "data_ptr" && length!.name === "length";
  return isSlice && memory.getUint32(address + length!.offset, true) === 0;
}

/** A block may hold a table of pointers, and behind it what they point to. */
function bytesOfTable(memory: DataView, table: number, room: number): number {
  let end = Math.min(table + room, memory.byteLength);
  for (let at = table; at + 4 <= end; at += 4) {
    const to = memory.getUint32(at, true);
    if (to > at && to < end) end = to;
  }
  return end - table;
}

function isHeadOfHeap({ name, type }: DebugVariable): boolean {
  const pointer = name === "first" ? type() : undefined;
  const block = pointer?.kind === "other" ? pointer.target?.() : undefined;
  return block?.kind === "struct" && /\bmuchado-allocator\.c/.test(block.place ?? "");
}

function textOf(bytes: Buffer, type: CType): string {
  if (!isPointer(type) && !isCIntegerOrEnum(type)) {
    const hex = bytes.toString("hex").replace(/(00)+$/, "") || "00";
    return hex.length > 2 * MAX_SHOWN_BYTES
      ? createHash("sha256").update(bytes).digest("base64")
      : `0x${hex}`;
  }
  const all = bytes.reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
  if (!isCIntegerOrEnum(type)) return all === 0n ? "NULL" : `0x${all.toString(16)}`;
  const { shift, width } = type.bits ?? { shift: 0, width: 8 * type.size };
  const value = (type.isSigned ? BigInt.asIntN : BigInt.asUintN)(width, all >> BigInt(shift));
  const named = type.kind === "enum" ? type.names.find((one) => BigInt(one.value) === value) : undefined;
  return named?.name ?? String(value);
}

/** Notes a struct in `visited`, by its address. One without a name cannot point to itself, and neither can another type. */
function isFirstVisit({ address, type }: Part, visited: Map<number, Set<string>>): boolean {
  if (type.kind !== "struct" || type.name === "") return true;
  const names = getOrCreate(visited, address, () => new Set());
  const isFirst = !names.has(type.name);
  names.add(type.name);
  return isFirst;
}

/** What a pointer to an `item` leads to, if so many bytes are there: that item, or an array of them. */
function typeOfBlock(item: CType, bytes: number, isArray: (struct: string) => boolean): CType {
  const element = elementOf(item);
  const length = element.kind !== "struct" || isArray(element.name) ? Math.floor(bytes / item.size) : 1;
  return length > 1 ? { kind: "array", item, length, size: length * item.size } : item;
}
