/** Names that mean something in other languages, and what is written here instead. A program may use them as its own; so they are
 *  looked at only where nothing has the name. */

const each = (names: readonly string[], hint: string) => names.map((name) => [name, hint] as const);

const values: ReadonlyMap<string, string> = new Map([
  ...each(
    ["null", "nil", "undefined", "NULL", "nullptr", "Null", "none", "Nothing", "NONE"],
    "what is absent is `None`, what is there `Some(x)`; an operation that failed answers `FAIL`",
  ),
  ...each(["True", "TRUE", "yes"], "write `true`"),
  ...each(["False", "FALSE", "no"], "write `false`"),
  ...each(["self"], "write `this`"),
  ...each(["console", "fmt", "System"], "leave it out: a trace shows every step with what it changed"),
  ...each(["Math"], "write it out: `if (a < b) { a := b; }`"),
]);

const functions: ReadonlyMap<string, string> = new Map([
  ...each(["range"], "write `for i in 0..n { … }`"),
  ...each(["max", "min", "abs", "Max", "Min"], "write it out: `if (a < b) { a := b; }`"),
  ...each(
    ["print", "println", "printf", "log"],
    "leave it out: a trace shows every step with what it changed",
  ),
  ...each(
    ["assert", "require", "assume"],
    "what must hold stands in a theorem: `theorem t: always App … given …;`",
  ),
  ...each(["append", "push", "Append"], "write `xs[len(xs)] := x;`"),
  ...each(["length", "size", "Len", "Cardinality"], "write `len(x)`"),
  ...each(["list", "dict", "set", "Set", "Map", "Array", "make"], "an empty list or map is `[]`"),
  ...each(["not"], "write `!(…)`"),
  ...each(
    ["str", "int", "String", "Number", "toString"],
    "a value keeps its type; several stand in a tuple: `(a, b)`",
  ),
]);

/** Hints for the members that lists, maps and strings have in other languages. */
const parts: ReadonlyMap<string, string> = new Map([
  ...each(["append", "push", "add", "push_back", "Append", "concat", "extend"], "write `xs[len(xs)] := x;`"),
  ...each(["length", "size", "len", "count", "Length"], "write `len(x)`"),
  ...each(["get", "at"], "write `xs[k]`"),
  ...each(["put", "set", "insert"], "write `xs[k] := x;`"),
  ...each(
    [
      "contains",
      "has",
      "includes",
      "in",
      "indexOf",
      "find",
      "keys",
      "values",
      "items",
      "forEach",
      "map",
      "filter",
    ],
    "look at one entry, `xs[k]`, or go through all: `for x in xs { … }`",
  ),
  ...each(
    ["pop", "remove", "delete", "shift", "clear", "splice"],
    "entries stay: write the default over one, or begin anew with `xs := [];`",
  ),
]);

export const otherLanguageValueHint = (name: string): string | undefined => values.get(name);
export const otherLanguageFunctionHint = (name: string): string | undefined => functions.get(name);
export const otherLanguageMemberHint = (name: string): string | undefined => parts.get(name);
