import { expect, test } from "vitest";
import { parseHistory } from "../../src/specifications/history/formats/history-file.ts";
import { linearize } from "../../src/specifications/history/linearizability/linearize.ts";
import {
  builtInSpecifications,
  withInitialValue,
} from "../../src/specifications/history/objects/specifications.ts";
import { recordedHistory } from "../recorded-history.ts";

test("the history of the benchmark has all its calls, and is linearizable", () => {
  const { recording, object } = withInitialValue(
    builtInSpecifications.find(({ name }) => name === "kv")!,
    "",
  );
  const { history } = parseHistory(recordedHistory(500, 1), { file: "history.txt", recording });
  expect(history.filter(({ kind }) => kind === "complete")).toHaveLength(500);
  expect(linearize(history, object).kind).toBe("linearizable");
});
