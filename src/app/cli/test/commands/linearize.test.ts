import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { expectRefused, folder, muchado } from "../fixtures/command.ts";
import { box, events, good } from "../fixtures/histories.ts";

describe("muchado linearize", () => {
  test("reads standard input, and answers on standard output", async () => {
    const { exitCode, stdout, stderr } = await muchado(["linearize", "-", "--spec", "register"], {
      cwd: folder(),
      meanwhile: (child) => child.stdin!.end(good),
    });
    expect(stdout).toMatch(/^linearizable - \(register\): 2 operations, 2 clients, one configuration, /);
    expect([exitCode, stderr]).toEqual([0, ""]);
  });

  test("compares with an ADO of a program", async () => {
    const cwd = folder({
      "bad.edn": "{:process 0 :type :invoke :f :read} {:process 0 :type :ok :value 7}",
      "box.ado": box,
    });
    const { exitCode, stdout } = await muchado(["linearize", "bad.edn", "--spec", "box.ado:Box"], { cwd });
    expect(stdout).toContain(
      "  1. At first the state is v = 0, and the next, read() by 0, would answer 0, not\n",
    );
    expect(exitCode).toBe(1);
  });

  test("judges all histories of a folder, and counts them", async () => {
    const cwd = folder({
      "a.jsonl": good,
      "b.txt": "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t0",
      "c.edn": "{:process",
      "notes.md": "none",
    });
    const { exitCode, stdout, stderr } = await muchado(["linearize", ".", "--spec", "register", "--quiet"], {
      cwd,
    });
    expect(stdout).toMatch(/^linearizable a\.jsonl .*\n.*\nnot linearizable b\.txt /);
    expect(stdout).toContain("\n  If the object began with 0, say so: --initial 0\n");
    expect(stdout).toMatch(/\n3 histories: 1 linearizable, 1 not linearizable, 1 unreadable\n$/);
    expect(stderr).toBe("muchado: c.edn:1:1: the bracket { is not closed; write } at its end\n");
    expect(exitCode).toBe(64);
    const json = await muchado(["linearize", "a.jsonl", "b.txt", "c.edn", "--spec=register", "--json"], {
      cwd,
    });
    const document = JSON.parse(json.stdout);
    expect(schemaErrors("linearize", document)).toBeNull();
    expect(document.histories).toMatchObject([
      { history: "a.jsonl", exitCode: 0 },
      { history: "b.txt", exitCode: 1, explanation: { initial: 0 } },
      { history: "c.edn", exitCode: 64 },
    ]);
  });
});

test("linearize exits with 64 for a broken history, and names the place", async () => {
  const cwd = folder({ "h.jsonl": '{"process":0,"type":"invoke","f":"read"}\n{"process":0,' });
  const message = 'h.jsonl:2:14: a field without a name; write "name": value';
  await expectRefused(["linearize", "h.jsonl", "--spec", "register"], message, { cwd });
});

test("linearize blames a specification that throws, and names the place", async () => {
  const cwd = folder({
    "h.jsonl": events("0 invoke read", "0 ok read 1"),
    "box.ado": "ADO Box {\n  shared v : option int := None;\n  method read() { return the(this.v); }\n}",
  });
  const { exitCode, stderr } = await muchado(["linearize", "h.jsonl", "--spec", "box.ado", "--quiet"], {
    cwd,
  });
  expect(stderr).toMatch(/^muchado: the specification or the tool is at fault: box\.ado:3:26: /);
  expect(exitCode).toBe(70);
});
