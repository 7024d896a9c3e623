/** The errors of compiled code, and how to find the function and line where one happened. */

import type { DebugInfo, FunctionCodeRange } from "./debug/debug-info.ts";

/** A trap's line comes from the stack trace, and a Rust panic is about a dozen calls below that line. */
export const TRAP_STACK_TRACE_LIMIT = 40;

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

export interface TrapLocationContext {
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
export function addSanitizerCheckLines(debug: DebugInfo): DebugInfo {
  const checks = debug.functions.flatMap(({ name, low, calledAt }) =>
    REASON.test(name) && calledAt ? [{ address: low, ...calledAt }] : [],
  );
  return { ...debug, lines: [...debug.lines, ...checks].sort((a, b) => a.address - b.address) };
}

/** The functions through which Rust panics. */
const PANIC = /^panic_(?:nounwind_)?fmt$/;

/** Converts an error to a {@link Trap} if the code caused it. Returns any other error as it is. */
export function convertErrorToTrap(error: unknown, { debug, placeOf, rounds }: TrapLocationContext): unknown {
  const isTrap =
    error instanceof WebAssembly.RuntimeError ||
    error instanceof FailedAssertion ||
    error instanceof Halt ||
    error instanceof RangeError;
  if (!isTrap) return error;
  const places = [...(error.stack ?? "").matchAll(/wasm-function\[\d+\]:0x([0-9a-f]+)/g)].map(([, place]) =>
    placeOf(Number.parseInt(place!, 16)),
  );
  const code = debug ?? { functions: [], lines: [] };
  const panic = places.findIndex((place) => functionsAt(code, place).some(({ name }) => PANIC.test(name)));
  return new Trap(
    panic < 0 ? describeTrap(error, rounds, code, places) : describePanic(error, code, places.slice(panic)),
  );
}

type CodeMap = Pick<DebugInfo, "functions" | "lines">;

/** @param places the stack, from the function that panics outwards */
function describePanic(error: Error, code: CodeMap, places: readonly number[]): string {
  const how = error instanceof Halt ? error.message : "a panic";
  // The first caller outside of Rust's library is to blame. The library may be inlined into all of them.
  const place = places.slice(1).find((one) => lineAt(code, one)?.isInLibrary === false);
  if (place === undefined) return `${how} in ${functionsAt(code, places.at(-1)!).at(-1)?.name ?? "the code"}`;
  const { file, line } = lineAt(code, place)!;
  return `${how} in ${functionsAt(code, place)[0]?.name}, ${file}:${line}`;
}

/** @param places the stack, from the inside outwards */
function describeTrap(error: Error, rounds: number, code: CodeMap, places: readonly number[]): string {
  const place = places.find((one) => functionsAt(code, one).some(({ name }) => name !== "__assert_fail"));
  const names = place === undefined ? [] : functionsAt(code, place).map(({ name }) => name);
  const line = place === undefined ? undefined : lineAt(code, place);
  const cause = causeOf(error, rounds, names.find((name) => REASON.test(name))?.replace(REASON, ""));
  const where = [names.find((name) => !REASON.test(name)), line && `${line.file}:${line.line}`].filter(
    Boolean,
  );
  if (where.length === 0) return cause.replace(/,$/, "");
  return `${cause} in ${where.join(", ")}${line?.isInLibrary ? describeCaller(code, places) : ""}`;
}

/** Names the first line on the stack that is outside of libraries, if there is one. */
function describeCaller(code: CodeMap, places: readonly number[]): string {
  const caller = places
    .flatMap((place) => [lineAt(code, place), ...inlinedCallsAt(code, place)])
    .find((one) => one?.isInLibrary === false);
  return caller ? `, called from ${caller.file}:${caller.line}` : "";
}

const lineAt = ({ lines }: CodeMap, place: number) =>
  lines.findLast(({ address, line }) => address <= place && line > 0);

const rangesAround = ({ functions }: CodeMap, place: number): FunctionCodeRange[] =>
  functions.filter(({ low, high }) => place >= low && place < high);

/** The functions whose code contains a place, the shortest first. */
const functionsAt = (code: CodeMap, place: number): FunctionCodeRange[] =>
  rangesAround(code, place).sort((a, b) => a.high - a.low - (b.high - b.low));

/** The calls that the compiler has inlined at a place, the innermost first. */
const inlinedCallsAt = (code: CodeMap, place: number) =>
  rangesAround(code, place)
    .map(({ calledAt }) => calledAt)
    .reverse();

function causeOf(error: Error, rounds: number, reason: string | undefined): string {
  if (error instanceof FailedAssertion) return `a failed assertion, ${error.message},`;
  if (error instanceof Halt) return error.message;
  const known = KINDS.find(([pattern]) => pattern.test(error.message))?.[1];
  if (known !== undefined) return known;
  if (rounds === 0) return "a loop without end";
  if (reason?.startsWith("Integer divide")) return "a division by zero, or one without room for its result,";
  return reason ? `undefined behaviour, ${reason.toLowerCase()},` : "undefined behaviour, or `unreachable`,";
}
