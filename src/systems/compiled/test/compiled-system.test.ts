import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { enabledSteps, initialStates } from "../../../modelling/model/plain.ts";
import { messages, range } from "../../../modelling/schema/schema.ts";
import { compiledSystem } from "../compiled-system.ts";
import { check, register, registerModel } from "./fixtures/register.ts";

const writing = { on_begin: "anything", on_write: "write", on_written: "written" } as const;
const hasty = { on_begin: "anything", on_hasty_write: "write", on_written: "written" } as const;

describe("a system whose nodes run compiled code", () => {
  test("has states that show the fields of the C structs by name", () => {
    const instance = instantiate(registerModel({ ...writing, on_append: "appends" }));
    const [first] = initialStates(instance);
    const node = { stored: 0, phase: "IDLE", log: [], votes: [] };
    expect(first).toMatchObject({ nodes: [node, node], disk: [{ stored: 0 }, { stored: 0 }], trap: "" });
    const next = [...enabledSteps(instance, first!)].map(({ label, after }) => [label.text, after]);
    expect(next).toMatchObject([
      [
        "on_begin(at: n1)",
        { nodes: [{ phase: "WAITING" }, node], network: { write: [{ from: 0, value: 1 }] } },
      ],
      ["on_begin(at: n2)", {}],
      ["on_append(at: n1, value: 7)", { nodes: [{ log: [{ value: 7, by: 0 }] }, node] }],
      ["on_append(at: n2, value: 7)", { nodes: [node, { log: [{ value: 7, by: 1 }] }] }],
    ]);
  });

  test("takes no step for a call that changes nothing, whatever the padding of its buffers holds", () => {
    const instance = instantiate(registerModel({ on_restart: "anything" }));
    const [first] = initialStates(instance);
    expect([...enabledSteps(instance, first!)]).toEqual([]);
  });

  test("holds where the code is right, with a crash at every point", () => {
    for (const crashes of [0, 2]) {
      const { failure, vacuous, properties } = check(writing, { crashes });
      const verdicts = properties.map(({ verdict }) => verdict);
      expect({ failure, vacuous, verdicts }).toEqual({
        failure: null,
        vacuous: [],
        verdicts: ["holds", "holds"],
      });
    }
  });

  test("can crash after a handler sends a message and before the handler stores its state", () => {
    const verdictOf = (crashes: number) => check(hasty, { crashes }).properties.at(-1);
    expect(verdictOf(0)).toMatchObject({ name: "keeps", verdict: "holds" });
    const { verdict, trace } = verdictOf(1)!;
    expect(verdict).toBe("violated");
    expect(trace!.steps.at(-1)!.label).toBe(
      "crash(point: n1 in on_hasty_write(write{from: n2, value: 2}) once it sends written)",
    );
  });
});

describe("forbidden behaviour of compiled code is a violation that names the function and line:", () => {
  test.each([
    ["on_division", "in on_division, test-code.c:74"],
    ["on_index", "in on_index, test-code.c:75"],
    ["on_pointer", "an access outside of memory in on_pointer, test-code.c:76"],
    ["on_assertion", "a failed assertion, self->phase == WAITING, in on_assertion, test-code.c:77"],
    ["on_range", "on_range leaves nodes[n1].stored: 77 is not in 0..6"],
    ["on_loop", "a loop without end in on_loop, test-code.c:8"],
  ])("%s", (name, message) => {
    const { failure, properties } = check({ [name]: "anything" });
    expect(failure).toBeNull();
    expect(properties[0]).toMatchObject({ name: "no-trap", why: expect.stringContaining(message) });
  });
});

describe("compiled code that is no function of its state and input is an error with a reason:", () => {
  test.each([
    ["on_variable", "on_variable changes the variable calls, which is not in the state of a node"],
    ["on_heap", "on_heap changes"],
    ["on_unset", "on_unset does not do the same twice: it reads a local variable that was never set"],
    ["on_clock", "the code calls clock_time_get: it may depend on its state and input alone"],
    ["on_rename", "on_rename changes id, which is `fixed`: put it under `state`"],
  ])("%s", (name, message) => {
    expect(check({ [name]: "anything" }).failure?.message).toContain(message);
  });
});

test("the error for a function that the code does not export lists those that it does", () => {
  expect(() => instantiate(registerModel({ on_reed: "anything" }))).toThrow(
    "the code exports no function on_reed; it exports on_begin, on_write,",
  );
});

test("a C function with more parameters than the model passes is refused", () => {
  expect(() => instantiate(registerModel({ on_append: "anything" }))).toThrow(
    "on_append takes 2 arguments in the code, and the model gives it 1: the state of the node",
  );
});

/** A node that has stored 1 at first, and whose model does not say that `written` is sent to one node. */
const begun = model({
  name: "begun",
  about: "a register in which something is written at first",
  bounds: {},
  system() {
    const { nodes } = register;
    return compiledSystem(
      {
        ...register,
        network: messages({
          write: { from: nodes, value: range(0, 2) },
          written: { from: nodes, value: range(0, 2) },
        }),
      },
      ({ action, receives }) => ({
        init: action({}, (s) => {
          s.nodes[1]!.stored = 1;
          s.network.write.send({ from: 1, value: 2 });
        }),
        actions: { on_write: receives("write") },
      }),
    );
  },
});

test("the initial values of a node's stored fields are on its disk too", () => {
  const [first] = initialStates(instantiate(begun));
  expect(first).toMatchObject({
    nodes: [{ stored: 0 }, { stored: 1 }],
    disk: [{ stored: 0 }, { stored: 1 }],
  });
});

test("broadcasting a message in the model is an error if the code sends it to a single node", () => {
  const instance = instantiate(begun);
  const [first] = initialStates(instance);
  expect(() => [...enabledSteps(instance, first!)]).toThrow(
    "the function that sends a written takes 2 arguments in the code, and the message alone in the model",
  );
});
