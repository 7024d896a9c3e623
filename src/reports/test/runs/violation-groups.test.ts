import { expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { plainHost } from "../../../systems/nodes/test/fixtures/plain-host.ts";
import { smallRaft } from "../../../systems/nodes/test/fixtures/small-raft.ts";
import { modelOf, TICKS } from "../../../systems/nodes/test/fixtures/two-nodes.ts";
import { exitCodeOf, type Run } from "../../../verdicts/judge/run.ts";
import { bareRun } from "../../../verdicts/judge/test/fixtures/run.ts";
import { groupNewViolations } from "../../../verdicts/judge/violation-groups.ts";
import type { Violation } from "../../../verdicts/judge/violations.ts";
import { runReportText } from "../../runs/run-text.ts";
import { createTerminalStyler } from "../../text/paint.ts";

const DROPS = "a node drops entries on append";

const violation = (id: string, own: Partial<Violation> = {}): Violation => ({
  id,
  signature: { property: "held", reason: "it is lost", needs: [id] },
  kind: "always",
  isKnown: false,
  why: "it is lost",
  trace: null,
  cause: DROPS,
  bounds: {},
  faults: {},
  repeat: "muchado check m.ts",
  ...own,
});

const idsOfGroups = (...violations: Violation[]): string[][] =>
  groupNewViolations(violations).map((group) => group.map(({ id }) => id));

const runWith = (...violations: Violation[]): Run => ({
  ...bareRun,
  verdict: "violated",
  repeat: "muchado check m.ts",
  violations,
});

const textOf = (run: Run, isVerbose = false): string =>
  runReportText(run, { width: undefined, paint: createTerminalStyler(false), hasCoverage: false, isVerbose });

test("violations form a group only if they share their cause, their property and their reason", () => {
  const { cause: _, ...causeless } = violation("causeless");
  expect(
    idsOfGroups(
      violation("first"),
      violation("cause", { cause: "a fault strikes vote" }),
      violation("reason", { signature: { property: "held", reason: "it is changed", needs: [] } }),
      violation("property", { signature: { property: "kept", reason: "it is lost", needs: [] } }),
      causeless,
      { ...causeless, id: "twin" },
      violation("same"),
    ),
  ).toEqual([["first", "same"], ["cause"], ["reason"], ["property"], ["causeless"], ["twin"]]);
});

test("a violation that shows only behind another joins the group with its cause, whatever its property", () => {
  const behind = violation("behind", { signature: { property: "kept" } });
  expect(idsOfGroups(violation("first"), behind)).toEqual([["first", "behind"]]);
});

test("a new violation with the cause of a known one is shown, and fails the run", () => {
  const run = runWith(violation("old", { isKnown: true }), violation("fresh"));
  expect([exitCodeOf([run]), textOf(run)]).toEqual([1, expect.stringContaining("\n  fresh: it is lost\n")]);
});

test("a report shows one violation of a group and names the others, and a verbose one shows each", () => {
  const run = runWith(violation("first"), violation("second"));
  expect(textOf(run)).toContain(
    `since here too ${DROPS} (--verbose shows each trace):\n    second  needs: second\n`,
  );
  expect(textOf(run)).toContain("2 distinct violations in one group;");
  expect([false, true].map((isVerbose) => textOf(run, isVerbose).match(/: it is lost/g)!.length)).toEqual([
    1, 2,
  ]);
});

test("the cause of a library's violation is the input on which a node takes something back", async () => {
  const options = { all: true, bounds: { nodes: 2, election: 3, request: 0 }, faults: { crash: 0 } };
  const { violations } = await check(smallRaft("term-falls"), options);
  expect(violations!.map(({ cause }) => cause)).toContain("a node lowers its term on ask");
});

test("the cause of a library's violation is otherwise the message that a fault strikes", async () => {
  const host = plainHost({
    start: ({ node }) => ({ peer: 1 - node, votes: 0 }),
    step(s, { kind }, effects) {
      if (kind === "timer") effects.push({ kind: "send", to: s.peer, message: { type: "vote" } });
      else if (++s.votes > 1) throw new Error("too many votes");
    },
    observe: () => ({}),
  });
  const voting = modelOf(host, { ...TICKS, timers: { tick: 1 }, faults: { duplicate: 1 } });
  const { violations } = await check(voting, { all: true });
  expect(violations!.map(({ cause }) => cause)).toEqual(["a fault strikes vote"]);
});
