import { expect, test } from "vitest";
import { parseHistory } from "../../formats/history-file.ts";
import { linearize } from "../../linearizability/linearize.ts";
import { builtInSpecifications } from "../../objects/specifications.ts";

function verdictOf(...rows: string[]): string {
  const { object, recording } = builtInSpecifications.find(({ name }) => name === "register")!;
  return linearize(parseHistory(rows.join("\n"), { file: "history", recording }).history, object).kind;
}

/** A read of nothing that stands before a write in the file, at these times. */
function readThenWrite(times: readonly string[], nothing = "null"): string {
  const events = ["1;invoke;read;", `1;ok;read;${nothing}`, "0;invoke;write;1", "0;ok;write;1"];
  return verdictOf("process;type;f;value;Time", ...events.map((event, i) => `${event};${times[i]}`));
}

const stamps = (pattern: string, seconds: string): string[] =>
  [...seconds].map((s) => pattern.replace("#", s));

test.each(["2024-01-01 10:00:0#+00", "2024-01-01 10:00:0# UTC", "#,5"])(
  "times like %s order the events of a table",
  (pattern) => {
    expect(readThenWrite(stamps(pattern, "1234"))).toBe("linearizable");
    expect(readThenWrite(stamps(pattern, "3412"))).toBe("not-linearizable");
  },
);

test("unreadable times in a table are refused, unless the lines are in their order", () => {
  expect(readThenWrite(stamps("Jan 1 10:00:0#", "1234"))).toBe("linearizable");
  expect(() => readThenWrite(stamps("Jan 1 10:00:0#", "3412"))).toThrow(
    /^history:2:16: "Jan 1 10:00:03" is no time/,
  );
});

test.each(["NULL", "\\N"])("a cell with %s is null", (nothing) => {
  expect(readThenWrite(stamps("#", "1234"), nothing)).toBe("linearizable");
});

test("a table with results is refused if its column of return times has an unknown name", () => {
  expect(() => verdictOf("client;method;result;invoked;completed", "b;read;7;3;4")).toThrow(
    "a result, but no operation has returned",
  );
});

test("times are refused where their order depends on whether a comma groups thousands", () => {
  expect(() => readThenWrite(["1,000", "1,001", "998", "999"])).toThrow('"1,000" is no time');
  expect(readThenWrite(stamps("#,500", "3412"))).toBe("not-linearizable");
});
