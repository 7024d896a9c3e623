/** The part of WASI preview 1 that a node may use. Output goes nowhere, and no result depends on the machine. */

import { Halt } from "../../../compiled/trap.ts";
import { CLOCK_START_MILLISECONDS } from "../epoch.ts";
import type { WasmCall, WasmImportTable } from "./call.ts";

const SUCCESS = 0;
const BAD_FILE = 8;
const STDERR = 2;

function noStrings(call: WasmCall, count: number, size: number): number {
  for (const address of [count, size]) call.bytesAt(address, 4).fill(0);
  return SUCCESS;
}

const SYSTEM: WasmImportTable = {
  fd_write(call, file, parts, count, written) {
    if (file < 0 || file > STDERR) return BAD_FILE;
    let size = 0;
    for (let i = 0; i < count; i++) size += call.bytesAt(parts + 8 * i, 8).readUInt32LE(4);
    call.bytesAt(written, 4).writeUInt32LE(size >>> 0);
    return SUCCESS;
  },
  clock_time_get(call, _clock, _precision, time) {
    const nanoseconds =
      BigInt(CLOCK_START_MILLISECONDS) * 1_000_000n + BigInt(Math.round(call.elapsedMilliseconds * 1e6));
    call.bytesAt(time, 8).writeBigUInt64LE(BigInt.asUintN(64, nanoseconds));
    return SUCCESS;
  },
  clock_res_get(call, _clock, resolution) {
    call.bytesAt(resolution, 8).writeBigUInt64LE(1n);
    return SUCCESS;
  },
  random_get(call, address, size) {
    const bytes = call.bytesAt(address, size);
    for (let i = 0; i < bytes.length; i++) bytes[i] = randomByte(call, call.drawn++);
    return SUCCESS;
  },
  args_sizes_get: noStrings,
  environ_sizes_get: noStrings,
  args_get: () => SUCCESS,
  environ_get: () => SUCCESS,
  sched_yield: () => SUCCESS,
  proc_exit(_, status) {
    throw new Halt(`an exit with status ${status}`);
  },
};

/** `undefined` for a function that the host does not provide. No file is open. */
export const wasiImportNamed = (name: string): WasmImportTable[string] | undefined =>
  SYSTEM[name] ?? (name.startsWith("fd_") ? () => BAD_FILE : undefined);

/** Each request draws its own bytes, and all other calls of a node draw the same. So no generator is part of its state. */
function randomByte({ node, input }: WasmCall, index: number): number {
  const request = input?.kind === "request" ? input.id : 0;
  let mixed = Math.imul(node + 1, 0x9e3779b1) + Math.imul(request, 0x2c1b3c6d) + index;
  for (const factor of [0x85ebca6b, 0xc2b2ae35]) mixed = Math.imul(mixed ^ (mixed >>> 15), factor);
  return mixed >>> 24;
}
