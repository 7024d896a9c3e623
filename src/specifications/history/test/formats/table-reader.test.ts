import { expect, test } from "vitest";
import { parseHistory } from "../../formats/history-file.ts";
import { builtInSpecifications } from "../../objects/specifications.ts";

const { recording } = builtInSpecifications[0]!;
const read = (text: string) => parseHistory(text, { file: "history.csv", recording });

const events = `process,type,f,value
0,invoke,write,"[1, ""a""]"
0,ok,write,
1,invoke,read,
1,ok,read,"[1, ""a""]"
2,invoke,write,TRUE
2,info,write,`;
const told = [
  { method: "write", args: [[1, "a"]], result: null },
  { method: "read", result: [1, "a"] },
  { kind: "pending", method: "write", args: [true] },
];

test("a table has an event in each row", () => {
  expect(read(events)).toMatchObject({ history: told, lines: [2, 3, 4, 5, 6, 7] });
});

test("a table may be as spreadsheets and people write it", () => {
  const semicolons = events.replace(/,(?=(?:[^"\n]*"[^"\n]*")*[^"\n]*$)/gm, ";");
  for (const text of [semicolons, semicolons.replaceAll(";", "\t")])
    expect(read(text).history).toMatchObject(told);
  const other = `My test\n\n${events.replace("process,type,f,value", "Process,Type, F ,Value")}\n,,,\n`;
  expect(read(other.replaceAll("\n", "\r\n")).history).toMatchObject(told);
});

test("a table may have whole operations with dates", () => {
  const text = `client,method,args,result,invoked,returned
b,read,,7,2024-05-17 10:00:02,2024-05-17 10:00:03
a,write,7,,2024-05-17 10:00:00,2024-05-17 10:00:01`;
  expect(read(text).history).toMatchObject([
    { client: "a", args: [7], invoked: 0, returned: 1 },
    { client: "b", result: 7, invoked: 2, returned: 3 },
  ]);
});

test("a mistake in a table is reported with the line and column of its cell", () => {
  expect(() => read("process,type,f,value\n0,invoke,wrote,1")).toThrow(
    "history.csv:2:10: an unknown method wrote; write one of read, write, cas",
  );
  expect(() => read("process,type,f,value\n0,invoke,cas,[1,2]")).toThrow(
    'history.csv:2:1: 5 cells where there are 4 columns; write a value with commas in quotes: "[1, 2]"',
  );
});
