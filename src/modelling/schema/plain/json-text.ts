import { stringifyWithoutCycles } from "./plain-copy.ts";

/** Serializes a document as indented JSON, with a final newline. */
export function jsonText(document: object): string {
  return [...jsonTextChunks(document)].join("");
}

/** How many levels are serialized piece by piece: enough to reach the steps of a trace. */
const PARTED_LEVELS = 7;

/** The same text in pieces, because the length of a string is limited. */
export function* jsonTextChunks(document: object): Generator<string, void, undefined> {
  yield* parts(document, "", PARTED_LEVELS);
  yield "\n";
}

function* parts(value: unknown, margin: string, levels: number): Generator<string, void, undefined> {
  const isParted = typeof value === "object" && value !== null && !("toJSON" in value);
  const entries = isParted ? Object.entries(value).filter(([, part]) => isWritten(value, part)) : [];
  if (levels === 0 || entries.length === 0) {
    // JSON escapes newlines in strings, so every newline here is layout.
    yield inert(stringifyWithoutCycles(value, 2) ?? "null").replaceAll("\n", `\n${margin}`);
    return;
  }
  const [start, end] = Array.isArray(value) ? "[]" : "{}";
  const inner = `${margin}  `;
  let before = start!;
  for (const [name, part] of entries) {
    yield `${before}\n${inner}${Array.isArray(value) ? "" : `${inert(JSON.stringify(name))}: `}`;
    yield* parts(part, inner, levels - 1);
    before = ",";
  }
  yield `\n${margin}${end}`;
}

/** Escapes `##`, so that a CI log cannot mistake the JSON for a command such as `##[group]` or `##vso[…]`. */
function inert(json: string): string {
  return json.includes("##") ? json.replaceAll("##", "#\\u0023") : json;
}

/** JSON omits fields that hold `undefined`, a function or a symbol. In arrays, it writes `null` for them. */
function isWritten(whole: object, part: unknown): boolean {
  return Array.isArray(whole) || !["undefined", "function", "symbol"].includes(typeof part);
}

const PASSAGE_CHARACTERS = 2 ** 20;

/** Joins small pieces of text into passages that are worth one write each. */
export function* batchTextChunks(pieces: Iterable<string>): Generator<string, void, undefined> {
  let passage = "";
  for (const piece of pieces) {
    passage += piece;
    if (passage.length < PASSAGE_CHARACTERS) continue;
    yield passage;
    passage = "";
  }
  yield passage;
}
