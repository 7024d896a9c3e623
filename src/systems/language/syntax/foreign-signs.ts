/** The signs of other languages, and ours for each. None of them occurs in a valid program. */
export const otherLanguageOperatorFixes: ReadonlyMap<string, string> = new Map([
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
export const otherLanguageQuotePairs: ReadonlyMap<string, string> = new Map([
  ["“", '“”"'],
  ["”", '“”"'],
  ["„", '“”"'],
  ["«", "»"],
  ["‘", "‘’'"],
  ["’", "‘’'"],
  ["'", "'’"],
  ["`", "`"],
]);

/** The compound assignments of other languages. */
export const compoundAssignments = ["+=", "-=", "*=", "/=", "%="];
