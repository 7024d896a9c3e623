import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { folder } from "../../../cli/test/fixtures/command.ts";
import { EventLog } from "../../logs/event-log.ts";

const { signal } = new AbortController();

/** What is read of a log, twice; or what is wrong with it. */
async function read(...contents: (string | Uint8Array)[]): Promise<unknown> {
  const cwd = folder({});
  const names = contents.map((content, i) => {
    writeFileSync(join(cwd, `${i}.log`), content);
    return join(cwd, `${i}.log`);
  });
  try {
    const log = await EventLog.open(names, signal);
    const events = [...log].map(({ value, place }) => [value, place.slice(cwd.length + 1)]);
    expect([...log]).toHaveLength(events.length);
    log.close();
    return events;
  } catch (error) {
    return (error as Error).message.replaceAll(`${cwd}/`, "");
  }
}

describe("a log of events", () => {
  test("is read line by line, several files in turn, whether gzip packed them or not", async () => {
    expect(await read('{"a":1}\r\n\n{"a":2}', gzipSync('{"b":1}\n'))).toEqual([
      [{ a: 1 }, "0.log:1"],
      [{ b: 1 }, "1.log:1"],
      [{ a: 2 }, "0.log:3"],
    ]);
  });

  test("may begin with a byte order mark, and have lines longer than what is read at once", async () => {
    const long = { a: "é".repeat(200_000) };
    expect(await read(`\uFEFF{"a":1}\n${JSON.stringify(long)}\n`)).toEqual([
      [{ a: 1 }, "0.log:1"],
      [long, "0.log:2"],
    ]);
  });

  test.each<[string, string | Uint8Array, string]>([
    ["is empty", "", "0.log: the file is empty"],
    [
      "was cut",
      '{"a":1}\n{"a":',
      '0.log:2: the JSON is cut short or damaged; without this event nothing can be said of those after it: {"a":',
    ],
    ["has events of several lines", '{\n  "a": 1\n}\n', "0.log:1: the JSON goes on in the next line"],
    [
      "is no JSON",
      "12:00 started\n",
      "0.log:1: it is no JSON; a log has one JSON object a line: 12:00 started",
    ],
    ["is UTF-16", Buffer.from('{"a":1}\n', "utf16le"), "0.log:1: it has zero bytes, as UTF-16 and damaged"],
    ["is Latin-1", Buffer.from('{"a":"é"}\n', "latin1"), "0.log:1: it is not UTF-8: save the log as UTF-8"],
    ["has no line ends", Buffer.alloc(17 * 2 ** 20, "x"), "0.log:1: the line has more than 16 MiB"],
    [
      "was packed and cut",
      gzipSync('{"a":1}\n').subarray(0, 12),
      "0.log: it cannot be read (it cannot be unp",
    ],
  ])("is refused where it %s", async (_, content, message) => {
    expect(await read(content)).toContain(message);
  });
});
