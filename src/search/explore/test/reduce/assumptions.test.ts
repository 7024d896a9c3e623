import { describe, expect, test } from "vitest";
import paxos from "../../../../../models/protocols/paxos.ts";
import { checkOnThisThread } from "../../../../app/runner/check-on-this-thread.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import {
  type Model,
  model,
  type Parts,
  type State,
  type Vocabulary,
} from "../../../../modelling/model/model.ts";
import { system } from "../../../../modelling/model/vocabulary.ts";
import { pendingModelCodeReports } from "../../../../modelling/schema/drafts/alarm.ts";
import {
  array,
  flag,
  interned,
  node,
  option,
  range,
  record,
  set,
} from "../../../../modelling/schema/schema.ts";
import { findDeadValues } from "../../dead/find-dead-values.ts";
import { explore } from "../../explore.ts";
import { observeStepIndependence } from "../../order.ts";
import { findSymmetry } from "../../reduce/interchangeable.ts";
import { runOf } from "../fixtures/symmetry.ts";

const id = node(3);
const fields = { counts: array(id, range(0, 3)), owner: option(id) };
type Counters = State<typeof fields>;

function counters(parts: (words: Vocabulary<Counters>) => Partial<Parts<Counters>>): Model {
  const made = system(fields, (words) => {
    const count = words.action({ at: id }, ({ counts }, { at }) => {
      if (counts.get(at) === 3) return false;
      counts.set(at, counts.get(at) + 1);
    });
    return { actions: { count }, ...parts(words) };
  });
  return model({ name: "counters", about: "three that count", bounds: {}, system: () => made });
}

test("a search assumes that the order of interned elements does not matter, even without a reduction", () => {
  const made = system({ jobs: set(interned(""), { capacity: 2 }) }, ({ action }) => ({
    actions: { add: action({}, (s) => void s.jobs.add("a")) },
  }));
  const instance = instantiate(model({ name: "jobs", about: "a set", bounds: {}, system: () => made }));
  expect(runOf(instance, explore(instance)).assumptions).toEqual([
    "no code depends on the order of the interned values in jobs",
  ]);
});

/** A note is dead while its node is idle. When the clock has run out, one node makes a slip. */
function notes(slip: "reads" | "keeps" | "misnames", last: number): Model {
  const state = {
    clock: range(0, last),
    nodes: array(id, record({ isBusy: flag(), note: range(0, 20) })),
    sum: range(0, 20),
    lamp: record({ isOn: flag() }),
  };
  const made = system(state, ({ action, always }) => ({
    actions: {
      tick: action({}, (s) => s.clock < last && void s.clock++),
      begin: action({ at: id }, (s, { at }) => {
        const self = s.nodes[at]!;
        if (s.nodes.some(({ isBusy }) => isBusy)) return false;
        self.isBusy = true;
        if (slip !== "keeps" || at !== 1 || s.clock < last) self.note = 0;
      }),
      end: action({ at: id }, (s, { at }) => {
        const self = s.nodes[at]!;
        if (!self.isBusy) return false;
        const slips = at === 1 && s.clock === last;
        s.sum = s.nodes[slips && slip === "reads" ? 0 : at]!.note;
        if (slips && slip === "misnames") s.lamp = { isOn: false, colour: "red" } as typeof s.lamp;
        [self.isBusy, self.note] = [false, 7];
      }),
    },
    properties: { fresh: always((s) => s.sum === 0) },
  }));
  return model({ name: "notes", about: "notes that get old", bounds: {}, system: () => made });
}

