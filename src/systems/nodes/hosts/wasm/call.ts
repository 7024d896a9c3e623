/** What the host keeps while a handler runs. */

import { Halt } from "../../../compiled/trap.ts";
import { FailPoints } from "../fail-points.ts";
import type { Effect, Input, Json } from "../host.ts";
import { ValueHandles } from "./value-handles.ts";

/** The part of a node's state that is outside its memory. */
export interface WasmHostSideState {
  readonly node: number;
  /** How far the harness has advanced the clock. */
  readonly elapsedMilliseconds: number;
}

/** What the calls of a module share. */
interface Shared {
  readonly memory: () => ArrayBuffer;
  readonly lost: Set<string>;
}

export class WasmCall {
  readonly values: ValueHandles;
  readonly effects: Effect[] = [];
  readonly points: FailPoints;
  readonly fields: { [name: string]: Json } = {};
  readonly log: Json[] = [];
  readonly node: number;
  elapsedMilliseconds: number;
  /** How many random bytes the code has drawn. */
  drawn = 0;
  /** How often the code has called the host. */
  hostCalls = 0;
  /** Absent while the node is observed. */
  readonly input: Input | undefined;
  readonly lost: Set<string>;
  readonly #memory: () => ArrayBuffer;

  constructor({ memory, lost }: Shared, { node, elapsedMilliseconds }: WasmHostSideState, input?: Input) {
    this.values = new ValueHandles({ isObserving: input === undefined });
    this.#memory = memory;
    this.lost = lost;
    this.node = node;
    this.elapsedMilliseconds = elapsedMilliseconds;
    this.input = input;
    this.points = new FailPoints(input);
  }

  /** A view of the code's memory. */
  bytesAt(address: number, size: number): Buffer {
    const memory = this.#memory();
    if ((address >>> 0) + (size >>> 0) > memory.byteLength) throw new Halt("an access outside of memory");
    return Buffer.from(memory, address, size);
  }
}

/** Functions that a module can import, by name. */
export type WasmImportTable = {
  readonly [name: string]: (call: WasmCall, ...values: number[]) => number | void;
};
