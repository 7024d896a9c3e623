import { describe, expect, it } from "vitest";
import { parseAndCheckProgram } from "../../read-program.ts";

/** What is wrong with a method whose body, from column 3 of line 4 on, is `body`. */
function errorsOf(body: string) {
  const fields = 'shared count : int := 0; shared log : [int] := []; shared name : string := "";';
  const source = `ADO X {\n  ${fields}\n  method m(a) {\n  ${body}\n  }\n}\n`;
  return parseAndCheckProgram(source, "x.ado").errors.map(({ column, message, hint }) => [
    column,
    message,
    hint,
  ]);
}

describe("the syntax of other languages gets one error that says what to write instead", () => {
  it.each([
    ["if (a == 1 and a == 2) {}", 14, "`and` is no operator", "write `&&`"],
    ["if (a == 1 or a == 2) {}", 14, "`or` is no operator", "write `||`"],
    ["while (not this.count == a) {}", 10, "`not` is no operator", "write `!`"],
    ["let x := a;", 3, "there is no `let` here", "locals need no declaration: write `x := …;`"],
    ["int x := a;", 3, "there is no `int` here", "locals need no declaration: write `x := …;`"],
    ["a += 1;", 5, "there is no `+=`", "write `a := a + …;`"],
    ["a -= 1;", 5, "there is no `-=`", "write `a := a - …;`"],
    ["name := “b c”;", 11, 'a string stands between straight double quotes, `"`', 'write `"b c"`'],
    ["name := 'b';", 11, 'a string stands between straight double quotes, `"`', 'write `"b"`'],
    ["let x = a; count := x;", 3, "there is no `let` here", "locals need no declaration: write `x := …;`"],
    [
      "const x = a; count := x;",
      3,
      "there is no `const` here",
      "locals need no declaration: write `x := …;`",
    ],
    ["if (a == 1) {} elif (a == 2) {} else {}", 18, "there is no `elif`", "write `else if (…) { … }`"],
    ["count := a == 1 ? 2 : 3;", 19, "there is no `? :`", "write `if (a) { x := b; } else { x := c; }`"],
    [
      "return null;",
      10,
      "there is no `null`",
      "what is absent is `None`, what is there `Some(x)`; an operation that failed answers `FAIL`",
    ],
    ["self.count := a;", 3, "there is no `self`", "write `this`"],
    [
      'name := name + "b";',
      11,
      "`+` adds numbers, and does not join strings",
      "keep the parts side by side: `(a, b)`",
    ],
    ["log.append(a);", 3, "[int] has no operations", "write `xs[len(xs)] := x;`"],
    [
      "log := log + [a];",
      10,
      "`+` adds numbers, and does not join lists",
      "append to one: `xs[len(xs)] := x;`",
    ],
    ["return log.length;", 14, "[int] has no fields", "write `len(x)`"],
    [
      "for (let i = 0; i < 3; i++) { count := i; }",
      7,
      "expected a name but found `(`",
      "write `for i in 0..N { … }` or `for x in [a, b] { … }`",
    ],
    ["for i in range(3) {}", 12, "a method cannot call `range`", "write `for i in 0..n { … }`"],
    ["if (0 < a < 3) {}", 13, "comparisons do not chain", "write `a < b && b < c`"],
    ["if (a /\\ a == 1) {}", 9, "`/\\` is no operator", "write `&&`"],
    ["count := a; # why", 15, "`#` means nothing here", "a comment begins with `//`, and not equal is `!=`"],
    [
      "if a == 1 { count := a; }",
      6,
      "expected `(` but found `a`",
      "a condition stands in parentheses: `if (x == 1) { … }`",
    ],
    [
      "if (a == 1) && (a == 2) { count := a; }",
      15,
      "expected `{` but found `&&`",
      "the whole condition stands in parentheses: `if ((a) && (b)) { … }`",
    ],
    ["log := [1, 2,];", 15, "nothing follows this comma", "leave it out"],
    ["a++;", 4, "there is no `++`", "write `a := a + 1;`"],
    [
      "grösse := a;",
      3,
      "this name has other letters than names may",
      "names are ASCII letters, digits and `_`",
    ],
    [
      "naïve := a; a := naïve;",
      3,
      "this name has other letters than names may",
      "names are ASCII letters, digits and `_`",
    ],
    ["if (1) {}", 7, "a condition is int, not bool", "a condition is true or false, such as `x == 1`"],
    ["return this.number;", 10, "there is no field called `number`", "it has count, log, name"],
  ])("%s", (body, column, message, hint) => {
    expect(errorsOf(body)).toEqual([[column, message, hint]]);
  });

  it("but not for words that are valid names here", () => {
    expect(errorsOf("and := 1; or := and; not := - -or; return not;")).toEqual([]);
  });
});
