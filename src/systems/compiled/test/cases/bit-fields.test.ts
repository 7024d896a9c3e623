import { expect, test } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { model } from "../../../../modelling/model/model.ts";
import { enabledSteps, initialStates } from "../../../../modelling/model/plain.ts";
import {
  flag,
  messages,
  node,
  oneOf,
  range,
  record,
  sequence,
  subset,
  volatile,
} from "../../../../modelling/schema/schema.ts";
import { compiledSystem } from "../../compiled-system.ts";
import { counter, sources } from "../fixtures/cases/cases.ts";
import { outcomeOf } from "../fixtures/cases/outcome.ts";

function mixed({ handler = "advance", stored = range(0, 2), firstId = 0 } = {}) {
  const nodes = node(2);
  const debt = range(-600, 0);
  const state = {
    stored,
    debt,
    leads: volatile(flag()),
    role: volatile(oneOf("FOLLOWER", "CANDIDATE", "LEADER")),
    far: volatile(range(0, 2007)),
    log: sequence(record({ value: range(0, 7) }), 2),
    votes: volatile(subset(nodes)),
  };
  const network = messages({ report: { debt, id: nodes } }, { report: 4 });
  const fixed = { id: (at: number) => firstId + at };
  const system = () =>
    compiledSystem(
      { code: sources("bit-fields"), struct: "mixed", nodes, state, fixed, network },
      ({ action, called, crash }) => ({
        init: action({}, (s) => {
          for (const at of nodes.values()) s.nodes[at]!.debt = 0;
        }),
        actions: { [handler]: called() },
        faults: { crash: crash("restart") },
      }),
    );
  return model({ name: "mixed", about: "bit fields", bounds: {}, system });
}

function stateAfter(...labels: string[]): unknown {
  const instance = instantiate(mixed());
  const [first] = initialStates(instance);
  return labels.reduce(
    (state, text) => [...enabledSteps(instance, state)].find(({ label }) => label.text === text)!.after,
    first!,
  );
}

test("bit fields are read and written, also signed ones and those that cross bytes", () => {
  const log = [{ value: 5 }, { value: 6 }];
  expect(stateAfter("advance(at: n2)", "advance(at: n2)")).toMatchObject({
    nodes: [
      { stored: 0 },
      { stored: 2, debt: -600, leads: true, role: "LEADER", far: 2000, log, votes: [1] },
    ],
    network: { report: expect.arrayContaining([expect.objectContaining({ debt: -600, id: 1 })]) },
  });
});

test("a crash keeps the stored bits of a byte, and loses its volatile ones", () => {
  expect(stateAfter("advance(at: n2)", "crash(point: n2)")).toMatchObject({
    nodes: [
      {},
      { stored: 1, debt: -300, leads: false, role: "FOLLOWER", far: 7, log: [{ value: 5 }], votes: [] },
    ],
  });
});

test("unset bits beside a bit field are no error", () => {
  expect(outcomeOf(mixed())).toBe("holds");
});

test("a handler that changes a bit field declared `fixed` is reported", () => {
  expect(outcomeOf(mixed({ handler: "renumber" }))).toContain("renumber changes id, which is `fixed`");
});

test("a value that does not fit into its bit field is refused", () => {
  expect(outcomeOf(mixed({ stored: range(0, 8) }))).toContain("the code has room for 0..7");
  expect(outcomeOf(mixed({ firstId: 3, handler: "restart" }))).toContain(
    "struct mixed.id is a bit field of width 2, which has no room for 4",
  );
});

test("a bit field that the model lacks is refused", () => {
  expect(outcomeOf(counter({ code: sources("bit-fields"), host: { send_report() {} } }))).toContain(
    "struct node has a field y that the model does not have: list bit fields like other fields",
  );
});
