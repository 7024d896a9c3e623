import { describe, expect, test } from "vitest";
import raft from "../protocols/raft.ts";
import { check, outcome } from "../protocols/test-check.ts";
import { mutants } from "./raft.ts";

describe("a defect in Raft", () => {
  test.each(mutants.flatMap(({ model, survivesAt = [] }) => survivesAt.map((at) => ({ model, at }))))(
    "survives below its least bounds: $model.name at $at",
    ({ model, at }) => {
      expect(outcome(check(model, at))).toEqual(expect.any(Array));
    },
  );

  test.each(mutants)("is what is wrong where it is caught: $model.name", ({ at }) => {
    expect(check(raft, at).verdict).toBe("holds");
  });
});
