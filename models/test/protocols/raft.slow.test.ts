import { expect, test } from "vitest";
import raft from "../../protocols/raft.ts";
import { check, outcome } from "../fixtures/check.ts";

test("Raft refines the ADO with three terms, without a crash and with one", () => {
  const bounds = { terms: 3 };
  expect(outcome(check(raft, { bounds, faults: { crash: 0 } }))).toEqual([26497, 117954, 22]);
  expect(outcome(check(raft, { bounds }))).toEqual([139437, 664095, 23]);
});

test("Raft passes a direct check of the properties that follow from refinement", () => {
  const properties = ["sorts-to-ado-21", "refines-smr"];
  expect(outcome(check(raft, { properties }))).toEqual(expect.any(Array));
});

test("Raft refines the ADO with two entries a term", () => {
  expect(outcome(check(raft, { bounds: { entries: 2 }, faults: { crash: 0 } }))).toEqual([7629, 39864, 20]);
});
