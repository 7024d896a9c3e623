import { expect, test } from "vitest";
import { parseHistory } from "../../formats/history-file.ts";
import { builtInSpecifications } from "../../objects/specifications.ts";

test("failed calls are listed beside the history, since a read may show what they wrote", () => {
  const text = `
    {"process": "a", "type": "invoke", "f": "write", "value": 7}
    {"process": "a", "type": "fail"}
    {"process": "b", "type": "invoke", "f": "write", "value": 8}
  `;
  const { recording } = builtInSpecifications.find(({ name }) => name === "register")!;
  const recorded = parseHistory(text, { file: "h.jsonl", recording });
  expect(recorded.failed).toEqual([{ client: "a", method: "write", args: [7], invoked: 0 }]);
  expect(recorded.history).toMatchObject([{ client: "b", args: [8], invoked: 2 }]);
  expect(recorded.lines).toEqual([2, 3, 4]);
});
