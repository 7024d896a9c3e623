import { describe, expect, test } from "vitest";
import { mutants } from "../../mutants/chain-replication.ts";
import chainReplication from "../../protocols/chain-replication.ts";
import { check } from "../fixtures/check.ts";

describe("a defect in Chain Replication", () => {
  test.each(mutants)("is the only cause: the original holds at the bounds of $model.name", ({ at }) => {
    expect(check(chainReplication, at).verdict).toBe("holds");
  });
});
