/**
 * The heap of compiled code, which starts empty in each call. A WebAssembly memory cannot shrink, so the code does not really
 * grow it. It gets pages from the *room*, a reserve that the host keeps after the initial memory and reuses for the next call.
 */

import { ImpureCode } from "../trap.ts";
import { type AllocatorRole, INSTRUMENTATION_EVENT } from "../wasm/instrument.ts";

export const WASM_PAGE_BYTES = 65536;
/** One call may grow the memory by 256 MiB. */
const MAX_PAGES = 4096;

/** Thrown through the code when it needs more pages than the room has. The host enlarges the room and repeats the call. */
export class MemoryGrowthRequest {
  readonly pages: number;

  constructor(pages: number) {
    this.pages = pages;
  }
}

/** The functions of dlmalloc, the allocator of both wasi-libc and Rust. Rust's names can be mangled in two ways, or not at all. */
const ROLES: readonly (readonly [AllocatorRole, RegExp])[] = [
  ["allocates", /^dlmalloc$|Dlmalloc.*(?:\D6|::)malloc(?![a-z_])/],
  ["frees", /^dlfree$|Dlmalloc.*(?:\D4|::)free(?![a-z_])/],
  ["helps", /dlmalloc|__rdl_(?:de|re)?alloc(?:_zeroed)?$/],
  ["helps", /^(?:dl)?(?:calloc|realloc|posix_memalign|aligned_alloc)$/],
  ["helps", /^(?:sbrk|prepend_alloc|dispose_chunk|internal_memalign|try_realloc_chunk)$/],
];

/** The functions of the allocator by index; none where the module has no allocator that is known. */
export function findAllocatorFunctions(names: ReadonlyMap<number, string>): Map<number, AllocatorRole> {
  const roles = new Map<number, AllocatorRole>();
  for (const [index, name] of names) {
    const role = ROLES.find(([, pattern]) => pattern.test(name))?.[0];
    if (role) roles.set(index, role);
  }
  return [...roles.values()].includes("allocates") ? roles : new Map();
}

export class WasmHeapTracker {
  /** The blocks that this run allocated, minus those that it freed. */
  blockCount = 0;
  /** Whether this run grew the memory without the allocator. */
  hasGrownDirectly = false;
  /** Whether this run has called the allocator. */
  isUsed = false;
  /** Whether blocks remain from the module's initialization. They act as variables, so the heap must then stay unchanged. */
  isOccupied = false;
  /** The lowest block that was ever allocated. All memory above it is heap. */
  start = Number.POSITIVE_INFINITY;
  /** The addresses below {@link start} that the allocator has written: its own variables. */
  readonly bookkeeping = new Set<number>();
  readonly #memory: WebAssembly.Memory;
  /** The pages that the memory has before a call; `undefined` while the module initializes itself. */
  #firstPages: number | undefined;
  #roomPages = 0;
  #addedPages = 0;
  #isAllocating = false;
  #filling = 0;

  constructor(memory: WebAssembly.Memory) {
    this.#memory = memory;
  }

  /** Ends the initialization of the module. */
  seal(): void {
    this.#firstPages = this.#memory.buffer.byteLength / WASM_PAGE_BYTES;
    this.isOccupied = this.blockCount !== 0;
  }

  /** Starts a run, in which new blocks hold `filling`. */
  begin(filling: number): void {
    this.blockCount = this.#addedPages = 0;
    this.hasGrownDirectly = this.isUsed = this.#isAllocating = false;
    this.#filling = filling;
  }

  /** Enlarges the room, and returns how many pages the host must add to the memory. */
  widen({ pages }: MemoryGrowthRequest): number {
    const more = Math.min(MAX_PAGES, Math.max(pages, 2 * this.#roomPages)) - this.#roomPages;
    this.#roomPages += more;
    return more;
  }

  /** The hook of the instrumented code.  @throws MemoryGrowthRequest, ImpureCode */
  notice(event: number, first: number, second: number): number {
    switch (event) {
      case INSTRUMENTATION_EVENT.size:
        return (this.#firstPages ?? this.#memory.buffer.byteLength / WASM_PAGE_BYTES) + this.#addedPages;
      case INSTRUMENTATION_EVENT.grow:
        return this.#grow(first >>> 0);
      case INSTRUMENTATION_EVENT.allocating:
        this.isUsed = this.#isAllocating = true;
        break;
      case INSTRUMENTATION_EVENT.allocated:
        this.#isAllocating = false;
        if (first !== 0) this.#noteBlock(first);
        break;
      case INSTRUMENTATION_EVENT.freeing:
        if (first !== 0) this.blockCount--;
        break;
      default:
        for (let i = 0; i < event - INSTRUMENTATION_EVENT.storing && first + second < this.start; i++)
          this.bookkeeping.add(first + second + i);
    }
    return first;
  }

  #noteBlock(address: number): void {
    this.blockCount++;
    this.start = Math.min(this.start, address);
    // The word before a block holds three flags and the size of its chunk, which counts that word.
    const size = (new DataView(this.#memory.buffer).getUint32(address - 4, true) & ~7) - 4;
    new Uint8Array(this.#memory.buffer, address, size).fill(this.#filling);
  }

  #grow(pages: number): number {
    if (this.#firstPages === undefined) return this.#memory.grow(pages);
    const before = this.#firstPages + this.#addedPages;
    const added = this.#addedPages + pages;
    if (added > MAX_PAGES)
      throw new ImpureCode(
        `the code asks for more than ${(MAX_PAGES * WASM_PAGE_BYTES) / 2 ** 20} MiB in one call: have it allocate less`,
      );
    if (added > this.#roomPages) throw new MemoryGrowthRequest(added);
    new Uint8Array(this.#memory.buffer, before * WASM_PAGE_BYTES, pages * WASM_PAGE_BYTES).fill(0);
    this.#addedPages = added;
    this.hasGrownDirectly ||= pages > 0 && !this.#isAllocating;
    return before;
  }
}
