/** The histories that are meant by words on the command line: files, folders of them, and standard input. */

import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { LARGEST_TEXT_BYTES, textOf } from "../files/text-file.ts";
import { UsageError } from "../process/usage-error.ts";

export const STANDARD_INPUT = "-";

/** Endings of files that are histories where a folder is named. */
const ENDINGS = /\.(edn|jsonl|ndjson|json|txt|log|csv|tsv)(\.gz)?$/i;
/** What Jepsen writes for each run: one history in several formats, and files that are none. */
const OF_JEPSEN = "history.edn";

/** The files that `words` mean, each once, those of a folder by name; a folder below is looked into too.
 *  @throws UsageError if there is none */
export function historyFiles(words: readonly string[]): string[] {
  const files = words.flatMap((word) => {
    if (word === STANDARD_INPUT || !existsSync(word) || !statSync(word).isDirectory()) return [word];
    const found = filesIn(word);
    if (found.length === 0)
      throw new UsageError(
        `${word}: no history is in this folder; they end in .edn, .jsonl, .json, .txt, .log or .csv`,
      );
    return found;
  });
  return [...new Set(files)];
}

function filesIn(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
  // Jepsen links to its latest run from beside it, so links are not followed to folders.
  const folders = entries.filter((entry) => entry.isDirectory() && !entry.name.startsWith("."));
  const files = entries.filter((entry) => !entry.isDirectory() && ENDINGS.test(entry.name));
  const own = files.some(({ name }) => name === OF_JEPSEN) ? [OF_JEPSEN] : files.map(({ name }) => name);
  return [
    ...own.map((name) => join(folder, name)),
    ...folders.flatMap(({ name }) => filesIn(join(folder, name))),
  ];
}

/** What stands on standard input; nothing if that was interrupted.  @throws UsageError if it is no text */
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
