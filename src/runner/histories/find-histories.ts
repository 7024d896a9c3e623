import { filesBelow, isFolder } from "../files/folder-files.ts";
import { LARGEST_TEXT_BYTES, textOf } from "../files/text-file.ts";
import { UsageError } from "../process/usage-error.ts";

export const STANDARD_INPUT = "-";

/** The extensions that count as histories in a folder. */
const ENDINGS = /\.(edn|jsonl|ndjson|json|txt|log|csv|tsv)(\.gz)?$/i;
/**
 * Only this file is read in the folder of a Jepsen run. The others are the same history in other formats, or no
 * histories.
 */
const OF_JEPSEN = "history.edn";

/**
 * Lists the files that `words` name, each once. Folders are searched recursively, in name order.
 * @throws UsageError if a folder has no history
 */
export function historyFiles(words: readonly string[]): string[] {
  const files = words.flatMap((word) => {
    if (word === STANDARD_INPUT || !isFolder(word)) return [word];
    const found = filesBelow(word, historiesAmong);
    if (found.length === 0)
      throw new UsageError(
        `${word}: no history is in this folder; they end in .edn, .jsonl, .json, .txt, .log or .csv`,
      );
    return found;
  });
  return [...new Set(files)];
}

function historiesAmong(names: string[]): string[] {
  const ofJepsen = names.filter((name) => name.toLowerCase() === OF_JEPSEN);
  return ofJepsen.length > 0 ? ofJepsen : names.filter((name) => ENDINGS.test(name));
}

/** Reads standard input; `undefined` after an interrupt.  @throws UsageError if it is not text */
export async function readStandardInput(signal: AbortSignal): Promise<string | undefined> {
  const interrupted = new Promise<undefined>((resolve) => {
    signal.addEventListener("abort", () => resolve(undefined));
  });
  const bytes = await Promise.race([allOf(process.stdin), interrupted]);
  return bytes && textOf(bytes, "standard input");
}

async function allOf(stream: NodeJS.ReadableStream): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of stream) {
    chunks.push(chunk as Uint8Array);
    size += (chunk as Uint8Array).length;
    if (size > LARGEST_TEXT_BYTES) break;
  }
  return Buffer.concat(chunks);
}
