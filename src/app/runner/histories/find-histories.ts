import { dirname } from "node:path";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { waitForAbort } from "../../../search/explore/paths/interruptible.ts";
import { listRecordingFiles } from "../files/folder-files.ts";
import { decodeFileText, LARGEST_TEXT_BYTES } from "../files/text-file.ts";

export const STDIN_FILE_NAME = "-";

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
  const lack = "no history is in this folder; they end in .edn, .jsonl, .json, .txt, .log or .csv";
  return listRecordingFiles(words, { choose: historiesAmong, lack });
}

function historiesAmong(names: string[]): string[] {
  const ofJepsen = names.filter((name) => name.toLowerCase() === OF_JEPSEN);
  return ofJepsen.length > 0 ? ofJepsen : names.filter((name) => ENDINGS.test(name));
}

interface FileOfClients {
  readonly file: string;
  readonly clients: readonly string[];
}

/**
 * Files that look like the parts of one run, because each has one client, or no two have a client in common: all of them, or else
 * those of one folder. Separate runs tend to have several clients, and to number them alike.
 */
export function findSplitHistoryFiles(all: readonly FileOfClients[]): string[] | undefined {
  const used = all.filter(({ clients }) => clients.length > 0);
  const folders = new Map<string, FileOfClients[]>();
  for (const one of used) getOrCreate(folders, dirname(one.file), () => []).push(one);
  const run = [used, ...folders.values()].find((files) => {
    const clients = files.flatMap((one) => one.clients);
    return files.length > 1 && (clients.length === files.length || new Set(clients).size === clients.length);
  });
  return run?.map(({ file }) => file);
}

/** Reads standard input; `undefined` after an interrupt.  @throws UsageError if it is not text */
export async function readStandardInput(signal: AbortSignal): Promise<string | undefined> {
  const bytes = await Promise.race([allOf(process.stdin), waitForAbort(signal).then(() => undefined)]);
  return bytes && decodeFileText(bytes, "standard input");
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
