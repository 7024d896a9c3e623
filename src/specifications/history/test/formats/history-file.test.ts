import { describe, expect, test } from "vitest";
import * as files from "../../formats/history-file.ts";
import { linearize } from "../../linearizability/linearize.ts";
import { builtInSpecifications } from "../../objects/specifications.ts";
import type { History } from "../../operations/history.ts";
import { recordingOf, shapes } from "../../operations/recording.ts";

const [register, store] = builtInSpecifications.map(({ recording }) => recording);
const ofRegister = { file: "h.jsonl", recording: register! };
const ofStore = { file: "h.jsonl", recording: store! };

const parseHistory = (text: string, options: files.HistoryFileOptions) =>
  files.parseHistory(text, options).history;

const writeAndRead: History = [
  { kind: "complete", client: "0", method: "write", args: [1], invoked: 0, returned: 2, result: null },
  { kind: "complete", client: "1", method: "read", args: [], invoked: 1, returned: 3, result: 1 },
];

describe("events in JSON lines", () => {
  test("become operations by process", () => {
    const text = `
      {"process": 0, "type": "invoke", "f": "write", "value": 1}
      {"process": 1, "type": "invoke", "f": "read", "value": null}
      {"process": 0, "type": "ok", "f": "write", "value": 1}
      {"process": 1, "type": "ok", "f": "read", "value": 1}
    `;
    expect(parseHistory(text, ofRegister)).toEqual(writeAndRead);
    expect(parseHistory(text, ofRegister)).toEqual(writeAndRead);
  });

  test("may stand in one list", () => {
    const text =
      '[{"process":0,"type":"invoke","f":"write","value":1},{"process":1,"type":"invoke","f":"read"},' +
      '{"process":0,"type":"ok"},{"process":1,"type":"ok","value":1}]';
    expect(parseHistory(text, ofRegister)).toEqual(writeAndRead);
  });

  test("did not happen if their type is fail, may have if it is info, and the client may go on", () => {
    const text = `
      {"process": "a", "type": "invoke", "f": "cas", "value": [1, 2]}
      {"process": "a", "type": "fail"}
      {"process": "a", "type": "invoke", "f": "cas", "value": [3, 4]}
      {"process": "a", "type": "info"}
      {"process": "a", "type": "invoke", "f": "cas", "value": [5, 6]}
      {"process": "a", "type": "ok", "value": [5, 6]}
      {"process": "a", "type": "invoke", "f": "cas", "value": [7, 8]}
      {"process": "a", "type": "ok", "value": false}
    `;
    const cas = { client: "a", method: "cas" };
    expect(parseHistory(text, ofRegister)).toEqual([
      { kind: "pending", ...cas, args: [3, 4], invoked: 2, abandoned: 3 },
      { kind: "complete", ...cas, args: [5, 6], invoked: 4, returned: 5, result: true },
      { kind: "complete", ...cas, args: [7, 8], invoked: 6, returned: 7, result: false },
    ]);
  });

  test("have keys that are arguments of a store and instances of a register", () => {
    const text = `
      {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1}
      {"process": 0, "type": "ok", "f": "write", "key": "x", "value": 1}
    `;
    expect(parseHistory(text, ofStore)).toMatchObject([{ method: "put", args: ["x", 1] }]);
    expect(parseHistory(text, ofRegister)).toMatchObject([{ method: "write", args: [1], instance: "x" }]);
  });

  test("have different keys even if only the types of the keys differ", () => {
    const text = `
      {"process": 0, "type": "invoke", "f": "write", "key": 1, "value": 1}
      {"process": 1, "type": "invoke", "f": "read", "key": "1"}
    `;
    expect(parseHistory(text, ofRegister)).toMatchObject([{ instance: "1" }, { instance: '"1"' }]);
  });

  test("give an empty history if there are none, or only failed calls and nemesis events", () => {
    const nothing = [
      "[]",
      '{"process":"nemesis","type":"info","f":"start"}',
      '{"process":0,"type":"invoke","f":"write","value":1} {"process":0,"type":"fail"}',
    ];
    for (const text of nothing) expect(parseHistory(text, ofRegister)).toEqual([]);
    expect(linearize([], builtInSpecifications[0]!.object)).toMatchObject({ kind: "linearizable" });
  });

  test("keep integers of any size apart", () => {
    const text = '{"process":0,"type":"invoke","f":"write","value":9007199254740993}';
    expect(parseHistory(text, ofRegister)).toMatchObject([{ args: [9007199254740993n] }]);
  });

  test("of a custom object take their value as the list of arguments", () => {
    const recording = recordingOf("instance", { set: { shape: shapes.call } });
    const text =
      '{"process":0,"type":"invoke","f":"set","value":["a","x"]} {"process":0,"type":"ok","value":"was b"}';
    expect(parseHistory(text, { file: "h.jsonl", recording })).toMatchObject([
      { method: "set", args: ["a", "x"], result: "was b" },
    ]);
  });
});

