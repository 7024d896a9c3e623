/** The states that a host has seen and the inputs between them, so that a call needs no replay. */

import type { Input } from "../host.ts";
import type { WasmState } from "./wasm-node.ts";

/** A state, or the place before the input `start`. */
export interface CachedWasmState {
  readonly state: WasmState | undefined;
  /** By the input in JSON. */
  readonly next: Map<string, CachedWasmState>;
}

/** What an entry of a map is taken to cost besides its contents. */
const ENTRY_BYTES = 200;

export class WasmStateCache {
  #root: CachedWasmState = { state: undefined, next: new Map() };
  readonly #byDigest = new Map<string, CachedWasmState>();
  readonly #keys = new WeakMap<Input, string>();
  readonly #maxBytes: number;
  #bytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /** Where every history begins. If the limit has been passed, all states are forgotten first. */
  begin(): CachedWasmState {
    if (this.#bytes > this.#maxBytes) {
      this.#root = { state: undefined, next: new Map() };
      this.#byDigest.clear();
      this.#bytes = 0;
    }
    return this.#root;
  }

  after(place: CachedWasmState, input: Input): CachedWasmState | undefined {
    return place.next.get(this.#keyOf(input));
  }

  /** Notes that `input` leads from `place` to `state`, and returns the place of that. */
  add(place: CachedWasmState, input: Input, state: WasmState): CachedWasmState {
    let reached = this.#byDigest.get(state.digest);
    if (reached === undefined) {
      reached = { state, next: new Map() };
      this.#byDigest.set(state.digest, reached);
      this.#bytes += 4 * ENTRY_BYTES + state.snapshot.changes.byteLength;
    }
    const key = this.#keyOf(input);
    if (!place.next.has(key)) this.#bytes += ENTRY_BYTES + key.length;
    place.next.set(key, reached);
    return reached;
  }

  #keyOf(input: Input): string {
    const key = this.#keys.get(input) ?? JSON.stringify(input);
    this.#keys.set(input, key);
    return key;
  }
}
