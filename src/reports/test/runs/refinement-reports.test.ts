/** What the report of a failed refinement says: its diagnosis, the names of nodes, and the lines of its trace. */

import { describe, expect, test } from "vitest";
import {
  type AdoView,
  adoSpecification,
  check,
  type Model,
  matchesBranch,
  model,
  node,
  type Observation,
  type Position,
  type Round,
  range,
  system,
  withObserver,
} from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { documentTrace } from "../../../verdicts/trace/document-trace.ts";
import { replay } from "../../../verdicts/trace/replay.ts";
import { extractDataLossCheckCommand } from "../../traces/loss-command.ts";

const at = (round: number, index: number): Position => ({ round, index });
const round = (number: number, parent: Position, methods: string[], committed = -1, owner = 0): Round => ({
  round: number,
  owner,
  parent,
  methods,
  committed,
});
const root = at(0, 0);

interface Script {
  readonly answers?: AdoView["answers"];
  /** The position of a log in the last state. */
  readonly held?: Position;
  /** The node that takes every step; by default the owner of the last round. */
  readonly actor?: number;
}

/** A model whose steps go through these views. Its nodes are r1 and r2. */
function written(steps: Round[][], { answers = [], held, actor }: Script = {}): Model {
  const views = [[], ...steps];
  const last = steps.length;
  return model({
    name: "written",
    about: "a list of views",
    bounds: {},
    system: () =>
      system({ step: range(0, last) }, ({ action, always, refines }) => ({
        actions: {
          next: action({ by: node(2, "r") }, (s, { by }) => {
            if (s.step === last || by !== (actor ?? views[s.step + 1]!.at(-1)?.owner ?? 0)) return false;
            s.step++;
          }),
        },
        properties: {
          "refines-ado": refines(adoSpecification({ isAbstract: true }), (s) => ({
            rounds: views[s.step]!,
            answers: s.step === last ? answers : [],
          })),
          "log-match": always((s) => {
            const log = { where: "r2", at: (s.step === last && held) || root, content: [] };
            return matchesBranch(views[s.step]!, log, (methods) => methods);
          }),
        },
      })),
  });
}

/** A model in which each step changes what one of the nodes r1, r2 and r3 shows. */
function observed(...steps: [node: number, seen: Observation][]): Model {
  return model({
    name: "observed",
    about: "a list of observations",
    bounds: {},
    system: () =>
      withObserver(
        system({ step: range(0, steps.length) }, ({ action }) => ({
          actions: { next: action({}, (s) => s.step < steps.length && void s.step++) },
        })),
        {
          nodes: node(3, "r"),
          observe: (s, id) => steps.slice(0, s.step).findLast(([one]) => one === id)?.[1] ?? {},
        },
      ),
  });
}

async function violationOf(checked: Model, property = "refines-ado") {
  const { properties, failure } = await check(checked, { properties: [property] });
  expect(failure).toBeNull();
  return properties[0]!;
}

const diagnosisOf = async (checked: Model, property?: string) =>
  (await violationOf(checked, property)).explanation?.slice(2);

const documentOf = async (checked: Model, property?: string) => {
  const { trace, ...result } = await violationOf(checked, property);
  const origin = { tool: { name: "muchado", version: "0" }, target: "model.ts", repeat: "" };
  return documentTrace(instantiate(checked), { ...result, verdict: "violated", trace: trace! }, origin);
};

