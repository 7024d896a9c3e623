import { describe, expect, test } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { messages, oneOf, range } from "../../../../modelling/schema/schema.ts";
import {
  type Actions,
  calls,
  counter,
  ignoresNotes,
  type Nodes,
  padded,
  sources,
} from "../fixtures/cases/cases.ts";
import { outcomeOf } from "../fixtures/cases/outcome.ts";

describe.each([
  ["same-name", "same-name-other"],
  ["same-name-other", "same-name"],
])("with structs of one name in %s and then %s", (...files) => {
  const modelOf = (actions: Actions, nodes: Nodes = {}) =>
    counter({ code: sources(...files), state: padded, host: ignoresNotes, ...nodes }, actions);
  const network = messages({ note: padded });
  const notes: Actions = ({ called, receives }) => ({ tell: called(), on_note: receives("note") });

  test.each([
    ["tick", "node"],
    ["tick_untyped", "node"],
    ["tick_plain", "plain"],
    ["tick_tagged", "tagged_t"],
    ["tick_tagged", "tagged"],
    ["forward", "hidden"],
    ["forward", "hidden_t"],
  ])("the handler %s is matched with the struct %s that its own file defines", (handler, struct) => {
    const model = modelOf(calls(handler), { struct });
    expect(outcomeOf(model)).toBe("x is 3");
    expect(instantiate(model).warnings).toEqual([]);
  });

  test("a message has the struct that its handler takes", () => {
    expect(outcomeOf(modelOf(notes, { network }))).toBe("x is 3");
  });

  test("a function's parameters are those of the exported one, not of a static namesake", () => {
    expect(outcomeOf(modelOf(({ called }) => ({ set: called({ size: oneOf("SMALL", "LARGE") }) })))).toBe(
      "x is 3",
    );
  });

  test("handlers that disagree about the state are refused", () => {
    expect(outcomeOf(modelOf(calls("tick", "tick_other")))).toContain(
      "tick takes the struct node of test-same-name.c:5, and tick_other takes the struct node of test-same-name-other.c:5, which has another layout: define node once",
    );
  });

  test("a sender and a handler that disagree about a message are refused", () => {
    expect(outcomeOf(modelOf(notes, { network, senders: { post_note: "note" } }))).toContain(
      "on_note takes the struct note of test-same-name.c:6, and post_note takes the struct note of test-same-name-other.c:6",
    );
  });

  test("a handler that would misread the fields of another struct is refused", () => {
    expect(outcomeOf(modelOf(calls("tick_other"), { struct: "hidden" }))).toContain(
      "which lays out pad differently: name node in the model",
    );
  });

  test("a struct name with two definitions is refused if no function shows which is meant", () => {
    expect(outcomeOf(modelOf(calls("tick"), { network: messages({ plain: padded }) }))).toContain(
      "no function tells which one the model means",
    );
  });

  test("a struct that is only declared is refused", () => {
    expect(outcomeOf(modelOf(calls("tick_absent"), { struct: "absent" }))).toContain(
      "declares struct absent, but no file defines it",
    );
  });

  test("a handler that takes a message of one number by value is refused", () => {
    const single = { network: messages({ single: { x: range(0, 3) } }) };
    expect(outcomeOf(modelOf(({ receives }) => ({ on_single: receives("single") }), single))).toContain(
      "by value: have it take a pointer",
    );
  });
});
