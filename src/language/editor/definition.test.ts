import { expect, test } from "vitest";
import { parseProgram } from "../syntax/parse.ts";
import { completionsIn } from "./completion.ts";
import { definitionAt } from "./definition.ts";

const source = `enum Vote { YES, NO }
ADO Box[T] { shared held : T := any; method put(x) { this.held := x; } }
ADO Tally { shared put : int := 0; method add(x) { this.put := this.put + x; } }
DApp Voting(box: Box[Vote], tally: Tally(put := 1)) {
  var tries : int := 0;
  proc count(t : Tally, x) { t.add(x)!; }
  proc vote(x) { tries := tries + 1; box.put(x)!; tally.add(tries)!; }
}
theorem t: always Voting box.held != NO given clients = 1, each vote(YES), times = 2;
`;

/** The line of what the word at the end of \`before\` stands for. */
function lineOf(before: string): number | undefined {
  const { program } = parseProgram(source, "");
  return definitionAt(program, source.indexOf(before) + before.length - 1)?.name.span.line;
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
  ["clients", undefined],
])("%s is declared in line %s", (before, line) => {
  expect(lineOf(before)).toBe(line);
});

test("words and names complete a program that is not whole yet", () => {
  expect(completionsIn("ADO Counter { shared count : int := 0; met")).toEqual(
    expect.arrayContaining(["method", "count", "Counter", "given"]),
  );
});
