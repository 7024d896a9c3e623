import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { type Model, model, type Vocabulary } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { elementOf } from "../../../modelling/schema/received.ts";
import {
  array,
  flag,
  interned,
  list,
  messages,
  node,
  range,
  record,
  set,
} from "../../../modelling/schema/schema.ts";
import { type Exploration, explore } from "../explore.ts";
import { NoOrder, observeStepIndependence } from "../order.ts";
import { findSymmetry } from "../reduce/interchangeable.ts";
import { StubbornSteps } from "../reduce/stubborn.ts";
import { compare, compareOnRandomModels } from "./fixtures/order.ts";

/** Searches a system under the reduction, which has observed nothing before. */
function reduced(made: ReturnType<Model["system"]>): Exploration {
  const instance = instantiate(model({ name: "small", about: "", bounds: {}, system: () => made }));
  return explore(instance, { order: new StubbornSteps(instance).order, auditWork: 0, maxBytes: 2 ** 24 });
}

describe("a search reduced by partial order", () => {
  test("gives the full search's verdicts on random models, alone and with symmetry", async () => {
    await compareOnRandomModels(1);
  });

  test.for(["field", "row"])(
    "does not take a body that catches all errors and writes a %s to be never enabled",
    (part) => {
      const state = { rows: array(1, record({ isOff: flag() })), payouts: range(0, 1), isLate: flag() };
      const made = system(state, ({ action, always }) => ({
        actions: {
          pay: action(
            {},
            (s) => s.payouts === 0 && void Object.assign(s, { payouts: 1, isLate: s.rows[0]!.isOff }),
          ),
          cancel: action({}, (s) => {
            try {
              if (part === "row") Object.assign(s.rows, [{ isOff: true }]);
              else s.rows[0]!.isOff = true;
            } catch {
              return false;
            }
          }),
        },
        properties: { inTime: always((s) => !s.isLate) },
      }));
      expect(reduced(made).ending).toBe("violation");
    },
  );

  test("finds a violation that needs a set to be cleared after an element was added", () => {
    const state = { epoch: range(0, 1), keys: set(flag()), puts: range(0, 1), isLost: flag() };
    const made = system(state, ({ action, always }) => ({
      actions: {
        seal: action({}, (s) => s.epoch === 0 && void s.epoch++),
        put: action({}, (s) => s.puts === 0 && void [s.puts++, s.keys.add(true)]),
        flush: action({}, (s) => s.epoch === 0 && s.keys.clear()),
        get: action({}, (s) => s.puts === 1 && void Object.assign(s, { isLost: !s.keys.has(true) })),
      },
      properties: { kept: always((s) => !s.isLost) },
    }));
    expect(reduced(made).ending).toBe("violation");
  });

  test("draws parameters from a small set of interned values", () => {
    const state = { count: range(0, 2), jobs: set(interned("", { capacity: 8 })), isDone: flag() };
    const made = system(state, ({ action, always }) => ({
      actions: {
        put: action({}, (s) => s.count < 2 && void s.jobs.add(`job ${s.count++}`)),
        run: action({ job: elementOf(state.jobs) }, (s, { job }) => {
          s.isDone = job === "job 1";
        }),
      },
      properties: { busy: always((s) => !s.isDone) },
    }));
    expect(reduced(made).ending).toBe("violation");
  });

  test("computes a parameter only if the filter of an earlier one passes", () => {
    const made = system({ queue: list(flag(), 1), isTaken: flag() }, ({ action, always, chosen, where }) => ({
      actions: {
        put: action({}, (s) => s.queue.length === 0 && void s.queue.push(true)),
        take: action(
          { by: where(node(2), (s) => s.queue.length > 0), head: chosen((s) => [s.queue.at(0)]) },
          (s, { head }) => {
            s.isTaken = head;
          },
        ),
      },
      properties: { waits: always((s) => !s.isTaken) },
    }));
    expect(reduced(made).ending).toBe("violation");
  });

  test("finds a late violation with symmetry, and refuses to reuse its analysis without symmetry", () => {
    const id = node(2);
    const state = {
      sent: messages({ fixed: { by: id } }),
      nodes: array(id, record({ isFixed: flag(), isPicked: flag() })),
      clock: range(0, 60),
    };
    const late = model({
      name: "late",
      about: "a node is picked late, and should be fixed by then",
      bounds: {},
      system: () =>
        system(state, ({ action, always }) => ({
          actions: {
            tick: action({}, (s) => {
              if (s.clock === 60) return false;
              s.clock++;
            }),
            fix: action({ at: id }, (s, { at }) => {
              if (s.nodes[at]!.isFixed) return false;
              s.nodes[at]!.isFixed = true;
              s.sent.fixed.send({ by: at });
            }),
            pick: action({ at: id }, (s, { at }) => {
              if (s.clock < 60 || s.nodes.some(({ isPicked }) => isPicked)) return false;
              s.nodes[at]!.isPicked = true;
            }),
          },
          properties: {
            fixed: always((s) => s.nodes.find(({ isPicked }) => isPicked)?.isFixed ?? true),
          },
        })),
    });
    const instance = instantiate(late);
    const groups = findSymmetry(instance);
    const reductions = { order: observeStepIndependence(instance, ["fixed"], groups), groups };
    expect(compare(instance, explore(instance), reductions).violations).toHaveLength(1);
    expect(() => explore(instance, { ...reductions, groups: [] })).toThrow(
      "observed for other interchangeable ids",
    );
  });

  test("does not follow a cycle that only an unreachable state has", () => {
    const place = range(0, 2);
    const state = {
      rows: array(place, record({ next: range(0, 2) })),
      sent: messages({ done: { at: place } }),
    };
    const chain = model({
      name: "chain",
      about: "links only ever lead down",
      bounds: {},
      system: () =>
        system(state, ({ action }) => ({
          actions: {
            link: action({ from: place, to: place }, (s, { from, to }) => {
              if (to >= from || s.rows[from]!.next >= to) return false;
              s.rows[from]!.next = to;
            }),
            walk: action({ at: place }, (s, { at }) => {
              for (let i = at; i !== 0;) i = s.rows[i]!.next;
              s.sent.done.send({ at });
            }),
          },
        })),
    });
    const instance = instantiate(chain);
    compare(instance, explore(instance), { order: observeStepIndependence(instance) });
  });

  test("does not put a step off for ever while other steps form a cycle", () => {
    const id = node(2);
    const state = { isLit: array(id, flag()), sent: messages({ news: { by: id } }) };
    const circle = model({
      name: "circle",
      about: "node 1 switches on and off for ever, node 2 has something to say",
      bounds: {},
      system: () =>
        system(state, ({ action, always }) => ({
          actions: {
            flip: action({}, (s) => s.isLit.set(0, !s.isLit.get(0))),
            tell: action({}, (s) => s.sent.news.send({ by: 1 })),
          },
          properties: { silence: always((s) => s.sent.news.size === 0, { isStable: true }) },
        })),
    });
    const instance = instantiate(circle);
    const less = compare(instance, explore(instance), { order: observeStepIndependence(instance) });
    expect(less.violations).toHaveLength(1);
  });

  test("loses no state if a step enables a second step that conflicts with a third", () => {
    const state = {
      isReady: flag(),
      isOver: flag(),
      sent: messages({ ready: {}, over: {}, news: {} }),
    };
    const race = model({
      name: "race",
      about: "news are told unless it is over, which it can be once somebody is ready",
      bounds: {},
      system: () =>
        system(state, ({ action }) => ({
          actions: {
            tell: action({}, (s) => {
              if (s.isOver) return false;
              s.sent.news.send({});
            }),
            prepare: action({}, (s) => {
              s.isReady = true;
              s.sent.ready.send({});
            }),
            end: action({}, (s) => {
              if (!s.isReady) return false;
              s.isOver = true;
              s.sent.over.send({});
            }),
          },
        })),
    });
    const instance = instantiate(race);
    const less = compare(instance, explore(instance), { order: observeStepIndependence(instance) });
    expect(less.states).toBe(5);
  });

  test("is refused where a property looks at every step", () => {
    const instance = instantiate(grabbing((words) => ({ stays: words.step(() => true) })));
    expect(() => observeStepIndependence(instance)).toThrow(NoOrder);
    expect(() => observeStepIndependence(instance)).toThrow(
      /^\w+: --reduce order is not possible with stays, a property of steps; choose other properties with --property$/,
    );
  });

  test("is refused where a property looks at terminal states", () => {
    const instance = instantiate(grabbing((words) => ({ ends: words.atEnd(() => true) })));
    expect(() => observeStepIndependence(instance)).toThrow(/with ends, a property of terminal states;/);
  });

  test("is refused where a property that is declared stable is not", () => {
    const instance = instantiate(
      grabbing((words) => ({ free: words.always((s) => s.taken.size === 0, { isStable: true }) })),
    );
    expect(() => observeStepIndependence(instance)).toThrow(
      /--reduce order is not possible with free, which is declared stable, but a step by drop can repair a violation; declare it/,
    );
  });
});

// biome-ignore lint/suspicious/noExplicitAny: the properties of a test model
type Words = Vocabulary<any>;

/** Nodes that take something and drop it again. */
function grabbing(properties: (words: Words) => object) {
  const id = node(2);
  return model({
    name: "grabbing",
    about: "nodes take something and drop it again",
    bounds: {},
    system: () =>
      system({ taken: set(id) }, (words) => ({
        actions: {
          grab: words.action({ at: id }, (s, { at }) => {
            s.taken.add(at);
          }),
          drop: words.action({ at: id }, (s, { at }) => {
            s.taken.delete(at);
          }),
        },
        properties: properties(words as Words) as never,
      })),
  });
}
