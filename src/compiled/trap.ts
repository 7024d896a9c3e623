/** What compiled code does wrong, with the function and the line in which it does it. */

import type { DebugInfo } from "./debug/debug-info.ts";

/** The code did what it must not. The message says what and where. */
export class Trap extends Error {
  override readonly name = "Trap";
}

/** `assert` failed; thrown out of the host, through the code. */
export class FailedAssertion extends Error {
  override readonly name = "FailedAssertion";
}

export interface TrapSite {
  readonly debug: DebugInfo | undefined;
  /** Where in the code section, as the compiler wrote it, an instruction of the running module is. */
  placeOf(place: number): number;
  /** The rounds that were left to loops. */
  readonly rounds: number;
}

/** How engines call it, and what it is. */
const KINDS: readonly (readonly [RegExp, string])[] = [
  [/out of bounds memory|memory access out of bounds/i, "an access outside of memory"],
  [/divide by zero|division by zero|remainder by zero/i, "a division by zero"],
  [/unrepresentable|integer overflow/i, "a number that its type has no room for"],
  [/table|indirect call|null function|signature/i, "a call of what is no such function"],
  [/call stack/i, "a call of itself without end"],
];

/** The functions with which clang names the reason of a check: `__clang_trap_msg$Undefined Behavior Sanitizer$Array index out of bounds`. */
const REASON = /^__clang_trap_msg\$[^$]*\$/;

/** What was thrown, as a {@link Trap} if the code is to blame. */
export function trapOf(error: unknown, { debug, placeOf, rounds }: TrapSite): unknown {
  const isTrap =
    error instanceof WebAssembly.RuntimeError ||
    error instanceof FailedAssertion ||
    error instanceof RangeError;
  if (!isTrap) return error;
  const places = [...(error.stack ?? "").matchAll(/wasm-function\[\d+\]:0x([0-9a-f]+)/g)].map(([, place]) =>
    placeOf(Number.parseInt(place!, 16)),
  );
  const within = (place: number) =>
    (debug?.functions ?? [])
      .filter(({ low, high }) => place >= low && place < high)
      .sort((a, b) => a.high - a.low - (b.high - b.low));
  const known = places.find((place) => within(place).some(({ name }) => name !== "__assert_fail"));
  const around = known === undefined ? [] : within(known);
  const reason = around.find(({ name }) => REASON.test(name))?.name.replace(REASON, "");
  const own = around.find(({ name }) => !REASON.test(name))?.name;
  const line =
    known === undefined
      ? undefined
      : debug!.lines.findLast(({ address, line }) => address <= known && line > 0);
  const where = [own, line && `${line.file}:${line.line}`].filter(Boolean).join(", ");
  return new Trap(`${what(error, rounds, reason)}${where ? ` in ${where}` : ""}`);
}

function what(error: Error, rounds: number, reason: string | undefined): string {
  if (error instanceof FailedAssertion) return `a failed assertion, ${error.message},`;
  const known = KINDS.find(([pattern]) => pattern.test(error.message))?.[1];
  if (known !== undefined) return known;
  if (rounds === 0) return "a loop without end";
  if (reason?.startsWith("Integer divide")) return "a division by zero, or one without room for its result,";
  return reason ? `undefined behaviour, ${reason.toLowerCase()},` : "undefined behaviour, or `unreachable`,";
}
