/** A document as JSON for people and programs: indented, with a newline at its end. */
export function jsonText(document: object): string {
  return [...jsonPieces(document)].join("");
}

/** How deep a document is written part by part: to the steps of a trace. */
const PARTED_LEVELS = 7;

/** The same in pieces, since there is a limit to how long a text can be. */
export function* jsonPieces(document: object): Generator<string, void, undefined> {
  yield* parts(document, "", PARTED_LEVELS);
  yield "\n";
}

function* parts(value: unknown, margin: string, levels: number): Generator<string, void, undefined> {
  const isParted = typeof value === "object" && value !== null && !("toJSON" in value);
  const entries = isParted ? Object.entries(value).filter(([, part]) => isWritten(value, part)) : [];
  if (levels === 0 || entries.length === 0) {
    // No text in JSON has line ends of its own.
    yield inert(JSON.stringify(value, null, 2) ?? "null").replaceAll("\n", `\n${margin}`);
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

/** The same JSON, of which nothing in the log of a pipeline is taken for a command, such as `##[group]` and `##vso[…]`. */
function inert(json: string): string {
  return json.includes("##") ? json.replaceAll("##", "#\\u0023") : json;
}

/** JSON has no fields of some values; in lists, they are null. */
function isWritten(whole: object, part: unknown): boolean {
  return Array.isArray(whole) || !["undefined", "function", "symbol"].includes(typeof part);
}

const PASSAGE_CHARACTERS = 2 ** 20;

/** Joins small pieces of text into passages that are worth one write each. */
export function* inPassages(pieces: Iterable<string>): Generator<string, void, undefined> {
  let passage = "";
  for (const piece of pieces) {
    passage += piece;
    if (passage.length < PASSAGE_CHARACTERS) continue;
    yield passage;
    passage = "";
  }
  yield passage;
}