describe("a reduced search", () => {
  test("names what it has assumed of ids and of stable invariants, and a full one assumes nothing", () => {
    const instance = instantiate(paxos, { ballots: 1 });
    const groups = findSymmetry(instance);
    const order = observeStepIndependence(instance, instance.defaultProperties, groups, 20);
    expect(runOf(instance, explore(instance, { groups, order })).assumptions).toEqual([
      expect.stringMatching(/^a1, a2, a3 are interchangeable: no action or property names one of them/),
      expect.stringMatching(/^v1, v2 are interchangeable: /),
      "agreement is stable: no step repairs a violation of it",
    ]);
    expect(runOf(instance, explore(instance)).assumptions).toBeUndefined();
  });

  test("assumes that the tests of messages change nothing, if some messages are dead", () => {
    const instance = instantiate(paxos);
    expect(runOf(instance, explore(instance, { dead: findDeadValues(instance) })).assumptions).toEqual([
      expect.stringMatching(/^the tests that some, every, find and count get/),
    ]);
  });

  test("says that partial order leaves out a model's own test of vacuity", () => {
    const account = () => ({ vacuous: ["nobody has won"], remarks: [] });
    const instance = instantiate(counters(() => ({ account })));
    const order = observeStepIndependence(instance, instance.defaultProperties, [], 20);
    expect(runOf(instance, explore(instance)).vacuous).toEqual(["nobody has won"]);
    expect(runOf(instance, explore(instance, { order })).assumptions).toEqual([
      expect.stringMatching(/only a run without partial order tests that$/),
    ]);
  });

  test("is refused if a specification accepts only some of the first states", () => {
    const owned = counters(({ action, refines }) => ({
      init: action({ at: id }, (s, { at }) => {
        s.owner = at;
      }),
      properties: {
        begins: refines<number | null>(
          {
            initial: (owner) => (owner === 1 ? "the second must not begin" : undefined),
            explain: () => ({ events: [] }),
            events: [],
            print: (owner) => [`${owner}`],
          },
          (s) => s.owner,
        ),
      },
    }));
    expect(() => findSymmetry(instantiate(owned))).toThrow("property begins tells them apart");
  });

  test.each(["reads", "keeps"] as const)(
    "finds the violation if a single node %s a value that is dead in the other nodes",
    async (slip) => {
      expect(await checkOnThisThread(notes(slip, 300), { reduce: "symmetry,dead" })).toMatchObject({
        verdict: "violated",
      });
    },
  );

  test("reports a misspelt field that is written only in a renamed copy of a deep state", async () => {
    const run = await checkOnThisThread(notes("misnames", 3000), { reduce: "symmetry,dead" });
    expect(run.failure?.message).toContain("colour");
  });

  test("refuses symmetry if a step writes different words of the state for different nodes", () => {
    const word = range(0, 2 ** 30 - 1);
    const made = system({ owner: option(id), a: word, b: word, c: word, d: word }, ({ action }) => ({
      actions: {
        claim: action({ at: id }, (s, { at }) => {
          if (s.owner !== null) return false;
          [s.owner, s.b] = [at, 1];
        }),
        finish: action({}, (s) => {
          if (s.b === 0) return false;
          if (s.owner === 1) [s.b, s.c] = [0, 5];
          else s.d = 5;
        }),
      },
      properties: {},
    }));
    const words = model({ name: "words", about: "wide fields", bounds: {}, system: () => made });
    expect(() => findSymmetry(instantiate(words))).toThrow("finish treats them differently");
  });

  test("is repeated without symmetry if its trace is no execution of the model", async () => {
    // This action hides its asymmetry from the tests, which run it muted.
    const hiding = counters(({ action, always }) => ({
      actions: {
        count: action({ at: id }, ({ counts }, { at }) => {
          const mayPass = pendingModelCodeReports.isMuted || at === 0 || counts.get(at) === 0;
          if (counts.get(at) === 3 || (!mayPass && at === 1)) return false;
          counts.set(at, counts.get(at) + 1);
        }),
      },
      properties: { few: always((s) => s.counts.values().filter((count) => count > 1).length < 2) },
    }));
    const run = await checkOnThisThread(hiding, { reduce: "symmetry" });
    expect(run).toMatchObject({ verdict: "violated", failure: null, reductions: [] });
    expect(run.reductionAdvice).toMatch(/a trace of the reduced search is no run of the model/);
  });
});
