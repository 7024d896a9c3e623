/** What other languages write for the signs of this one. None of it stands anywhere in a right program. */
export const foreignSigns: ReadonlyMap<string, string> = new Map([
  ["===", "=="],
  ["!==", "!="],
  ["<>", "!="],
  ["<=>", "=="],
  ["=>", "==>"],
  ["/\\", "&&"],
  ["\\/", "||"],
  ["->", "."],
  ["&", "&&"],
  ["~", "!"],
  ["≠", "!="],
  ["≤", "<="],
  ["≥", ">="],
  ["∧", "&&"],
  ["∨", "||"],
  ["¬", "!"],
  ["⇒", "==>"],
  ["∀", "forall"],
  ["∃", "exists"],
  ["\\A", "forall"],
  ["\\E", "exists"],
  ["\\in", "in"],
  ["×", "*"],
  ["−", "-"],
  ["–", "-"],
]);

/** Other quotes than `"`, each with those that close it. */
export const foreignQuotes: ReadonlyMap<string, string> = new Map([
  ["“", '“”"'],
  ["”", '“”"'],
  ["„", '“”"'],
  ["«", "»"],
  ["‘", "‘’'"],
  ["’", "‘’'"],
  ["'", "'’"],
  ["`", "`"],
]);

/** What changes a variable elsewhere. */
export const changingSigns = ["+=", "-=", "*=", "/=", "%="];
