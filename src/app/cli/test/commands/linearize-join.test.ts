import { expect, test } from "vitest";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { folder, muchado } from "../fixtures/command.ts";

test("a stale read across two clients' history files gives a warning, and a violation with --join", async () => {
  const cwd = folder({
    "ann.jsonl":
      '{"client": "ann", "method": "put", "args": ["door", "open"], "invoked": 10, "returned": 20}',
    "bob.jsonl":
      '{"client": "bob", "method": "get", "args": ["door"], "result": null, "invoked": 30, "returned": 40}',
  });
  const alone = await muchado(["linearize", ".", "--spec=kv"], { cwd });
  expect(alone.stderr).toMatch(/warning: ann\.jsonl and bob\.jsonl look like parts of one run, .* --join\n$/);
  const joined = await muchado(["linearize", ".", "--spec=kv", "--join", "--json"], { cwd });
  const document = JSON.parse(joined.stdout);
  expect(schemaErrors("linearize", document)).toBeNull();
  expect(document).toMatchObject({
    exitCode: 1,
    explanation: { file: "bob.jsonl", line: 1 },
    repeat: "muchado linearize . --join --spec kv",
  });
});

test.for([
  ["all call their client 0", ":process 0"],
  ["name no client", ""],
])("files that %s get the warning about --join", async ([, process]) => {
  const skew = (read: string, written: string) =>
    `{:type :ok ${process} :value [[:r ${read} nil] [:w ${written} 1]]}\n{:type :ok ${process} :value []}`;
  const cwd = folder({ "a.edn": skew(":x", ":y"), "b.edn": skew(":y", ":x") });
  const { stderr } = await muchado(["linearize", ".", "--consistency=serializable"], { cwd });
  expect(stderr).toContain("a.edn and b.edn look like parts of one run");
});
