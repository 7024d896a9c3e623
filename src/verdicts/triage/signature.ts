/** The signature of a violation: what tells it from others, and stays the same at other bounds and after unrelated edits. */

import { createHash } from "node:crypto";
import { DEFAULT_VIOLATION_MESSAGE } from "../../modelling/model/violation.ts";

/** What identifies a violation. One with nothing but its property was seen only behind another violation. */
export interface ViolationSignature {
  readonly property: string;
  /** The exception of a node with its file, but without numbers. */
  readonly exception?: string;
  /** From 2, for each further line of that file that throws the same exception. */
  readonly nth?: number;
  /** The words of the reason, without its values. */
  readonly reason?: string;
  /** The kind of the step that violates the property; in a program, its procedure. */
  readonly at?: string;
  /** In a program, the procedures that the trace cannot do without, in alphabetical order. */
  readonly procedures?: readonly string[];
  /** In a program, the methods that the trace cannot do without, in alphabetical order. */
  readonly methods?: readonly string[];
  /** In a program, the methods whose requests must arrive late, in alphabetical order. Absent if there are none. */
  readonly late?: readonly string[];
  /** The actions and faults that the trace cannot do without, in alphabetical order. In a program, only the faults. */
  readonly needs?: readonly string[];
  /** The fewest faults of its traces, counting a library's timers and requests, and a program's calls. A violation that takes fewer is another one. */
  readonly cost?: number;
}

/** The property that a node violates by failing. */
export const NO_TRAP = "no-trap";

const ID_DIGITS = 8;

/** A short name for a text that belongs to a property: `agreement-5c1f09ab`. */
export const nameWithHash = (property: string, text: string): string =>
  `${property}-${createHash("sha256").update(text).digest("hex").slice(0, ID_DIGITS)}`;

/** The name of a violation in reports, options and configurations. */
export const violationId = (signature: ViolationSignature): string =>
  nameWithHash(signature.property, violationSignatureKey(signature) + (signature.cost ?? ""));

/** All of a signature but its cost, as a text. */
export function violationSignatureKey(signature: ViolationSignature): string {
  const { property, exception, nth, reason, at, needs, procedures, methods, late } = signature;
  // Other models keep the ids that they had before programs got these parts.
  const ofProgram = procedures === undefined ? [] : [procedures, methods, late];
  return JSON.stringify([property, exception, nth, reason, at, needs, ...ofProgram]);
}

/**
 * Whether a signature names the action of its last step, and no procedures. That of a program is then of release ebc706bf, and fits
 * nearly every violation with its reason.
 */
export const isLegacyActionSignature = ({ at, procedures }: ViolationSignature): boolean =>
  at !== undefined && procedures === undefined;

/** All that a violation cannot do without, for readers. A method is written as `.take()`, since a procedure may have its name. */
export function namesNeededByViolation({
  procedures = [],
  methods = [],
  late,
  needs = [],
}: ViolationSignature): string[] {
  const methodText = (name: string): string => `.${name}()`;
  const needText = (need: string): string[] =>
    need === "late" && late ? late.map((name) => `late ${methodText(name)}`) : [need];
  return [...procedures, ...methods.map(methodText), ...needs.flatMap(needText)];
}

export const propertyOfViolationId = (id: string): string => id.replace(/-[\da-f]{8}$/, "");

export const isPropertyOnlySignature = ({ exception, needs }: ViolationSignature): boolean =>
  exception === undefined && needs === undefined;

/** Whether a violation is another one, or that one with steps to spare. */
export const matchesSignature = (signature: ViolationSignature, other: ViolationSignature): boolean =>
  violationSignatureKey(signature) === violationSignatureKey(other) &&
  (signature.cost ?? 0) >= (other.cost ?? 0);

/** Whether a violation is one of these. A bare signature says too little to differ from another of its property. */
export function matchesAnySignature(
  signature: ViolationSignature,
  others: readonly ViolationSignature[],
): boolean {
  const ofProperty = others.filter(({ property }) => property === signature.property);
  return ofProperty.some((other) => isPropertyOnlySignature(signature) || matchesSignature(signature, other));
}

const firstLine = (text: string): string => text.split("\n", 1)[0]!;

/** The text with a blank for each match, and then for each new match, so that nested brackets go too. */
function withoutAll(text: string, pattern: RegExp): string {
  const shorter = text.replaceAll(pattern, " ");
  return shorter === text ? text : withoutAll(shorter, pattern);
}

const LISTS = /\[[^[\]]*\]|\{[^{}]*\}/g;
const BRACKETS_AND_QUOTES = /\[[^[\]]*\]|\{[^{}]*\}|\([^()]*\)|"[^"]*"/g;
const PLACE = /(\.[a-z]\w*):\d+(?::\d+)?/gi;
/** A number, an address or a name such as `n2`. Longer words keep their digits, as `v2.go` and `Int32Array` do. */
const NUMBER = /(?<![\w.])-?(?:0x[\da-f]+|[a-z]?\d+(?:\.\d+)*)(?!\w|\.[a-z])/gi;

/** The failure of a node without the node, the values and the line, and apart from that its lines. */
export function normalizeExceptionText(why: string): { readonly exception: string; readonly lines: string } {
  const text = firstLine(why).replace(/^[nc]\d+ failed: /, "");
  const exception = withoutAll(text.replaceAll(PLACE, "$1"), LISTS)
    .replaceAll(NUMBER, "#")
    .replaceAll(/\s+/g, " ")
    .trim();
  return { exception, lines: text.match(PLACE)?.join() ?? "" };
}

/** A word or an identifier, and the mark that may end its sentence. One with a digit is taken for a value. */
const WORD = /^(\p{L}(?:[\p{L}_'.-]*\p{L})?)[.!?]?$/u;
/** A clause with fewer words is a label, such as `account 2:`, and the reason comes after it. */
const CLAUSE_WORDS = 3;

/**
 * The words that stay the same whenever a property fails for the same reason: those up to the end of its first clause, without values.
 * Each counts once, so that a longer list of values adds none.
 */
export function normalizeViolationReason(why: string): Pick<ViolationSignature, "reason"> {
  if (why === DEFAULT_VIOLATION_MESSAGE) return {};
  const words = new Set<string>();
  for (const clause of withoutAll(firstLine(why), BRACKETS_AND_QUOTES).split(/[:;] /)) {
    for (const part of clause.split(/[\s,]+/)) {
      const word = WORD.exec(part)?.[1];
      if (word !== undefined && word !== "and") words.add(word);
    }
    if (words.size >= CLAUSE_WORDS) break;
  }
  return words.size === 0 ? {} : { reason: [...words].join(" ") };
}
