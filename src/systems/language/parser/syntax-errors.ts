/** Composes the messages and hints for unexpected tokens. */

import { didYouMean } from "../../../base/suggestion.ts";
import { shortenForHint } from "../syntax/lexer.ts";
import { declarationKeywords, reservedWords, type Token } from "../syntax/tokens.ts";

/**
 * The error for `found` in the place of an `expected` token. `rule` is the rule being parsed, and `before` the previous
 * token.
 */
export function unexpectedTokenError(
  rule: string,
  expected: readonly string[],
  found: Token,
  before: Token,
): { message: string; hint?: string } {
  const last = expected.at(-1)!;
  const list = expected.length > 1 ? `${expected.slice(0, -1).join(", ")} or ${last}` : last;
  const what = found.text === "" ? "the end of the file" : `\`${shortenForHint(found.text)}\``;
  const hint = hintFor(rule, expected, found, before);
  return { message: `expected ${list} but found ${what}`, ...(hint === undefined ? {} : { hint }) };
}

const opensMember: ReadonlySet<string> = new Set([...declarationKeywords, "method", "proc", "shared"]);

const END_STATEMENTS = "statements end with `;`";

/** The usual cause of what was found. The most specific one comes first. */
function hintFor(rule: string, expected: readonly string[], found: Token, before: Token): string | undefined {
  const mayEnd = expected.includes("`;`");
  if (found.text === "") return mayEnd ? END_STATEMENTS : "something opened before is never closed";
  return (
    (mayEnd && expected.length === 1 ? hintAfterStatement(found, before) : undefined) ??
    hintOnOperator(found, before) ??
    hintOnBrackets(rule, expected, found) ??
    hintOnWord(rule, expected, found, before) ??
    usualForms.get(rule) ??
    (mayEnd ? END_STATEMENTS : undefined)
  );
}

function hintAfterStatement({ kind, span }: Token, before: Token): string | undefined {
  if (span.line > before.span.line) return END_STATEMENTS;
  if (kind === ",") return "a statement assigns one thing: `x := 1; y := 2;`";
  if (kind === "{") return "only `if`, `while` and `for` have a body: `if (…) { … }`";
  return undefined;
}

function hintOnOperator({ kind, text }: Token, before: Token): string | undefined {
  if (kind === "*" && before.kind === "*") return "a power is written out: `x * x`";
  if (kind === "in" || text === "not")
    return "look at one entry, `xs[k]`, or go through all: `for x in xs { … }`";
  if (kind === "|") return "or is written `||`";
  if (kind === "/=") return "not equal is written `!=`";
  return undefined;
}

function hintOnBrackets(rule: string, expected: readonly string[], { kind }: Token): string | undefined {
  if (expected.includes("an expression") && kind === "{")
    return "an empty list or map is `[]`, and a record is written `Name { field: value }`";
  if (expected.includes("`}`") && opensMember.has(kind)) return "a `}` is missing before it";
  if (expected.includes("`}`") && kind === "}") return "there is one `}` too many";
  if (kind === "else") return "`else` follows the `}` of an `if`";
  if (rule === "list" && kind === ":")
    return "a list has the keys 0, 1, …; a method writes entries with others: `this.xs[key] := value;`";
  if (rule === "block" && expected.includes("`{`")) return "a body stands in braces: `{ … }`";
  return undefined;
}

function hintOnWord(
  rule: string,
  expected: readonly string[],
  found: Token,
  before: Token,
): string | undefined {
  const { kind, text, span } = found;
  if (expected.includes("a name") && reservedWords.has(kind))
    return `\`${text}\` is a word of the language: choose another name`;
  if (before.kind === "number" && before.span.end === span.start) {
    if (kind === ".") return "numbers are whole";
    if (kind === "name") return "a name begins with a letter, and a number has digits only";
  }
  if (expected.includes("`;`") && foreignWords.has(before.text)) return foreignWords.get(before.text);
  if (kind !== "name") return undefined;
  return didYouMean(text, alternativesTo(rule, expected)) ?? foreignWords.get(text);
}

/** The words that could have stood there. */
function alternativesTo(rule: string, expected: readonly string[]): string[] {
  const statements = rule === "block" ? ["if", "while", "for", "break", "continue", "return"] : [];
  const labels = expected.map((label) => label.replaceAll("`", "")).filter((label) => /^\w+$/.test(label));
  return [...labels, ...statements];
}