describe("whole operations in JSON lines", () => {
  test("are put in order by their times", () => {
    const text = `
      {"client": 1, "method": "read", "args": [], "result": 1, "invoked": 15, "returned": 30.5}
      {"client": 0, "method": "write", "args": [1], "invoked": 10, "returned": 20}
    `;
    expect(parseHistory(text, ofRegister)).toEqual(writeAndRead);
  });

  test("are pending without returned, until their client calls again", () => {
    const text = `
      {"client": 0, "method": "write", "args": [1], "invoked": 10}
      {"client": 0, "method": "read", "result": 0, "invoked": 12, "returned": 13}
      {"client": 1, "method": "write", "args": [2], "invoked": 14, "returned": null}
    `;
    expect(parseHistory(text, ofRegister)).toMatchObject([
      { kind: "pending", method: "write", args: [1], invoked: 0, abandoned: 1 },
      { kind: "complete", method: "read", invoked: 2, returned: 3, result: 0 },
      { kind: "pending", method: "write", args: [2], invoked: 4 },
    ]);
  });

  test("overlap when the clock cannot tell, but those of one client follow each other", () => {
    const operation = (client: string, result: number, invoked: number, returned: number) =>
      JSON.stringify({ client, method: "read", result, invoked, returned });
    const lines = [
      operation("a", 1, 5, 5),
      operation("a", 2, 5, 5),
      operation("b", 3, 5, 6),
      operation("c", 4, 4, 5),
    ];
    const history = parseHistory(lines.join("\n"), ofRegister);
    const [c, a1, b, a2] = history;
    expect(history).toMatchObject([{ result: 4 }, { result: 1 }, { result: 3 }, { result: 2 }]);
    for (const operation of [c, a1, b, a2])
      if (operation?.kind !== "complete") throw new Error("all returned");
    const moments = history.flatMap((op) => (op.kind === "complete" ? [op.invoked, op.returned] : []));
    expect(moments).toEqual([0, 5, 1, 3, 2, 7, 4, 6]);
  });

  test("have nanoseconds since 1970 as exact times", () => {
    const text = `
      {"client": 0, "method": "write", "args": [1], "invoked": 1700000000000000002, "returned": 1700000000000000004}
      {"client": 1, "method": "read", "result": 1, "invoked": 1700000000000000003, "returned": 1700000000000000005}
    `;
    expect(parseHistory(text, ofRegister)).toEqual(writeAndRead);
  });

  test("name the key as the first argument of a store, or as key", () => {
    const text = `
      {"client": 0, "method": "set", "args": ["x", 1], "invoked": 1, "returned": 2}
      {"client": 0, "method": "get", "key": "x", "result": 1, "invoked": 3, "returned": 4}
    `;
    expect(parseHistory(text, ofStore)).toMatchObject([
      { method: "put", args: ["x", 1], result: null },
      { method: "get", args: ["x"], result: 1 },
    ]);
  });
});

