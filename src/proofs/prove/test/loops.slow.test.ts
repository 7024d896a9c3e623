/** Loops as people write them: each is read exactly, and the solver learns enough to prove what it is for. */

import { expect, test } from "vitest";
import { withInvariant } from "../../../../models/proofs/with-invariant.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { sampleOf } from "../../../test/fixtures/tiers.ts";
import { TranslationCheck } from "../check/translation-check.ts";
import { dischargeObligation } from "../solver/discharge.ts";
import type { SolverQueryRunner } from "../solver/queries.ts";
import { QUICK_STRATEGIES } from "../solver/strategies.ts";
import { ParameterizedModelTranslation, translateModelForProof } from "../stages/all-sizes.ts";
import { noHazardGoal } from "../values/execution.ts";
import { settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { withQueries } from "./fixtures/solver.ts";

const STATE = `a: log, b: log, top: id, cells: array(id, id), parents: array(id, option(id)), logs: array(id, list(id, 4 * nodes)),
  links: channels(id, id, { entry: { n: id }, end: {} }, 4 * nodes), votes: messages({ vote: { from: id, n: id } }),
  jobs: bags({ job: { n: id } }, 4 * nodes)`;

const COMMON_PREFIX = `n <= a.length && n <= b.length && a.every((e, i) => i >= n || e === b[i])
  && (n === a.length || a[n] !== b[n])`;
const COPIED =
  "s.logs[at].length === old.length + a.length && a.every((e, i) => s.logs[at].at(old.length + i) === e)";

/** Each has some code, and what is true after it. `old` is the former log of `at`. */
const LOOPS: { readonly [name: string]: readonly [string, string] } = {
  "a common prefix as the last match": [
    "let n = 0; for (let i = 0; i < a.length; i++) { if (a[i] !== b[i]) break; n = i + 1; }",
    COMMON_PREFIX,
  ],
  "a common prefix as a count": [
    "let n = 0; for (const [i, e] of a.entries()) { if (e !== b[i]) break; n++; }",
    COMMON_PREFIX,
  ],
  "a batch of at most 100": [
    "let n = 0; for (let i = 0; i < 100 && i < a.length; i++) n = i + 1;",
    "n === Math.min(100, a.length)",
  ],
  "a common prefix with while": [
    "let n = 0; while (n < a.length && n < b.length && a[n] === b[n]) n++;",
    COMMON_PREFIX,
  ],
  "a common prefix with a flag": [
    "let [n, isSame] = [0, true]; for (let i = 0; isSame && i < a.length; i++) if (a[i] === b[i]) n = i + 1; else isSame = false;",
    COMMON_PREFIX,
  ],
  "a common prefix that stalls": [
    "let [n, isDone] = [0, false]; while (!isDone && n < a.length) if (a[n] === b[n]) n++; else isDone = true;",
    COMMON_PREFIX,
  ],
  "the last match, if any": [
    "let last = null; for (const [i, e] of a.entries()) if (e === at) last = { i };",
    "last === null ? !a.includes(at) : a[last.i] === at && a.every((e, i) => i <= last.i || e !== at)",
  ],
  "two counters": [
    "let isSame = true; for (let i = 0, j = a.length - 1; i < a.length; i++, j--) if (a[i] !== a[j]) isSame = false;",
    "!isSame || a.length === 0 || a[0] === a[a.length - 1]",
  ],
  "a search backwards": [
    "let i = a.length; while (i > 0 && a[i - 1] > at) i--;",
    "a.every((e, j) => j < i || e > at)",
  ],
  "a maximum in the state": [
    "const first = s.top; for (const { n } of s.votes.vote) s.top = Math.max(s.top, n);",
    "s.votes.vote.every(({ n }) => n <= s.top) && (s.top === first || s.votes.vote.some(({ n }) => n === s.top))",
  ],
  "a pointer in the state": [
    "while (s.top < nodes - 1 && s.cells.get(s.top) === at) s.top++;",
    "s.top === nodes - 1 || s.cells.get(s.top) !== at",
  ],
  "the last write to each part": [
    "for (const { from, n } of s.votes.vote) s.cells.set(from, n);",
    "s.votes.vote.every(({ from }) => s.votes.vote.has({ from, n: s.cells.get(from) }))",
  ],
  "a log that is appended to a list": ["for (const e of a) s.logs[at].push(e);", COPIED],
  "a list that is appended to another": [
    "if (at === s.top) return; const from = s.logs[s.top], all = from.values(); for (let i = 0; i < from.length; i++) s.logs[at].push(from.at(i));",
    "all.every((e, i) => s.logs[at].at(old.length + i) === e)",
  ],
  "a log that is sent": [
    `const link = s.links[at][s.top], { length } = link; for (const n of a) link.send({ type: "entry", n }); link.send({ type: "end" });`,
    `a.every((e, i) => link.at(length + i).n === e) && link.at(-1).type === "end"`,
  ],
  "a running maximum": [
    "let best = 0; const all = []; for (const e of a) { best = Math.max(best, e); all.push(best); }",
    "all.length === a.length && a.every((e, i) => all[i] >= e)",
  ],
  "an array that is read while it is filled": [
    "const once = []; for (const e of a) if (!once.includes(e)) once.push(e);",
    "once.every((e) => a.includes(e))",
  ],
  "a search for a repeat": [
    "const seen = new Set(); for (const e of a) { if (seen.has(e)) return; seen.add(e); }",
    "a.length < 2 || a[0] !== a[1]",
  ],
  "an array that is filled from its start": [
    "const all = []; for (const e of a) all.unshift(e);",
    "all.length === a.length && all[0] === a.at(-1)",
  ],
  "a walk up a tree": [
    `if (s.cells.some((parent, i) => i > 0 && parent >= i)) return;
    const path = []; for (let i = at; i > 0; i = s.cells.get(i)) path.unshift(i);`,
    "path.every((i) => i > 0 && i <= at) && (at === 0 || path.includes(at))",
  ],
  "a walk to the root": [
    `if (s.parents.some((parent, i) => parent !== null && parent >= i)) return;
    let root = at; for (let i = at; i !== null; i = s.parents.get(i)) root = i;`,
    "root <= at",
  ],
  "an array that is changed item by item": [
    "const all = [...a]; for (let i = 0; i < all.length; i++) all[i] = Math.max(all[i], at);",
    "all.length === a.length && a.every((e, i) => all[i] === Math.max(e, at))",
  ],
  "an array that grows by assignment": [
    "const all = [...b]; for (const [i, e] of a.entries()) all[i] ??= e;",
    "all.length === Math.max(a.length, b.length) && all.every((e, i) => e === (b[i] ?? a[i]))",
  ],
  "a table of the last matches": [
    "const last = Array(nodes).fill(null); for (const { from, n } of s.votes.vote) last[from] = n;",
    "last.every((n, from) => n === null || s.votes.vote.has({ from, n }))",
  ],
  "a table of maxima": [
    "const best = Array(nodes).fill(0); for (const { from, n } of s.votes.vote) best[from] = Math.max(best[from], n);",
    "s.votes.vote.every(({ from, n }) => n <= best[from])",
  ],
  "a message for each entry": [
    "for (const n of a) s.jobs.job.send({ n });",
    "a.every((n) => s.jobs.job.has({ n }))",
  ],
  "a maximum for each part": [
    "for (const { from, n } of s.votes.vote) s.cells.set(from, Math.max(s.cells.get(from), n));",
    "s.votes.vote.every(({ from, n }) => n <= s.cells.get(from))",
  ],
  "a part that is copied to all": [
    "const first = s.cells.get(at); for (const i of id.values()) s.cells.set(i, s.cells.get(at));",
    "s.cells.every((e) => e === first)",
  ],
  "the first in an order": [
    "const [best] = s.votes.vote.values().sort((p, q) => q.n - p.n || p.from - q.from);",
    "s.votes.vote.every(({ n }) => n <= best.n)",
  ],
  "a Map of the last matches": [
    "const last = new Map(); for (const { from, n } of s.votes.vote) last.set(from, n);",
    "!last.has(at) || s.votes.vote.has({ from: at, n: last.get(at) })",
  ],
  "logs that are compared as JSON": [
    "if (JSON.stringify(a) !== JSON.stringify(b)) return;",
    "a.length === b.length && a[0] === b[0]",
  ],
  "logs that are compared as texts": [
    "if (a.join() !== b.slice(0, a.length).join()) return;",
    "a.every((e, i) => e === b[i])",
  ],
  "names that are compared as texts": [
    "if (!equal(a, b)) return; const names = (log) => log.map((e) => 'n' + e).join(' ');",
    "names(a) === names(b)",
  ],
  "a Set that is as large as its array": [
    "if (new Set(a).size !== a.length) return;",
    "a.every((e, i) => a.indexOf(e) === i)",
  ],
  "a Set that is smaller than its array": [
    "if (new Set(a).size === a.length) return;",
    "a.some((e, i) => a.some((other, j) => i !== j && e === other))",
  ],
  "two Sets that are majorities": [
    "const from = (n) => s.votes.vote.values().filter((m) => m.n === n).map((m) => m.from); if ([0, 1].some((n) => 2 * new Set(from(n)).size <= nodes)) return;",
    "from(0).some((one) => from(1).includes(one))",
  ],
  "two values that have a majority": [
    `if (s.votes.vote.some((m) => m.n !== s.cells.get(m.from))) return; let chosen = null;
    for (const n of a) { if (2 * s.votes.vote.count((m) => m.n === n) <= nodes) continue; if (chosen !== null && chosen !== n) throw new Error("two"); chosen = n; }`,
    "true",
  ],
  "a sum": ["let sum = 0; for (const e of a) sum += e;", "sum >= 0 && (a.length !== 1 || sum === a[0])"],
};

/** Translates an action with this code and claim, and compares the formulas with real steps. */
async function translated(
  code: string,
  claim: string,
  queries: SolverQueryRunner,
): Promise<ParameterizedModelTranslation> {
  const body = `const { a, b } = s, old = s.logs[at].values(); ${code} if (!(${claim})) throw new Error("no");`;
  const parts = `actions: { act: action({ at: id }, (s, { at }) => { ${body} }) }, properties: { fine: always(() => true) }`;
  const instance = instantiate(
    modelFrom(sourceOf({ before: "const log = sequence(id, nodes + 2);", state: STATE, parts })),
  );
  const all = new ParameterizedModelTranslation(instance.model, settingOf(instance, queries));
  await all.stateObligations();
  const check = new TranslationCheck(all, instance, 0.1);
  for (const bounds of check.sizes.slice(0, 3)) check.sampleAt(bounds);
  expect(check.summary.steps).toBeGreaterThan(0);
  return all;
}

test.for(sampleOf(Object.entries(LOOPS), 4))("the solver proves the loop: %s", ([, [code, claim]]) =>
  withQueries(async (queries) => {
    const all = await translated(code, claim, queries);
    await all.tryOpen(QUICK_STRATEGIES);
    expect(all.open.map(({ name }) => name)).toEqual([]);
  }),
);

// The conjuncts do not matter here, and the strategies that use them lose their way.
test("the solver shows that the commit loop of Vertical Paxos raises its own end only where it stops", () =>
  withQueries(async (queries) => {
    const instance = instantiate(withInvariant("vertical-paxos"));
    const { obligations } = translateModelForProof(instance.model, settingOf(instance));
    const runs = obligations.ofStep("accept", obligations.properties)[0]!;
    const hazards = runs.hazards.filter(({ message }) => message.includes("the end of this loop"));
    expect(hazards).toHaveLength(1);
    const obligation = { ...runs, goal: noHazardGoal(hazards) };
    expect((await dischargeObligation(obligation, QUICK_STRATEGIES, queries)).isProved).toBe(true);
  }));

// No trigger leads the solver to see that the array has no holes. Whether it proves that depends on its version and seed.
test("a loop that merges logs by position is read exactly", () =>
  withQueries(async (queries) => {
    const code =
      "const all = []; for (const log of s.logs) for (const [i, e] of log.values().entries()) all[i] ??= e;";
    await translated(code, "all.length >= 0", queries);
  }));