/** Hints for the keywords of other languages. */
const foreignWords = new Map([
  ...["class", "struct", "interface", "module", "contract", "object", "MODULE", "type"].map(
    (word) =>
      [word, "an object is written `ADO Name { … }`, a record `record Name { field : type; }`"] as const,
  ),
  ...["def", "fn", "func", "function", "fun", "action", "operation"].map(
    (word) => [word, "write `method m(x, y) { … }` in an ADO, `proc p(x, y) { … }` in a DApp"] as const,
  ),
  ...["switch", "match", "case", "when"].map(
    (word) => [word, "write `if (…) { … } else if (…) { … } else { … }`"] as const,
  ),
  ...["do", "repeat", "until", "loop"].map((word) => [word, "write `while (…) { … }`"] as const),
  ...["import", "from", "EXTENDS", "require", "include"].map(
    (word) => [word, 'another file is imported with `import "counter.ado";`'] as const,
  ),
  ["package", "a file stands for itself: leave this out"],
  ...["await", "async", "new", "go", "pass"].map((word) => [word, `leave out \`${word}\``] as const),
  ...["invariant", "property", "lemma", "temporal", "INVARIANT", "THEOREM", "PROPERTY"].map(
    (word) => [word, "write `theorem name: always App predicate given clients = 2, …;`"] as const,
  ),
  ...["throw", "raise", "assert", "panic"].map(
    (word) => [word, "a body is left with `return;`; what must hold stands in a theorem"] as const,
  ),
  ...["VARIABLES", "VARIABLE", "state"].map(
    (word) => [word, "a field is written `shared x : type := value;` in an ADO"] as const,
  ),
]);

const usualForms = new Map([
  ["assigning", "a condition does not assign; equality is `==`"],
  ["member", "a field is written `x.f`, and numbers are whole"],
  ["whole-condition", "the whole condition stands in parentheses: `if ((a) && (b)) { … }`"],
  ["declaration", "a file is made of ADO, DApp, theorem, enum, record and const declarations"],
  ["ado", "an object is written `ADO Name { shared x : type := value; method m(args) { … } }`"],
  ["shared", "a field is written `shared x : type := value;`"],
  [
    "variable",
    "a field is written `shared x : type := value;`, a client's own variable `var x : type := value;`",
  ],
  ["dapp", "an application is written `DApp Name(o: Type) { var x := value; proc p(args) { … } }`"],
  ["objectParameter", "an object is written `name: Type`, a family `rm_1: RM, ..., rm_n: RM`"],
  ["initialValue", "an object with first values of its own is written `a: Account(balance := 5)`"],
  ["procedure", "write `method m(x, y) { … }` or `proc p(x, y) { … }`"],
  ["parameter", "a parameter is `x` or `x : type`"],
  ["enumeration", "write `enum Name { FIRST, SECOND }`"],
  ["recordType", "write `record Name { field : type; }`"],
  ["recordField", "write `record Name { field : type; }`"],
  ["record", "a record value is written `Name { field: value }`"],
  ["recordEntry", "a record value is written `Name { field: value }`"],
  ["constant", "write `const N = 2;`"],
  ["typeAtom", "types are int, N, bool, string, option T, T * T, [T], and names of records and enumerations"],
  ["type", "types are int, N, bool, string, option T, T * T, [T], and names of records and enumerations"],
  ["condition", "a condition stands in parentheses: `if (x == 1) { … }`"],
  ["for", "write `for i in 0..N { … }` or `for x in [a, b] { … }`"],
  ["binding", "write `forall c, d: …`, `forall i in 0..n: …` or `exists rm in [rm_1, ..., rm_n]: …`"],
  ["quantifier", "write `forall c, d: …`, `forall i in 0..n: …` or `exists rm in [rm_1, ..., rm_n]: …`"],
  [
    "claim",
    "write `App implements Spec`, `App returns`, `every App returns`, or `always`, `never` or `sometimes App predicate`",
  ],
  ["theorem", "write `theorem name: App implements Spec given clients = 2, each set(1) | get(), times = 3;`"],
  ["given", "given takes `bound = number`, `each call() | call()` and `client 1 call() then call()`"],
  ["setting", "a bound is written `clients = 2`"],
  ["client", "write `client 1 set(1) then get()`"],
  ["workloadCall", "a workload is made of calls: `each set(1) | get()`"],
  ["atom", "an expression is a value, a name, a call, or one in parentheses"],
]);
