import { expect, test } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { type Model, model } from "../../../../modelling/model/model.ts";
import { system } from "../../../../modelling/model/vocabulary.ts";
import { received } from "../../../../modelling/schema/received.ts";
import {
  array,
  bags,
  flag,
  interned,
  node,
  range,
  record,
  set,
  subset,
} from "../../../../modelling/schema/schema.ts";
import { findDeadValues } from "../../dead/find-dead-values.ts";
import { explore } from "../../explore.ts";
import { observeStepIndependence } from "../../order.ts";
import { fullSymmetryGroups } from "../../reduce/symmetry.ts";
import { runOf } from "../fixtures/symmetry.ts";

const instanceOf = (made: ReturnType<Model["system"]>) =>
  instantiate(model({ name: "hidden", about: "", bounds: {}, system: () => made }));

test("partial order with symmetry knows that a loop which stops early depends on all nodes", () => {
  const id = node(5);
  const state = { nodes: array(id, record({ steps: range(0, 2), isDown: flag() })), outage: flag() };
  const instance = instanceOf(
    system(state, ({ action, always }) => {
      const advance = (steps: number) =>
        action({ at: id }, (s, { at }) => {
          if (s.nodes[at]!.steps !== steps - 1) return false;
          Object.assign(s.nodes[at]!, { steps, isDown: steps === 1 });
        });
      const probe = action({}, (s) => {
        s.outage = s.nodes.every(({ isDown }) => isDown);
      });
      return {
        actions: { start: advance(2), stop: advance(1), probe },
        properties: { available: always((s) => !s.outage) },
      };
    }),
  );
  const groups = fullSymmetryGroups(instance);
  const order = observeStepIndependence(instance, ["available"], groups, 1);
  expect(explore(instance, { groups, order, auditWork: 0 }).ending).toBe("violation");
});

test.each([0, 1, 2])(
  "a property whose part %i is asymmetric only in late states does not hold under symmetry",
  (odd) => {
    const id = node(3);
    const instance = instanceOf(
      system({ counts: array(id, range(0, 9)) }, ({ action, alwaysEach }) => ({
        actions: { count: action({ at: id }, (s, { at }) => s.counts[at]! < 9 && void s.counts[at]!++) },
        properties: {
          apart: alwaysEach(3, (s, at) => at !== odd || s.counts[at]! - s.counts[(at + 1) % 3]! !== 8),
        },
      })),
    );
    expect(explore(instance, { auditWork: 0 }).ending).toBe("violation");
    expect(explore(instance, { groups: fullSymmetryGroups(instance), auditWork: 0 }).ending).not.toBe(
      "complete",
    );
  },
);

test.each([true, false])(
  "a message that can be lost is dead unless a step counts the losses: %s",
  (counts) => {
    const state = { phase: range(0, 3), post: bags({ ack: { isLate: flag() } }, 2) };
    const instance = instanceOf(
      system(state, ({ action, fault, always }) => ({
        actions: {
          ask: action({}, (s) => {
            if (s.phase !== 0) return false;
            s.phase = 1;
            s.post.ack.send({ isLate: true });
          }),
          retry: action({}, (s) => {
            if (s.phase !== 1) return false;
            s.phase = counts && Reflect.get(s, "spent").lose > 0 ? 3 : 2;
          }),
        },
        faults: { lose: fault({ ack: received(state.post, "ack") }, (s, { ack }) => s.post.ack.take(ack)) },
        properties: { once: always((s) => s.phase < 3) },
      })),
    );
    const { ending, dead } = explore(instance, { dead: findDeadValues(instance), auditWork: 0 });
    expect([ending, dead!.rules.length > 0]).toEqual(counts ? ["violation", false] : ["complete", true]);
  },
);

test("a dead set with a capacity is assumed not to overflow", () => {
  const state = { next: range(0, 5), seen: set(range(0, 2000), { capacity: 3 }) };
  const instance = instanceOf(
    system(state, ({ action, always }) => ({
      actions: { serve: action({}, (s) => s.next < 5 && void s.seen.add(s.next++)) },
      properties: { few: always((s) => s.next <= 5) },
    })),
  );
  const { assumptions } = runOf(
    instance,
    explore(instance, { dead: findDeadValues(instance), auditWork: 0 }),
  );
  expect(assumptions).toEqual([expect.stringMatching(/^seen never overflows/)]);
});

test("a reduction assumes that the order of interned elements does not matter", () => {
  const instance = instanceOf(
    system({ seen: set(interned<string>("none"), { capacity: 2 }) }, ({ action, always }) => ({
      actions: { see: action({}, (s) => void s.seen.add("a")) },
      properties: { first: always((s) => s.seen.values()[0] !== "b") },
    })),
  );
  const { assumptions } = runOf(instance, explore(instance, { order: observeStepIndependence(instance) }));
  expect(assumptions).toEqual([expect.stringMatching(/interned values in seen$/)]);
});

test("a reduction assumes that the order of interned values in a subset does not matter", () => {
  const instance = instanceOf(
    system({ seen: subset(interned<string>("none", { capacity: 2 })) }, ({ action, always }) => ({
      actions: {
        see: action({}, (s) => {
          s.seen = ["a"];
        }),
      },
      properties: { first: always((s) => s.seen[0] !== "b") },
    })),
  );
  const { assumptions } = runOf(instance, explore(instance, { order: observeStepIndependence(instance) }));
  expect(assumptions).toEqual([expect.stringMatching(/interned values in seen$/)]);
});
