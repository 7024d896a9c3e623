import { describe, expect, it } from "vitest";
import { parseAndCheckProgram } from "../read-program.ts";

const ado = "ADO C { shared n : int := 0; method add(x) { this.n := this.n + x; return this.n; } }\n";
const dapp = "DApp P(c: C) { proc add(x) { return c.add(x)!; } }\n";
const theorem = "theorem t: P implements C given clients = 1, each add(1), times = 1;\n";

/** The places of all errors, with what was found there and the hint. */
const errorsOf = (source: string) =>
  parseAndCheckProgram(source, "wrong.ado").errors.map(({ line, column, message, hint }) => [
    `${line}:${column}`,
    message.replace(/^expected .* but /, ""),
    hint,
  ]);

describe("a declaration whose keyword is misspelt", () => {
  it.each([
    ["in small letters", `${ado}${dapp.replace("DApp", "dapp")}${theorem}`, "2:1", "dapp", "DApp"],
    ["in other letters", `${ado}${ado.replace("ADO C", "Ado X")}${dapp}${theorem}`, "2:1", "Ado", "ADO"],
    ["at the end of the file", `${ado}${dapp}${theorem.replace("t", "T")}`, "3:1", "Theorem", "theorem"],
    ["at the beginning of the file", `recrod R { n : int; }\n${ado}`, "1:1", "recrod", "record"],
  ])("gets an error at that keyword: %s", (_, source, at, found, meant) => {
    expect(errorsOf(source)).toEqual([[at, `found \`${found}\``, `did you mean \`${meant}\`?`]]);
  });

  it("is still parsed, like the other declarations of the file", () => {
    const source = `${ado.replace("ADO", "ado")}${dapp.replace("DApp", "Dapp").replace("!;", "!")}${theorem.replace("theorem", "theorm")}`;
    expect(errorsOf(source).map(([at, , hint]) => [at, hint])).toEqual([
      ["1:1", "did you mean `ADO`?"],
      ["2:1", "did you mean `DApp`?"],
      ["2:46", "statements end with `;`"],
      ["3:1", "did you mean `theorem`?"],
    ]);
  });

  it("causes no errors in what follows, even if the keyword cannot be guessed", () => {
    const source = `${ado}${dapp.replace("DApp", "class")}${theorem.replace("C given", "C, given")}`;
    expect(errorsOf(source).map(([at, found]) => [at, found])).toEqual([
      ["2:1", "found `class`"],
      ["3:26", "found `,`"],
    ]);
  });
});

it("A map that is written with its keys gets a hint on how to give them", () => {
  const hint = "a list has the keys 0, 1, …; a method writes entries with others: `this.xs[key] := value;`";
  expect(errorsOf('ADO X {\n  shared left : [int] := ["tea": 1];\n}\n')).toEqual([
    ["2:32", "found `:`", hint],
  ]);
});

describe("unbalanced braces", () => {
  const tooMany = (at: string) => [[at, "there is one `}` too many", "take it out, or open what it closes"]];

  it("an extra closing brace is reported where it stands", () => {
    expect(errorsOf(`${ado}}\n${dapp}${theorem}`)).toEqual(tooMany("2:1"));
    expect(errorsOf(`${ado}${dapp}${theorem}}`)).toEqual(tooMany("4:1"));
    expect(errorsOf(`${ado.replace("method", "} method")}${dapp}${theorem}`)).toEqual(tooMany("1:30"));
  });

  it("a missing closing brace is reported before the next declaration", () => {
    const missing = "a `}` is missing before it";
    expect(errorsOf(`${ado}${dapp.replace("} }", "}")}${theorem}`)).toEqual([
      ["3:1", "found `theorem`", missing],
    ]);
    expect(errorsOf(`${ado.replace("} }", "")}${dapp}${theorem}`)).toEqual([
      ["2:1", "found `DApp`", missing],
    ]);
  });

  it("a missing opening brace is not also reported as an extra closing one", () => {
    expect(errorsOf(`${ado}${dapp.replace(") {", ")")}${theorem}`).map(([at]) => at)).toEqual(["2:14"]);
    expect(errorsOf(`${ado.replace("(x) {", "(x)")}${dapp}${theorem}`).map(([at]) => at)).toEqual(["1:44"]);
  });
});

describe("a missing semicolon", () => {
  it("is reported before the next declaration, not at the end of the file", () => {
    const [first] = errorsOf(`${ado}${dapp}${theorem.replace(";", "")}${theorem.replace("t:", "u:")}`);
    expect(first!.slice(0, 2)).toEqual(["3:68", "found `theorem`"]);
    expect(errorsOf(`const N = 2\n${ado}`)[0]!.slice(0, 2)).toEqual(["1:12", "found `ADO`"]);
  });
});

describe("a member of the wrong kind", () => {
  it("is one error, at its keyword", () => {
    expect(errorsOf(`${ado}${dapp.replace("proc", "method")}`)).toEqual([
      ["2:16", "`method` belongs into an ADO", "write `proc` instead"],
    ]);
    expect(errorsOf(ado.replace("shared", "var"))).toEqual([
      ["1:9", "`var` belongs into a DApp", "write `shared` instead"],
    ]);
  });

  it("is reported together with the brace if it stands after the end of its declaration", () => {
    const source = `${ado}${dapp}method q() {}\n${theorem}`;
    expect(errorsOf(source).map(([at]) => at)).toEqual(["2:50", "3:1"]);
  });
});
