import { expect, test } from "vitest";
import { parseHistory } from "../../formats/history-file.ts";
import { transactionLogFormat } from "../../isolation/transaction.ts";

function parseWith(result: string) {
  const text = `{:process 0, :type :invoke, :f :txn, :value [[:r :x]]}
    {:process 0, :type :ok, :f :txn, :value ${result}}`;
  return parseHistory(text, { file: "a.edn", recording: transactionLogFormat });
}

test("a committed read has to say what it read", () => {
  expect(parseWith("[[:r :x nil]]").history).toHaveLength(1);
  expect(() => parseWith("[[:r :x]]")).toThrow("with what was read");
});
