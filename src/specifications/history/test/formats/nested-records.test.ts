import { expect, test } from "vitest";
import { parseHistory } from "../../formats/history-file.ts";
import { builtInSpecifications } from "../../objects/specifications.ts";

const { recording } = builtInSpecifications.find(({ name }) => name === "register")!;

const results = `{"test": "register", "nodes": ["n1"], "results": {"ops": [
  {"process": 0, "type": "invoke", "f": "write", "value": 1},
  {"process": 0, "type": "ok", "f": "write", "value": 1}
]}}`;

test("events nested in the results of a test are found, with their lines", () => {
  const { history, lines } = parseHistory(results, { file: "results.json", recording });
  expect(history).toMatchObject([{ kind: "complete", method: "write", args: [1] }]);
  expect(lines).toEqual([2, 3]);
  const edn = '{:name "register"\n :history [{:process 0, :type :invoke, :f :read}]}';
  expect(parseHistory(edn, { file: "test.edn", recording }).history).toMatchObject([{ kind: "pending" }]);
});

test("a mistake in nested events is reported at its place in the file", () => {
  const wrong = results.replace('"ok"', '"okay"');
  expect(() => parseHistory(wrong, { file: "results.json", recording })).toThrow(
    "results.json:3:26: an event of type okay; write invoke, ok, fail or info",
  );
});

test("a file with two nested lists of events is refused", () => {
  const two = `{"a": ${results}, "b": ${results}}`;
  expect(() => parseHistory(two, { file: "results.json", recording })).toThrow(
    "results.json:1:1: this is neither an event nor a whole operation; write process, type, f and value, or client, method, args, result, invoked and returned",
  );
});

test.each(["c1 put x 1\nc1 put x 2", "who,op,start\nc1,read,1"])(
  "a history in an unknown format is reported as such: %j",
  (text) => {
    expect(() => parseHistory(text, { file: "a.log", recording })).toThrow(
      /^a\.log:1:1: this is no history in a format that is known; write one event a line, such as \{"process": 0, /,
    );
  },
);
