import { describe, expect, test } from "vitest";
import { sliceOf } from "../../../src/test/fixtures/length.ts";
import { mutants } from "../../mutants/chain-replication.ts";
import chainReplication from "../../protocols/chain-replication.ts";
import { check } from "../fixtures/check.ts";

describe("a defect in Chain Replication", () => {
  // `muchado mutants` makes all of these searches.
  test.each(
    sliceOf(mutants.flatMap(({ model, survivesAt = [] }) => survivesAt.map((at) => ({ model, at })))),
  )("survives below its least bounds: $model.name at $at", ({ model, at }) => {
    expect(check(model, at).verdict).toBe("holds");
  });

  test.each(mutants)("is what is wrong where it is caught: $model.name", ({ at }) => {
    expect(check(chainReplication, at).verdict).toBe("holds");
  });
});
