/** Joins the records of several files, such as one for each client, into those of one history. */

import { historyNameOfKey } from "../operations/recording.ts";
import { type HistoryFileRecord, type HistoryRecordFile, recordFieldsOf } from "./record-file.ts";
import { nameFromRecordedValue } from "./recorded-calls.ts";
import { lineNumbersAtOffsets, TextCursor } from "./text-cursor.ts";

/** The records of several files. Their offsets count as if the texts stood one after another. */
export interface JoinedHistoryFiles extends HistoryRecordFile {
  /** The files and lines of such offsets. */
  readonly placesOf: (offsets: readonly number[]) => { files: string[]; lines: number[] };
}

/**
 * The records of a file that names no client get one from the name of the file.
 * @param areApart whether each file numbers its own clients. Client 0 of `n1.edn` is then `1/0`.
 */
export function joinHistoryFiles(files: readonly HistoryRecordFile[], areApart = false): JoinedHistoryFiles {
  const starts = [0];
  for (const { cursor } of files) starts.push(starts.at(-1)! + cursor.text.length + 1);
  const indexAt = (at: number): number => {
    let low = 0;
    for (let high = files.length - 1; low < high;) {
      const middle = (low + high + 1) >>> 1;
      if (starts[middle]! <= at) low = middle;
      else high = middle - 1;
    }
    return low;
  };
  class JoinedCursor extends TextCursor {
    override fail(problem: string, hint: string, at: number): never {
      return files[indexAt(at)]!.cursor.fail(problem, hint, at - starts[indexAt(at)]!);
    }
  }
  const taken = areApart
    ? []
    : files.flatMap(({ records }) => records.map((one) => historyNameOfKey(clientOf(one))));
  const clients = clientsOfFiles(files, new Set(taken));
  return {
    cursor: new JoinedCursor("", files[0]!.cursor.file),
    records: files.flatMap(({ records }, i) => {
      const hasClients = hasClientNames(records);
      const rename = hasClients ? withPrefix : withClient;
      return records.map((record) => ({
        at: starts[i]! + record.at,
        fields: hasClients && !areApart ? record.fields : rename(record, clients[i]!),
      }));
    }),
    isEmpty: files.every(({ isEmpty }) => isEmpty),
    isJoined: files.filter(({ records }) => records.length > 0).length > 1,
    placeOf({ at, fields }, field) {
      const i = indexAt(at);
      return starts[i]! + files[i]!.placeOf({ at: at - starts[i]!, fields }, field);
    },
    placesOf(offsets) {
      const indices = offsets.map(indexAt);
      const own = files.map((): number[] => []);
      for (const [position, i] of indices.entries()) own[i]!.push(offsets[position]! - starts[i]!);
      const lines = files.map(({ cursor }, i) => lineNumbersAtOffsets(cursor.text, own[i]!).values());
      return {
        files: indices.map((i) => files[i]!.cursor.file),
        lines: indices.map((i) => lines[i]!.next().value!),
      };
    },
  };
}

export const hasClientNames = (records: readonly HistoryFileRecord[]): boolean =>
  records.some((record) => clientOf(record) !== null);

function clientOf(record: HistoryFileRecord) {
  const fields = recordFieldsOf(record);
  return (fields?.invoked === undefined ? fields?.process : fields.client) ?? null;
}

function withClient(record: HistoryFileRecord, client: string | number): HistoryFileRecord["fields"] {
  const fields = recordFieldsOf(record);
  if (fields === undefined) return record.fields;
  return { ...(record.fields as object), [fields.invoked === undefined ? "process" : "client"]: client };
}

function withPrefix(record: HistoryFileRecord, prefix: string | number): HistoryFileRecord["fields"] {
  const client = clientOf(record);
  if (client === null || nameFromRecordedValue(client) === "nemesis") return record.fields;
  return withClient(record, `${prefix}/${nameFromRecordedValue(client)}`);
}

/**
 * A client for each file: the last number in its path that tells all files apart, as in `client-3/calls.json`, or else its name, or
 * else its path. None of them is `taken`.
 */
function clientsOfFiles(
  files: readonly HistoryRecordFile[],
  taken: ReadonlySet<string>,
): readonly (string | number)[] {
  const paths = files.map(({ cursor }) => cursor.file);
  const numbers = paths.map((path) => (path.match(/\d{1,15}/g) ?? []).map(Number).reverse());
  const choices: (string | number | undefined)[][] = [
    ...numbers[0]!.map((_, place) => numbers.map((own) => own[place])),
    paths.map((path) => path.replace(/^.*[\\/]|\.\w+(\.gz)?$/gi, "")),
  ];
  const isFit = (clients: readonly (string | number | undefined)[]): clients is (string | number)[] =>
    new Set(clients).size === paths.length &&
    clients.every(
      (client) => client !== undefined && client !== "nemesis" && !taken.has(historyNameOfKey(client)),
    );
  return choices.find(isFit) ?? paths;
}
