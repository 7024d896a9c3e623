import { expect, test } from "vitest";
import { semanticTokensOf } from "../../editor/colours.ts";
import { completionsAt } from "../../editor/completion.ts";
import { definitionAt } from "../../editor/definition.ts";
import { hoverAt } from "../../editor/hover.ts";
import { parseProgram } from "../../parser/parse.ts";
import { typeCheckProgram } from "../../types/check.ts";

const source = `enum Vote { YES, NO }
ADO Box[T] { shared held : T := any; method put(x) { this.held := x; } }
ADO Tally { shared put : int := 0; method add(x) { this.put := this.put + x; } }
DApp Voting(box: Box[Vote], tally: Tally(put := 1)) {
  var tries : int := 0;
  proc count(t : Tally, x) { t.add(x)!; }
  proc vote(x) { tries := tries + 1; box.put(x)!; tally.add(tries)!; }
}
theorem t: always Voting box.held != NO given clients = 1, each vote(YES), times = 2;
record Pair { left : int; held : bool; }
DApp Other(box: Box[Vote], t_1: Tally, ..., t_2: Tally) {
  proc vote(p : Pair) { tries := p.left; seen := box.pull();
    if (p.held) { t_2.add(1)!; return tries; } }
}
theorem u: always Other forall c: c.idle given clients = 1, client 1 vote(Pair { left: 1, held: true }), times = 2;
`;

const read = (text: string) => typeCheckProgram(parseProgram(text, "").program).typed;
const endOf = (before: string): number => source.indexOf(before) + before.length - 1;

/** The line of what the word at the end of \`before\` stands for. */
function lineOf(before: string): number | undefined {
  return definitionAt(read(source), endOf(before))?.name.span.line;
}

test.each([
  ["box.put", 2],
  ["Tally(put", 3],
  ["tally.add", 3],
  ["this.held := x", 2],
  ["t.add", 3],
  ["box.put(x", 7],
  ["tries := tries", 5],
  ["this.put := this.put", 3],
  ["always Voting", 4],
  ["box.held != NO", 1],
  ["each vote", 7],
  ["Box[Vote", 1],
  ["return tries", 12],
  ["{ t_2", 11],
  ["p.held", 10],
  ["box.held", 2],
  ["client 1 vote", 12],
  ["forall c: c", 15],
  ["clients", undefined],
])("the editor finds the declaration of %s in line %s", (before, line) => {
  expect(lineOf(before)).toBe(line);
});

test.each([
  ["return tries", "tries : int"],
  ["proc vote(x", "x : Vote"],
  ["box.put", "put(x : Vote) : nothing"],
  ["method put", "put(x : T) : nothing"],
  ["box.held", "held : Vote"],
  ["shared put", "put : int"],
  ["seen := box", "box: Box[Vote]"],
  ["Box[Vote", "enum Vote { YES, NO }"],
])("hovering over %s shows %s", (before, told) => {
  expect(hoverAt(read(source), endOf(before))).toBe(told);
});

test.each([
  ["box.put(x)!;", " tally.", ["add", "pull", "push"]],
  ["t.add(x)!;", " t.a", ["add", "pull", "push"]],
  ["this.held := x;", " this.", ["held"]],
  ["box.pull();", " if (p.", ["left", "held"]],
  ["box.pull();", " x := seen.", ["held"]],
  ["box.held != NO", " && tally.", ["put"]],
])("after %s, the editor completes the text%s with %s", (before, typed, members) => {
  const text = source.replace(before, before + typed);
  expect(completionsAt(text, endOf(before) + 1 + typed.length, read)).toEqual(members);
});

test("the editor offers keywords and names in a program that is not complete yet", () => {
  const text = "ADO Counter { shared count : int := 0; met";
  expect(completionsAt(text, text.length, read)).toEqual(
    expect.arrayContaining(["method", "count", "Counter", "given"]),
  );
});

test("the editor colours comments, types, calls and the keywords of theorems", () => {
  const text = "/* a\n b */ ADO A { method m(each) {} } // c\ntheorem t: never A";
  expect(
    semanticTokensOf(text).map(
      ({ start, length, colour }) => `${colour} ${text.slice(start, start + length).trim()}`,
    ),
  ).toEqual([
    ...[
      "comment /* a",
      "comment b */",
      "keyword ADO",
      "type A",
      "keyword method",
      "function m",
      "variable each",
    ],
    ...["comment // c", "keyword theorem", "function t", "keyword never", "type A"],
  ]);
});