describe("events in EDN", () => {
  const ofEdn = { ...ofRegister, file: "history.edn" };

  test("are read as Jepsen writes them, one map a line", () => {
    const text = `
      {:type :invoke, :f :write, :value 1, :time 3291485317, :process 0, :index 0}
      {:type :info, :f :start, :value nil, :process :nemesis, :index 1}
      {:type :invoke, :f :read, :value nil, :time 3296209422, :process 1, :index 2} ; a comment
      {:type :ok, :f :write, :value 1, :time 3306545279, :process 0, :index 3}
      {:type :info, :f :start, :value {:isolated #{"n1" "n2"}}, :process :nemesis, :index 4}
      {:type :ok, :f :read, :value 1, :time 3316545279, :process 1, :index 5}
    `;
    expect(parseHistory(text, ofEdn)).toEqual(writeAndRead);
    expect(parseHistory(`; from a pipe\n${text}`, { ...ofEdn, file: "-" })).toEqual(writeAndRead);
  });

  test("are read from tagged records in one vector, whatever else these hold", () => {
    const text = `[
      #jepsen.history.Op{:index 0, :time 0, :type :invoke, :process 0, :f :write, :value 1}
      #jepsen.history.Op{:index 1, :time 1, :type :invoke, :process 1, :f :read, :value nil}
      #_ #jepsen.history.Op{:type :unreadable}
      #jepsen.history.Op{:index 2, :time 2, :type :ok, :process 0, :f :write, :value 1, :node "n1"
        :extra [1.5e3 -2M 7N 1/2 \\a \\newline \\( foo/bar ##NaN #inst "2024-01-01" #"a\\d" () "a\\"\\u0041\\n" {[1 2] #{}}]}
      #jepsen.history.Op{:index 3, :type :ok, :process 1, :f :read, :value 1, :exception {:via [{:type java.net.X}]}}]`;
    expect(parseHistory(text, ofEdn)).toEqual(writeAndRead);
  });

  test("have keywords read as their names, unless a string or symbol has the same name", () => {
    const written = (...values: string[]): unknown[] => {
      const text = values
        .map((value, i) => `{:process ${i} :type :invoke :f :write :value ${value}}`)
        .join("\n");
      return parseHistory(text, { ...ofEdn, hasKeyPairs: false }).map(({ args }) => args[0]);
    };
    expect(written(":a", "b", "{:c 1.0}")).toEqual(["a", "b", { c: 1 }]);
    expect(written(":a", '"a"', "a", "[:b a]")).toEqual([":a", "a", "'a", ["b", "'a"]]);
    expect(written(":a", '"a"', '":a"')).toEqual(["::a", "a", ":a"]);
    expect(written("1", "1.0", "2.0", "1.5")).toEqual([1, { "#number": "1.0" }, 2, 1.5]);
  });

  const paired = `
    {:process 0 :type :invoke :f :write :value [:x 1]} {:process 0 :type :ok :f :write :value [:x 1]}
    {:process 0 :type :invoke :f :read :value [:y nil]} {:process 0 :type :ok :f :read :value [:y nil]}
    {:process 0 :type :invoke :f :cas :value [:x [1 2]]} {:process 0 :type :ok :f :cas :value [:x [1 2]]}
  `;

  test("with a key in each value are recognized", () => {
    expect(parseHistory(paired, ofEdn)).toMatchObject([
      { instance: "x", method: "write", args: [1] },
      { instance: "y", method: "read", args: [], result: null },
      { instance: "x", method: "cas", args: [1, 2], result: true },
    ]);
    expect(parseHistory(paired, { ...ofStore, file: "history.edn" })).toMatchObject([
      { method: "put", args: ["x", 1] },
      { method: "get", args: ["y"], result: null },
      { method: "cas", args: ["x", 1, 2], result: true },
    ]);
  });

  test("take [:x [1 2]] as a register's value unless hasKeyPairs makes it a key and a value", () => {
    const text = "{:process 0 :type :invoke :f :write :value [:x [1 2]]}";
    expect(parseHistory(text, ofEdn)).toMatchObject([{ args: [["x", [1, 2]]] }]);
    expect(parseHistory(text, { ...ofEdn, hasKeyPairs: true })).toMatchObject([
      { instance: "x", args: [[1, 2]] },
    ]);
    const keyed = "{:process 0 :type :invoke :f :read :value [:x nil]}";
    expect(parseHistory(keyed, ofEdn)).toMatchObject([{ instance: "x", args: [] }]);
    expect(() => parseHistory(keyed, { ...ofEdn, hasKeyPairs: false })).toThrow(
      '["x",null] is not what read takes',
    );
  });

  test("of a register whose second value is stale are found not linearizable", () => {
    const text = paired.replace(":value [:y nil]}\n", ":value [:y 7]}\n");
    expect(linearize(parseHistory(text, ofEdn), builtInSpecifications[0]!.object)).toMatchObject({
      kind: "not-linearizable",
      part: { name: "y" },
    });
  });
});
