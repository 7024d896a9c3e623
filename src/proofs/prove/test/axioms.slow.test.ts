/** The check of a proof tries random instances of its facts. Here each kind of fact meets all values of a small universe. */

import { expect, test } from "vitest";
import { Random } from "../../../base/random.ts";
import { instantiate, instantiateUnpacked } from "../../../modelling/model/instance.ts";
import { loadCellsIntoInterpretation, stateCellsOf } from "../check/cells.ts";
import { RandomValues } from "../check/random-values.ts";
import { interpretationAtBounds } from "../check/translation.ts";
import type { Interpretation } from "../evaluate/interpretation.ts";
import { type ConcreteDatum, ConcreteSequence, FiniteSet, tupleKey } from "../logic/data.ts";
import { conjunctsOf } from "../logic/formulas.ts";
import { sequenceTheoryOfTerm } from "../logic/sequences.ts";
import { reachableSymbolsAndFacts } from "../logic/smt-lib.ts";
import { freshVariable, type Sort, type Term } from "../logic/term.ts";
import { ParameterizedModelTranslation } from "../stages/all-sizes.ts";
import { settingOf } from "./fixtures/checked.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { withQueries } from "./fixtures/solver.ts";

/** Its conjuncts need every kind of fact, with sets of both ranges as parameters. */
const model = modelFrom(`model({
  name: "all-facts", about: "",
  bounds: Object.fromEntries(["nodes", "clients"].map((name) => [name, { default: 2, min: 1, max: 3, about: "", isFree: true }])),
  system({ nodes, clients }) {
    const [server, client] = [node(nodes), node(clients)];
    const state = {
      leader: server, readers: subset(client), terms: array(server, client), log: sequence(flag(), nodes), other: sequence(flag(), nodes),
      sent: messages({ vote: { from: server, to: client } }), bag: bags({ job: { by: client } }, 3),
      rounds: array(server, record({ parent: server, at: range(0, 1), methods: sequence(flag(), clients) })),
    };
    const roundsOf = (s) => s.rounds.map(({ parent, at, methods }, i) => ({ round: i + 1, owner: 0, parent: { round: parent, index: at }, methods, committed: -1 }));
    return system(state, ({ action }) => ({
      actions: {
        grow: action({}, (s) => void (s.log = [...s.log, true])),
        raise: action({}, (s) => { for (const { from, to } of s.sent.vote) s.terms.set(from, Math.max(s.terms.get(from), to)); }),
      },
      invariant: {
        counted: (s) => majority(server).values().every((quorum) => quorum.filter((at) => at !== s.leader).length > s.readers.length),
        voted: (s) => s.sent.vote.size >= s.bag.job.size + new Set(s.terms.values()).size,
        first: (s) => server.values().every((at) => s.sent.vote.find(({ from }) => from > at)?.to !== s.readers.at(-1)),
        best: (s) => client.values().every((least) => s.terms.values().reduce((best, one) => (best === null || one > best ? one : best), least) !== 1),
        stopped(s) { let [best, at] = [0, 0]; for (const { from, to } of s.sent.vote) { if (from > s.leader) break; if (to > best) [best, at] = [to, from]; } return at > 0; },
        walked(s) { const seen = []; for (let at = s.leader; at > 0; at = s.rounds[at].parent) seen.unshift(at > 1); return seen[0] !== true; },
        summed(s) { let sum = 0; return s.terms.values().every((one) => (sum += one) < 3) && s.sent.vote.values().reduce((all, { to }) => all + to, 0) > 0; },
        replayed: (s) => s.log.reduce((sum, one) => (one ? sum + 2 : 1 - sum), s.leader) >= 0,
        same: (s) => equal(s.log.slice(0, s.leader), s.other) || equal([...s.other, ...s.log], s.log),
        computed: (s) => s.leader * clients > (s.leader + 1) % nodes + (s.leader - 1) % 3 || \`node \${s.leader}\` === "",
        held: (s) => matchesBranch(roundsOf(s), { where: "", at: { round: s.leader, index: 1 }, content: s.log }, (all) => all) === true,
      },
    }));
  },
})`);

/** `leader` and `rounds.parent` define the fields of a disguised state. */
const KINDS = `append branch count empty first fold leader length product reduce remainder repeats rounds.parent same sequence set size take text trace within`;

const NUMBERS = [-1, 0, 1, 2, 3];

function tuples<T>(domains: readonly (readonly T[])[]): T[][] {
  return domains.reduce<T[][]>(
    (starts, domain) => starts.flatMap((start) => domain.map((one) => start.concat([one]))),
    [[]],
  );
}

function universe(sort: Sort): ConcreteDatum[] {
  if (sort === "Int") return NUMBERS;
  if (sort === "Bool") return [false, true];
  const masks = Array.from({ length: 16 }, (_, mask) => mask);
  if (sort === "Set")
    return masks.map((mask) => new FiniteSet([0, 1, 2, 3].filter((i) => (mask >> i) % 2 === 1)));
  const items = tuples(sequenceTheoryOfTerm(freshVariable(sort)).sorts.map(universe));
  return [0, 1, 2, 3]
    .flatMap((length) => tuples(Array(length).fill(items) as ConcreteDatum[][][]))
    .map((one) => new ConcreteSequence(one));
}

/** The values of its variables for which a fact is false. */
function counterexample(world: Interpretation, fact: Term): string | undefined {
  if (fact.operator === "and") return fact.operands.map((part) => counterexample(world, part)).find(Boolean);
  if (fact.operator !== "forall") return world.holds(fact) ? undefined : "false";
  const variables = fact.details.bound!;
  for (const data of tuples(variables.map(({ sort }) => universe(sort)))) {
    const rest = world.with(variables, data, () => counterexample(world, fact.operands[0]!));
    if (rest !== undefined) return `${tupleKey(data)} ${rest}`;
  }
  return undefined;
}

test("every kind of axiom is true on small universes, whichever range is longer", () =>
  withQueries(async (queries) => {
    const all = new ParameterizedModelTranslation(model, settingOf(instantiate(model), queries));
    await all.stateObligations();
    const formulas = all.open.flatMap(({ goal, hypotheses }) => [
      goal,
      ...hypotheses.map(({ term }) => term),
    ]);
    const symbols = reachableSymbolsAndFacts(formulas, Infinity).symbols.filter(
      ({ facts }) => facts.length > 0,
    );
    const kinds = symbols.flatMap(({ name, meaning }) => (meaning ? [name.split(" ")[0]] : []));
    expect([...new Set(kinds)].sort().join(" ")).toBe(KINDS);
    const facts = new Map(
      symbols.flatMap(({ name, facts }) =>
        facts.flatMap(({ term }) => conjunctsOf(term).map((part) => [part, name] as const)),
      ),
    );

    for (const [seed, [nodes, clients]] of tuples([
      [1, 2, 3],
      [1, 2, 4],
    ]).entries()) {
      const { root, bounds } = instantiateUnpacked(model, { nodes: nodes!, clients: clients! }, {});
      const world = interpretationAtBounds(all, bounds);
      const values = new RandomValues(new Random(seed), [0, 1]);
      for (let i = 0; i < 6; i++) {
        const state = root.from(values.of(root), "");
        loadCellsIntoInterpretation(world, stateCellsOf(world, all.system.root, state));
        for (const [fact, name] of facts)
          expect(
            counterexample(world, fact),
            `${name} at ${JSON.stringify([bounds, state])}`,
          ).toBeUndefined();
      }
    }
  }));
