import { describe, expect, test } from "vitest";
import { folder, muchado, stableAnswer } from "./fixtures/command.ts";

interface Variation {
  /** The expression that says whether there is a vote of the current round. */
  readonly query: string;
  /** Further fields of a vote, with their types and with their values. */
  readonly fields?: readonly [types: string, values: string];
  readonly actions?: string;
  readonly property?: string;
}

/** Rounds that end with their first vote. The query is on line 19, and further actions are on line 22. */
const rounds = ({ query, fields = ["", ""], actions = "", property = "!s.isBroken" }: Variation): string => `
import { array, flag, list, messages, model, range, record, set, system } from "muchado";

const [round, voter] = [range(0, 3), range(0, 1)];
const rows = array(2, record({ mark: flag() }));
const grid = array(2, array(2, flag()));
const sets = array(2, set(voter));
const lists = array(2, list(voter, 1));
const sent = messages({ vote: { round, voter, ${fields[0]} } }, { vote: 8 });
const state = { round, sent, clock: range(0, 1500), isBroken: flag(), rows, grid, sets, lists };
export default model({ name: "rounds", about: "rounds of votes", bounds: {}, system: () =>
  system(state, ({ action, always }) => ({
    actions: {
      vote: action({ voter }, (s, { voter }) => {
        if (s.round === 3) return false;
        s.sent.vote.send({ round: s.round, voter, ${fields[1]} });
      }),
      next: action({}, (s) => {
        if (s.round === 3 || !(${query})) return false;
        s.round++;
      }),
      ${actions}
    },
    properties: { fine: always((s) => ${property}) },
  })),
});
`;

function check(variation: Variation, ...options: string[]) {
  const cwd = folder({ "rounds.ts": rounds(variation) });
  return muchado(["check", "rounds.ts", "--workers", "1", ...options], { cwd });
}

const reduced = async (variation: Variation) =>
  stableAnswer(await check(variation, "--reduce", "dead", "--json"));

async function adviceFor(variation: Variation, reduction = "dead"): Promise<string[]> {
  const { stdout, exitCode } = await check(variation, "--reduce", reduction, "--verbose");
  expect(exitCode).toBe(0);
  return stdout.replaceAll("\n    ", " ").match(/rounds\.ts:\d+:\d+ keeps .*/g) ?? [];
}

const MATCH = "s.sent.vote.match({ round: s.round })";
const LOOP = "Array.from(s.sent.vote).some((m) => m.round === s.round)";

describe("a query through an array of a set's messages", () => {
  test.each([
    "s.sent.vote.values().filter((m) => m.round === s.round).length > 0",
    "s.sent.vote.values().some(({ round }) => round === s.round)",
    "!s.sent.vote.values().every((m) => m.round !== s.round)",
    "[...s.sent.vote].find((m) => m.round === s.round)",
  ])("lets old messages die: %s", async (query) => {
    // Each of three rounds has four sets of votes, and then there is the end.
    expect(await reduced({ query })).toMatchObject({ verdict: "holds", dead: ["sent.vote"], states: 13 });
  });

  test.each([
    "s.sent.vote.values().filter((m) => m.round === 0).length === 2",
    "![...s.sent.vote].every((m) => m.round > 0)",
    "s.sent.vote.values().some((m, i) => m.round === 2 && i === 5)",
    "s.sent.vote.values().some((...given) => given[1] === 5)",
  ])("still finds a bug that needs an old message long after the sampled states: %s", async (late) => {
    const actions = `tick: action({}, (s) => {
        if (s.round < 3 || s.clock === 1500) return false;
        s.clock++;
      }),
      late: action({}, (s) => {
        if (s.clock < 1500 || !(${late})) return false;
        s.isBroken = true;
      }),`;
    const run = await reduced({ query: MATCH, actions });
    expect(run).toMatchObject({ verdict: "violated", restarts: expect.any(Number) });
  });
});

describe("the report of a reduced run", () => {
  test.each([
    [{ query: LOOP }, "ask with match, some, count or find"],
    [{ query: "s.sent.vote.size > s.round" }, "ask with match, some, count or find"],
    [{ query: "s.sent.vote.some((m) => Math.abs(m.round) === s.round)" }, "without calls and assignments"],
    [
      { query: "s.sent.vote.some((m) => m.round === s.round)", fields: ["x: range(0, 999)", "x: 0"] },
      "too many values",
    ],
    [{ query: "s.sent.vote.some((m) => [[0], [1], [2]][m.round][0] === s.round)" }, "its test throws"],
  ] as const)("names the line of a query that reads every message: %j", async (variation, remedy) => {
    const [advice, ...others] = await adviceFor(variation);
    expect(advice).toMatch(/^rounds.ts:19:\d+ keeps all messages of sent.vote live: /);
    expect(advice).toContain(remedy);
    expect(others).toEqual([]);
  });

  test("names such a line without --verbose, and with --reduce all", async () => {
    const { stdout } = await check({ query: LOOP }, "--reduce", "all", "--checkpoint", "kept");
    expect(stdout).toMatch(/rounds.ts:19:\d+ keeps all messages of sent.vote live/);
  });

  test.each([
    "[s.grid[0], s.grid[1]] = [s.grid[1], s.grid[0]];",
    "const old = s.sets[0]; s.sets[0] = [1]; s.sets[1] = old;",
    "const old = s.lists[0]; s.lists[0] = [1]; s.lists[1] = old;",
  ])("names an action whose body runs again on plain data: %s", async (body) => {
    const actions = `change: action({}, (s) => { ${body} }),`;
    expect(await adviceFor({ query: MATCH, actions })).toEqual([
      expect.stringMatching(/^rounds.ts:22:\d+ keeps all values live: change uses .* after replacing it/),
    ]);
  });

  test.each([
    "[s.rows[0], s.rows[1]] = [s.rows[1], s.rows[0]];",
    "[s.grid[0], s.grid[1]] = [[...s.grid[1]], [...s.grid[0]]];",
    "const old = [...s.sets[0]]; s.sets[0] = [1]; s.sets[1] = old;",
    "const old = [...s.lists[0]]; s.lists[0] = [1]; s.lists[1] = old;",
  ])("names no action that swaps records or copies first, and old messages die: %s", async (body) => {
    const actions = `change: action({}, (s) => { ${body} }),`;
    expect(await adviceFor({ query: MATCH, actions })).toEqual([]);
    expect(await reduced({ query: MATCH, actions })).toMatchObject({
      dead: expect.arrayContaining(["sent.vote"]),
    });
  });

  test.each([
    { query: MATCH },
    { query: LOOP, property: "s.sent.vote.size < 7" },
    {
      query: LOOP,
      actions: "look: action({ round }, (s, { round }) => s.sent.vote.match({ round }) ? undefined : false),",
    },
  ])("names no line if another spelling would not help: %j", async (variation) => {
    expect(await adviceFor(variation)).toEqual([]);
  });
});
