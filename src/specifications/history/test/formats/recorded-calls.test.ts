import { describe, expect, test } from "vitest";
import { parseHistory } from "../../formats/history-file.ts";
import { builtInSpecifications } from "../../objects/specifications.ts";

const ofRegister = { file: "h.jsonl", recording: builtInSpecifications[0]!.recording };

describe("the order of events", () => {
  const values = (text: string): unknown[] =>
    parseHistory(text, ofRegister).history.map((operation) => [
      operation.method,
      operation.invoked,
      operation.kind === "complete" ? operation.returned : undefined,
    ]);
  const event = (process: number, type: string, f: string, more: string): string =>
    `{"process": ${process}, "type": "${type}", "f": "${f}", "value": 1, ${more}}`.replace(
      type === "invoke" && f === "read" ? '"value": 1, ' : "",
      "",
    );
  const inOneFileAfterTheOther = (field: string): string =>
    [
      event(0, "invoke", "read", `"${field}": 30`),
      event(0, "ok", "read", `"${field}": 40`),
      event(1, "invoke", "write", `"${field}": 10`),
      event(1, "ok", "write", `"${field}": 20`),
    ].join("\n");
  const writeFirst = [
    ["write", 0, 1],
    ["read", 2, 3],
  ];
  const readFirst = [
    ["read", 0, 1],
    ["write", 2, 3],
  ];

  test("follows their index, else their time, else their lines", () => {
    expect(values(inOneFileAfterTheOther("index"))).toEqual(writeFirst);
    expect(values(inOneFileAfterTheOther("time"))).toEqual(writeFirst);
    expect(values(inOneFileAfterTheOther("at"))).toEqual(readFirst);
    const both = inOneFileAfterTheOther("time").split("\n");
    const indexed = both.map((line, i) => line.replace("}", `, "index": ${i}}`)).join("\n");
    expect(values(indexed)).toEqual(readFirst);
  });

  test("ignores an index that several events share, and times that put a return before its call", () => {
    const twice = inOneFileAfterTheOther("index").replace("30", "10").replace("40", "20");
    expect(values(twice)).toEqual(readFirst);
    const took = inOneFileAfterTheOther("time").replace("40", "5");
    expect(values(took)).toEqual(readFirst);
  });

  test("has calls before returns of the same time, however the lines stand", () => {
    const inTurn = (times: readonly number[]): string =>
      [
        event(0, "invoke", "write", `"time": ${times[0]}`),
        event(0, "ok", "write", `"time": ${times[1]}`),
        event(1, "invoke", "read", `"time": ${times[2]}`),
        event(1, "ok", "read", `"time": ${times[3]}`),
      ].join("\n");
    expect(values(inTurn([4, 5, 5, 6]))).toEqual([
      ["write", 0, 2],
      ["read", 1, 3],
    ]);
    expect(values(inTurn([4, 5, 6, 6]))).toEqual(writeFirst);
    const ofOneClient = inTurn([4, 5, 5, 6]).replaceAll('"process": 1', '"process": 0');
    expect(values(ofOneClient)).toEqual(writeFirst);
  });

  test("is found from dates and from times with more digits than a number has", () => {
    const at = (times: string[]): string =>
      times.reduce(
        (text, time, i) => text.replace(`${[30, 40, 10, 20][i]}}`, `${time}}`),
        inOneFileAfterTheOther("time"),
      );
    const dates = ["10:00:01.5Z", "12:00:01.500000002+02:00", "09:59:59Z", "10:00:01.4Z"];
    expect(values(at(dates.map((time) => `"2024-05-17T${time}"`)))).toEqual(writeFirst);
    const seconds = ["3", "4", "1", "2"].map((digit) => `1700000000.12345678${digit}`);
    expect(values(at(seconds))).toEqual(writeFirst);
  });
});
