import { expect, test } from "vitest";
import { root } from "../contenders.ts";
import { buildOf, compare, type Run, rowsWith, sentence, type Turn } from "../two-builds.ts";

const run = (cpuSeconds: number, states = 1000): Run => ({ cpuSeconds, states });

test("two builds are measured in turns, and each row shows the ratio of their times", async () => {
  const lines: string[] = [];
  await compare({ ours: root, theirs: root, rows: ["ado-r"], pairs: 1 }, (line) => lines.push(line));
  expect(lines).toEqual([
    "       ratio  same build twice",
    expect.stringMatching(/^ado-r +\d+\.\d{3} +\d+\.\d{3}( {2}too noisy: says nothing)?$/),
  ]);
});

test("a ratio is the median of the pairs, so that one busy moment does not count", () => {
  const turns: Turn[] = [
    [run(2.1), run(2), run(2)],
    [run(2.1), run(2.02), run(1.98)],
    [run(9), run(2), run(2)],
  ];
  expect(sentence(turns)).toBe("1.050             1.000");
});

test("a row in which one build differs from itself by more than 0.02 is too noisy", () => {
  expect(sentence([[run(1), run(1.02), run(1)]])).not.toContain("noisy");
  expect(sentence([[run(1), run(1.021), run(1)]])).toContain("too noisy: says nothing");
  expect(sentence([[run(1), run(1), run(1.03)]])).toContain("too noisy: says nothing");
});

test("a comparison of two builds says so if they search different numbers of states", () => {
  expect(sentence([[run(1, 1200), run(1), run(1)]])).toMatch(/other searches: 1,200 states, 1,000 before$/);
});

test("the rows of a comparison are selected by words in their names", () => {
  expect(rowsWith("paxos --bound ballots=4, ado-r")).toEqual(["paxos --bound ballots=4", "ado-r"]);
  expect(() => rowsWith("raft")).toThrow('no row has "raft" in it; there are\n  two-phase-commit');
});

test("a comparison with a commit that does not exist is refused", () => {
  expect(() => buildOf("no-such-commit", () => {})).toThrow('this repository has no commit "no-such-commit"');
  expect(() => buildOf("--all", () => {})).toThrow('this repository has no commit "--all"');
});
