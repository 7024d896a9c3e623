import { expect, test } from "vitest";
import { parseHistoryRecords } from "../../formats/history-file.ts";

const long = "x".repeat(10_000_000);

test.each(["history.edn", "history.txt"])("%s may begin with 2.5 million lines of comments", (name) => {
  expect(parseHistoryRecords(`${"; x\n".repeat(2_500_000)}{:value 1}`, name).records).toMatchObject([
    { fields: { value: 1 } },
  ]);
});

test.each([
  ["EDN", `{:value "${long}\\n"}`],
  ["JSON", `{"value": "${long}\\n"}`],
])("a string in %s may have 10 MB", (_, text) => {
  expect(parseHistoryRecords(text, "history").records[0]!.fields).toHaveProperty(
    "value.length",
    long.length + 1,
  );
});
