/** Defects that a reading of the struct or a choice of crash points could hide. Each is found, or named with the verdict. */

import { describe, expect, test } from "vitest";
import { check } from "../../../../app/embed/check.ts";
import { array, bags, messages, model, node, oneOf, range, subset, volatile } from "../../../../index.ts";
import type { Parts } from "../../../../modelling/model/model.ts";
import type { MessageTypes, RecordFieldTypes } from "../../../../modelling/schema/schema.ts";
import { compiledSystem } from "../../compiled-system.ts";
import { type Actions, calls, counter, type Nodes } from "../fixtures/cases/cases.ts";
import { outcomeOf } from "../fixtures/cases/outcome.ts";

const code = { files: [new URL("../fixtures/cases/test-fields.cpp", import.meta.url)] };
const state = {
  x: range(0, 3),
  role: oneOf("FOLLOWER", "LEADER"),
  waiting: subset(range(62, 63)),
  slots: array(range(0, 1), range(0, 1)),
};
const modelOf = (actions: Actions, nodes: Nodes = {}) =>
  counter({ code, state, host: { send_note() {} }, ...nodes }, actions);

describe("the fields of a compiled struct", () => {
  test("the fields of a base struct are part of the state", () => {
    expect(outcomeOf(modelOf(calls("tick")))).toBe("x is 3");
    const { x: _, ...own } = state;
    expect(outcomeOf(modelOf(calls("tick"), { state: own }))).toMatch(/has a field x that the model/);
  });

  test("a bit set has all of its 64 bits", () => {
    expect(outcomeOf(modelOf(calls("wait_for_last", "end_wait")))).toBe("x is 3");
    expect(outcomeOf(modelOf(calls("wait_for_all")))).toMatch(/^wait_for_all leaves/);
  });

  test("a set of names reaches the code with one bit for each name, at the name's index", () => {
    const options = subset(oneOf("SYNC", "FORCE"));
    expect(outcomeOf(modelOf(({ called }) => ({ configure: called({ options }) })))).toBe("x is 3");
  });

  test("an index beyond a struct's last array is reported as out of bounds", () => {
    expect(outcomeOf(modelOf(calls("fill")))).toMatch(/out of bounds/);
  });

  test("listing two enum names with the same value gets a warning; listing only one does not", async () => {
    const role = oneOf("FOLLOWER", "LEADER", "ROLE_LAST");
    expect((await check(modelOf(calls("lead"), { state: { ...state, role } }))).warnings).toContain(
      "LEADER has the value of ROLE_LAST, so the model never sees it in struct node.role: list only one of the two",
    );
    expect((await check(modelOf(calls("lead")))).warnings).toBeUndefined();
  });
});

test("defining the `persist` function in the code, instead of only declaring it, gets a warning", async () => {
  const host = { send_note() {}, persist() {} };
  expect((await check(modelOf(calls("tick"), { persist: "lead", host }))).warnings).toEqual([
    "the code defines lead, so its calls never reach the model: only declare it",
  ]);
});

describe("crash points at the ends of a call", () => {
  type Words = Parameters<Actions>[0];
  type Draft = { readonly nodes: readonly { x: number }[]; readonly network: { note: { size: number } } };
  const note = { from: range(0, 7) };
  const deciding = (network: Nodes["network"], properties: (words: Words) => Parts<never>["properties"]) => {
    const nodes = {
      code,
      nodes: node(1),
      state: { ...state, role: volatile(state.role) },
      network: network!,
    };
    const system = () =>
      compiledSystem<RecordFieldTypes, MessageTypes>(nodes, (words) => ({
        actions: { decide: words.called(), on_note: words.receives("note") },
        faults: { crash: words.crash("restart") },
        properties: properties(words) as never,
      }));
    return model({ name: "deciding", about: "a node that tells itself", bounds: {}, system });
  };
  const xOf = (s: unknown): number => (s as Draft).nodes[0]!.x;
  const stepsOf = async (...given: Parameters<typeof deciding>): Promise<string> =>
    JSON.stringify((await check(deciding(...given))).counterexample?.trace?.steps);

  test("a crash after the last store is tried for an `atEnd` property", async () => {
    const steps = await stepsOf(messages({ note }), ({ atEnd }) => ({ told: atEnd((s) => xOf(s) === 2) }));
    expect(steps).toContain("in decide() once it persists");
  });

  test("a crash before the first effect loses the message that was taken from a bag", async () => {
    const steps = await stepsOf(bags({ note }, 2), ({ step, atEnd }) => ({
      ends: atEnd(() => true),
      kept: step((was, now) => {
        const isKept =
          (now as unknown as Draft).network.note.size >= (was as unknown as Draft).network.note.size;
        return isKept || xOf(now) === 2;
      }),
    }));
    expect(steps).toContain("before it sends or persists");
  });

  test("a verdict with crashes lists more assumptions, such as the fields that a restart loses", async () => {
    const safe = deciding(messages({ note }), ({ always }) => ({ small: always((s) => xOf(s) < 3) }));
    const { verdict, assumptions, warnings } = await check(safe, { properties: ["small"] });
    expect(verdict).toBe("holds");
    expect(assumptions).toEqual([
      expect.stringMatching(/^the code reads no unset variable/),
      expect.stringMatching(/^the code does the same as you ship it/),
      expect.stringMatching(/^no call traps/),
      expect.stringMatching(/^no property, guard or action tells a message/),
      "a restart gets none of these back, even if the code stores them: role",
    ]);
    expect(warnings).toEqual([expect.stringMatching(/^note.from is not of a type of nodes/)]);
    expect((await check(safe, { faults: { crash: 0 } })).assumptions).toHaveLength(2);
  });
});
