import { expect, test } from "vitest";
import { parseJoinedHistory } from "../../formats/history-file.ts";
import { builtInSpecifications } from "../../objects/specifications.ts";

const { recording } = builtInSpecifications.find(({ name }) => name === "register")!;
const join = (files: Record<string, string>, endsAreEnough = false) =>
  parseJoinedHistory(
    Object.entries(files).map(([file, text]) => ({ file, text })),
    { recording, endsAreEnough },
  );
const write = '{"method": "write", "args": [1], "invoked": 1, "returned": 2}';

test("events of joined files are ordered by time, whatever their format and their own indices", () => {
  const { history, files, lines } = join({
    "a.edn": "{:type :invoke :f :read :time 1 :index 0}\n{:type :ok :value 1 :time 4 :index 1}",
    "idle.jsonl": "",
    "b.csv": "type,f,value,time,index\ninvoke,write,1,2,0\nok,write,1,3,1",
  });
  expect(history).toMatchObject([
    { client: "a", invoked: 0, returned: 3 },
    { client: "b", invoked: 1, returned: 2 },
  ]);
  expect(files).toEqual(["a.edn", "b.csv", "b.csv", "a.edn"]);
  expect(lines).toEqual([1, 2, 3, 2]);
});

test.each([
  [
    ["run1/client-3/v2.json", "run1/client-12/v2.json"],
    ["3", "12"],
  ],
  [
    ["ann/calls.json", "bob/calls.json"],
    ["ann/calls.json", "bob/calls.json"],
  ],
])("the files %j without clients get the clients %j", (files, clients) => {
  const { history } = join(Object.fromEntries(files.map((file) => [file, write])));
  expect(history.map(({ client }) => client)).toEqual(clients);
});

test.each([false, true])(
  "joined files get separate clients if clients of the same name overlap in time",
  (endsAreEnough) => {
    const read = (from: number, to: number) =>
      `{:process 0 :type :invoke :f :read :time ${from}}\n{:process 0 :type :ok :value nil :time ${to}}
     {:process :nemesis :type :info :time ${to}}`;
    const clientsOf = (later: string) =>
      join({ "n1.edn": read(1, 3), "n2.edn": later }, endsAreEnough).history.map(({ client }) => client);
    expect(clientsOf(read(2, 4))).toEqual(["1/0", "2/0"]);
    expect(clientsOf(read(4, 5))).toEqual(["0", "0"]);
  },
);

test("joined files of whole operations get separate clients if those of one name overlap", () => {
  const named = write.replace("{", '{"client": 0, ');
  const { history } = join({ "east.json": named, "west.json": named });
  expect(history.map(({ client }) => client)).toEqual(["east/0", "west/0"]);
});

test("events without times cannot be joined", () => {
  const events = "{:type :invoke :f :read}\n{:type :ok :value 1}";
  expect(() => join({ "a.edn": events, "b.edn": events })).toThrow("a.edn:1:1: nothing orders the events");
});

test("a mistake in a joined file is reported at its place in that file", () => {
  const wrong = `\n${write.replace("write", "wrote")}`;
  expect(() => join({ "a.json": write, "b.json": wrong })).toThrow("b.json:2:12: an unknown method");
});