describe("a written view", () => {
  const committed = round(1, root, ["a"], 1);
  /** Round 2 passes over a commit without entries. */
  const harmless = [[round(1, root, [], 0)], [round(1, root, [], 0), round(2, root, [])]];

  test("has lost an entry if the latest leader lacks a commit", async () => {
    expect(await diagnosisOf(written([[committed], [committed, round(2, root, [])]]))).toEqual([
      "An entry is lost: [a] was committed, but the latest leader, of round 2, has the empty log.",
    ]);
  });

  test("has lost nothing yet if a leader has the committed values at an older position", async () => {
    expect(await diagnosisOf(written(harmless))).toEqual([
      expect.stringMatching(/^No entry is lost yet, but an election that prefers an older log/),
      "To look for a loss, check with --property keeps-commits. It may take larger bounds.",
    ]);
  });

  test("has lost nothing yet if only a deposed leader lacks a commit", async () => {
    const later = [round(2, root, ["b"]), round(3, at(1, 1), [])];
    const steps = [
      [round(1, root, ["a"]), ...later],
      [committed, ...later],
    ];
    expect((await diagnosisOf(written(steps)))![0]).toMatch(
      /^No entry is lost yet, but the log of that later round/,
    );
  });

  test("violates keeps-commits only at the loss that follows a broken rule", async () => {
    expect((await violationOf(written(harmless), "keeps-commits")).verdict).toBe("holds");
    const { trace, explanation } = await violationOf(
      written([...harmless, [committed, round(2, root, [])]]),
      "keeps-commits",
    );
    expect(trace!.steps).toHaveLength(3);
    expect(explanation![0]).toMatch(/^An entry is lost: \[a\] was committed/);
  });

  test("violates keeps-commits if the latest leader lacks what a client was told", async () => {
    const steps = [[round(1, root, ["a"]), round(2, root, [])]];
    const { why } = await violationOf(written(steps, { answers: [{ at: at(1, 1) }] }), "keeps-commits");
    expect(why).toMatch(/^a commit is lost: \[a\]/);
  });

  test("is checked for keeps-commits only on request", async () => {
    const { properties } = await check(written(harmless));
    expect(properties.map(({ name }) => name)).toEqual(["refines-ado", "log-match"]);
  });

  const cyclic = round(1, at(1, 0), ["a"], 1);
  test.for<[string, Model, string?]>([
    ["a negative index", written([[round(2, at(1, -1), [])]])],
    ["a negative index, for keeps-commits", written([[round(2, at(1, -1), [])]]), "keeps-commits"],
    ["a round without methods", written([[{ round: 1, owner: 0, parent: root } as Round]])],
    ["a parent that is not in the tree", written([[round(2, at(1, 1), [])]])],
    ["a round that vanishes", written([[committed], []])],
    ["a cycle below an answer", written([[cyclic]], { answers: [{ at: at(1, 1) }] })],
    ["a cycle below a log", written([[cyclic]], { held: at(1, 0) }), "log-match"],
  ])("is likely wrong, and no exception, with %s", async ([, checked, property]) => {
    const { explanation } = (await documentOf(checked, property)).property;
    expect(explanation!.slice(2)).toEqual([expect.stringMatching(/^The view is likely wrong: /)]);
  });

  test("says that a log with a negative index is shorter than what its round inherited", async () => {
    const checked = written([[committed, round(2, at(1, 1), [])]], { held: at(2, -1) });
    expect((await violationOf(checked, "log-match")).explanation![0]).toBe(
      "r2 holds less than round 2 inherited: it is one entry short of [a].",
    );
  });

  const usurped = [[round(1, root, [], -1, 1)], [round(1, root, [])]];

  test("names an owner as the model does if that node opens the round, and still replays", async () => {
    const checked = written(usurped);
    const document = await documentOf(checked);
    expect(document.property.explanation![0]).toBe("r1 leads round 1, which r2 has won before.");
    expect(document.trace.steps[0]).toMatchObject({
      view: ["round 1 of r2 after (0,0): []", "committed: []"],
      tree: { caches: [{ owner: "r2" }] },
    });
    expect(replay(instantiate(checked), document)).toMatchObject({ outcome: "fails", difference: null });
  });

  test("numbers its owners if another node opens the round", async () => {
    const { explanation } = await violationOf(written(usurped, { actor: 0 }));
    expect(explanation![0]).toBe("n1 leads round 1, which n2 has won before.");
  });
});

