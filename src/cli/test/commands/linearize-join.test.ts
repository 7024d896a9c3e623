import { expect, test } from "vitest";
import { schemaErrors } from "../../../report/test/fixtures/schemas.ts";
import { folder, muchado } from "../fixtures/command.ts";

test("files of one client each pass alone with a warning, and show a stale read with --join", async () => {
  const cwd = folder({
    "ann.jsonl":
      '{"client": "ann", "method": "put", "args": ["door", "open"], "invoked": 10, "returned": 20}',
    "bob.jsonl":
      '{"client": "bob", "method": "get", "args": ["door"], "result": null, "invoked": 30, "returned": 40}',
  });
  const alone = await muchado(["linearize", ".", "--spec=kv"], { cwd });
  expect(alone.stderr).toMatch(/warning: ann\.jsonl and bob\.jsonl have no client in common, .* --join\n$/);
  const joined = await muchado(["linearize", ".", "--spec=kv", "--join", "--json"], { cwd });
  const document = JSON.parse(joined.stdout);
  expect(schemaErrors("linearize", document)).toBeNull();
  expect(document).toMatchObject({
    exitCode: 1,
    explanation: { file: "bob.jsonl", line: 1 },
    repeat: "muchado linearize . --join --spec kv",
  });
});
