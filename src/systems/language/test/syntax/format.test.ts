import { readdirSync, readFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { testForAll } from "../../../../test/fixtures/for-all.ts";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { formatProgram } from "../../syntax/format.ts";
import { tokenize } from "../../syntax/lexer.ts";

const folder = new URL("../../../../../../models/applications/", import.meta.url);
const programs = readdirSync(folder, { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".ado"))
  .map((file) => readFileSync(new URL(file, folder), "utf8"));
programs.push(`import "lock.ado";
import "../kv.ado"; // a store

DApp Two(a: KV(kv := [], log := Line { who: 1, at: (2, 3) }), b: KV) {}

${programs[0]}`);

const tokensOf = (source: string): string[] => tokenize(source, () => {}).tokens.map(({ text }) => text);
const commentsOf = (source: string): string[] => source.match(/\/\/.*|\/\*[\s\S]*?\*\//g) ?? [];

describe("the formatter", () => {
  test("indents by braces, and keeps comments and aligned columns", () => {
    const text = `

// A counter.
ADO C{
shared count : int:=0;


   // All can add.
method add( n )  { return n; }
method get()     {
return this.count ; // so far
// the end
}
}
theorem t: always C count<3
given clients = 1,each add(1),
        times = 1;`;
    expect(formatProgram(text)).toBe(`// A counter.
ADO C {
  shared count : int := 0;

  // All can add.
  method add(n)  { return n; }
  method get()     {
    return this.count; // so far
    // the end
  }
}
theorem t: always C count<3
  given clients = 1, each add(1),
        times = 1;
`);
  });

  test("leaves all bundled programs as they are", () => {
    expect(programs.length).toBeGreaterThan(10);
    for (const program of programs) expect(formatProgram(program)).toBe(program);
  });

  test("gives no result for a text with unknown characters", () => {
    expect(formatProgram("ADO C { § }")).toBeUndefined();
  });

  const gap = fc.constantFrom(
    " ",
    "  ",
    "\n",
    "\n\n\n",
    "\t",
    " // so\n",
    "\r\n  ",
    " /* or */ ",
    "\n/* a\n b */\n",
  );
  testForAll([fc.constantFrom(...programs), fc.array(gap, { minLength: 1, maxLength: 50 })], {
    numRuns: scaled(15),
  })(
    "keeps all tokens and comments of a program in any layout, and a second pass changes nothing",
    (program, gaps) => {
      const scattered = tokensOf(program).reduce(
        (text, token, i) => text + token + gaps[i % gaps.length],
        "",
      );
      const formatted = formatProgram(scattered)!;
      expect(tokensOf(formatted)).toEqual(tokensOf(program));
      expect(commentsOf(formatted).length).toBe(commentsOf(scattered).length);
      expect(formatProgram(formatted)).toBe(formatted);
    },
  );
});