describe("a model with the observer", () => {
  const [a, b] = [
    { term: 1, value: "n1" },
    { term: 2, value: "b" },
  ];
  const leads = (term: number, log: NonNullable<Observation["log"]>, committed = 0) => ({
    term,
    leads: true,
    log,
    committed,
  });
  const forgetful = observed([0, leads(1, [a])], [1, { log: [a] }], [0, leads(1, [a], 1)], [2, leads(2, [])]);

  test("has lost an entry if the latest leader lacks a commit, and names that node but no value anew", async () => {
    const { why, explanation } = await violationOf(forgetful);
    expect(why).toMatch(/^n3 leads term 2/);
    expect(explanation).toEqual([
      expect.stringMatching(/^r3 leads term 2 with the log \[\], but it lacks the entry 1:n1 /),
      expect.any(String),
      "An entry is lost: it was committed, and the latest leader lacks it.",
    ]);
  });

  test("has lost an entry if a commit comes after two leaders without it", async () => {
    const late = observed([0, leads(1, [a])], [1, leads(2, [])], [2, leads(3, [])], [0, leads(1, [a], 1)]);
    expect(await diagnosisOf(late)).toEqual([expect.stringMatching(/^An entry is lost/)]);
  });

  test("has lost nothing yet at the commit of Raft's Figure 8, and agreement finds the loss", async () => {
    const figure8 = observed(
      [0, leads(1, [a])],
      [1, leads(2, [b])],
      [0, leads(3, [a])],
      [0, leads(3, [a], 1)],
      [1, leads(4, [b])],
      [1, leads(4, [b, { term: 4 }], 2)],
    );
    expect(await diagnosisOf(figure8)).toEqual([
      expect.stringMatching(/^No entry is lost yet, but /),
      "To look for a loss, check with --property agreement. It may take larger bounds.",
    ]);
    const { why, trace } = await violationOf(figure8, "agreement");
    expect(why).toMatch(/^two values are committed at index 1/);
    expect(trace!.steps[3]!.firstWrong).toMatch(/^refines-ado: r1 commits .*, but r2 was elected/);
  });

  test("is likely observed wrongly if entries are committed and nobody leads", async () => {
    expect(await diagnosisOf(observed([0, { term: 1, log: [a], committed: 1 }]))).toEqual([
      expect.stringMatching(/^The view is likely wrong: no node was seen to lead/),
    ]);
  });

  test.for<[string, Observation]>([
    ["a term on each entry", { term: 1, log: [a] }],
    ["one term on the log", { paxos: { promise: 1, leads: false, accepted: 1, log: ["a"], decided: 0 } }],
  ])("is likely observed wrongly if nobody has led the term of a log, with %s", async ([, seen]) => {
    expect(await diagnosisOf(observed([0, seen]), "log-match")).toEqual([
      expect.stringMatching(/^The view is likely wrong: check that `observe` sets `leads`/),
    ]);
  });

  test("is not called wrongly observed if a follower holds what the leader of its term never had", async () => {
    const invented = observed([0, leads(1, [])], [1, { term: 1, log: [a] }]);
    expect(await diagnosisOf(invented, "log-match")).toEqual([]);
  });

  test("has the events of each step in the trace of any property, and the model's names in its tree", async () => {
    const lonely = observed([1, leads(1, [])], [1, leads(1, [a])], [1, leads(1, [a], 1)]);
    const { steps } = (await documentOf(lonely, "committed-on-quorum")).trace;
    expect(steps.map(({ summary }) => summary!.effects)).toEqual([
      ["pull: round 1 starts from []"],
      ["invoke: round 1 appends n1"],
      ["push: commits [n1]"],
    ]);
    expect(steps[0]!.objects).toMatchObject([{ owner: "r2", tree: { caches: [{ owner: "r2" }] } }]);
  });

  test("tells what a node did in a step that the ADO refuses", async () => {
    const { trace } = await violationOf(forgetful);
    expect(trace!.steps.at(-1)!.summary!.effects).toEqual(["r3 leads term 2 with the log []"]);
  });
});

describe("the command that looks for a loss", () => {
  const explanation = [
    "It happened.",
    "To look for a loss, check with --property keeps-commits. It may take larger bounds.",
  ];
  const reason = { name: "refines-ado", why: "", explanation };

  test("repeats the check with that property alone", () => {
    const repeat =
      "muchado check 'a --skip b.ts' --bound n=3 --property refines-ado --skip 'is safe' --reduce all";
    expect(extractDataLossCheckCommand(reason, repeat)).toEqual({
      reason: { ...reason, explanation: ["It happened."] },
      lines: [
        "  look for a loss (it may take larger bounds): muchado check 'a --skip b.ts' --bound n=3 --reduce all --property keeps-commits",
      ],
    });
  });

  test("is left to the explanation after a random run", () => {
    expect(extractDataLossCheckCommand(reason, "muchado simulate a.ts --seed 1")).toEqual({
      reason,
      lines: [],
    });
  });
});
