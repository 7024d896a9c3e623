/** The errors of compiled code, and how to find the function and line where one happened. */

import type { DebugInfo } from "./debug/debug-info.ts";

/** A trap's line comes from the stack trace, and a Rust panic is about a dozen calls below that line. */
export const TRACED_FRAMES = 40;

/** The code trapped, or produced a value out of range. The message says what happened and where. */
export class Trap extends Error {
  override readonly name = "Trap";
}

/** The code depends on more than its node's state and input, or keeps state elsewhere. The message names the cause. */
export class ImpureCode extends Error {
  override readonly name = "ImpureCode";
}

/** An `assert` failed. The host throws this through the code. */
export class FailedAssertion extends Error {
  override readonly name = "FailedAssertion";
}

/** The code ended in a function of the host, such as `exit`. The message says how, and is followed by the place. */
export class Halt extends Error {
  override readonly name = "Halt";
}

export interface TrapSite {
  readonly debug: DebugInfo | undefined;
  /** Maps an offset in the instrumented module to the offset in the original code section. */
  placeOf(place: number): number;
  /** The loop iterations that were left. */
  readonly rounds: number;
}

/** Patterns of the engines' messages, each with our description. */
const KINDS: readonly (readonly [RegExp, string])[] = [
  [/out of bounds memory|memory access out of bounds/i, "an access outside of memory"],
  [/divide by zero|division by zero|remainder by zero/i, "a division by zero"],
  [/unrepresentable|integer overflow/i, "a number that its type has no room for"],
  [/table|indirect call|null function|signature/i, "a call of what is no such function"],
  [/call stack/i, "a call of itself without end"],
];

/** The functions with which clang names the reason of a check: `__clang_trap_msg$Undefined Behavior Sanitizer$Array index out of bounds`. */
const REASON = /^__clang_trap_msg\$[^$]*\$/;

/** Adds a line for each of clang's checks. The line table has none, so a trap would get the line of the preceding code. */
export function withLinesOfChecks(debug: DebugInfo): DebugInfo {
  const checks = debug.functions.flatMap(({ name, low, calledAt }) =>
    REASON.test(name) && calledAt ? [{ address: low, ...calledAt }] : [],
  );
  return { ...debug, lines: [...debug.lines, ...checks].sort((a, b) => a.address - b.address) };
}

/** The functions through which Rust panics. */
const PANIC = /^panic_(?:nounwind_)?fmt$/;

/** Converts an error to a {@link Trap} if the code caused it. Returns any other error as it is. */
export function trapOf(error: unknown, { debug, placeOf, rounds }: TrapSite): unknown {
  const isTrap =
    error instanceof WebAssembly.RuntimeError ||
    error instanceof FailedAssertion ||
    error instanceof Halt ||
    error instanceof RangeError;
  if (!isTrap) return error;
  const places = [...(error.stack ?? "").matchAll(/wasm-function\[\d+\]:0x([0-9a-f]+)/g)].map(([, place]) =>
    placeOf(Number.parseInt(place!, 16)),
  );
  const within = (place: number) =>
    (debug?.functions ?? [])
      .filter(({ low, high }) => place >= low && place < high)
      .sort((a, b) => a.high - a.low - (b.high - b.low));
  const lineAt = (place: number) =>
    debug?.lines.findLast(({ address, line }) => address <= place && line > 0);
  const panic = places.findIndex((place) => within(place).some(({ name }) => PANIC.test(name)));
  if (panic >= 0) {
    const how = error instanceof Halt ? error.message : "a panic";
    // The first caller outside of Rust's library is to blame. The library may be inlined into all of them.
    const place = places.slice(panic + 1).find((place) => lineAt(place)?.isInLibrary === false);
    if (place === undefined)
      return new Trap(`${how} in ${within(places.at(-1)!).at(-1)?.name ?? "the code"}`);
    const { file, line } = lineAt(place)!;
    return new Trap(`${how} in ${within(place)[0]?.name}, ${file}:${line}`);
  }
  const known = places.find((place) => within(place).some(({ name }) => name !== "__assert_fail"));
  const around = known === undefined ? [] : within(known);
  const reason = around.find(({ name }) => REASON.test(name))?.name.replace(REASON, "");
  const own = around.find(({ name }) => !REASON.test(name))?.name;
  const line = known === undefined ? undefined : lineAt(known);
  const where = [own, line && `${line.file}:${line.line}`].filter(Boolean).join(", ");
  const text = what(error, rounds, reason);
  const caller = line?.isInLibrary
    ? places
        .flatMap((place) => [lineAt(place), ...inlinedAt(debug!, place)])
        .find((one) => one?.isInLibrary === false)
    : undefined;
  const from = caller ? `, called from ${caller.file}:${caller.line}` : "";
  return new Trap(where ? `${text} in ${where}${from}` : text.replace(/,$/, ""));
}

/** The calls that the compiler has inlined at a place, the innermost first. */
const inlinedAt = ({ functions }: DebugInfo, place: number) =>
  functions
    .filter(({ low, high }) => place >= low && place < high)
    .map(({ calledAt }) => calledAt)
    .reverse();

function what(error: Error, rounds: number, reason: string | undefined): string {
  if (error instanceof FailedAssertion) return `a failed assertion, ${error.message},`;
  if (error instanceof Halt) return error.message;
  const known = KINDS.find(([pattern]) => pattern.test(error.message))?.[1];
  if (known !== undefined) return known;
  if (rounds === 0) return "a loop without end";
  if (reason?.startsWith("Integer divide")) return "a division by zero, or one without room for its result,";
  return reason ? `undefined behaviour, ${reason.toLowerCase()},` : "undefined behaviour, or `unreachable`,";
}
