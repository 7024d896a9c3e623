import { describe, expect, test } from "vitest";
import { lacksPip } from "../../../src/systems/nodes/hosts/python/test/fixtures/python.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import { clients } from "../../clients.ts";
import { check, outcome } from "../fixtures/check.ts";

const outcomeOf = (name: string) => outcome(check(clients.find(({ model }) => model.name === name)!.model));

test("Powertools for TypeScript charges an order twice", () => {
  expect(outcomeOf("powertools-js/charges-twice")).toBe("charged-once, 11 steps: the order is charged twice");
});

describe.skipIf(!isLong)("on DynamoDB", () => {
  test("a renewal of dynamodb-lock ends in an unhandled rejection", () => {
    expect(outcomeOf("dynamodb-lock/unhandled-rejection")).toMatch(
      /^no-trap, 7 steps: c\d failed: unhandled rejection: ConditionalCheckFailedException/,
    );
  });

  test("a FailClosed lock of dynamodb-lock-client stays taken when all clients are done", () => {
    expect(outcomeOf("dynamodb-lock-client/orphaned-lock")).toMatch(
      /^lock-available, 10 steps: .*Failed to acquire lock/,
    );
  });

  test.for([
    "powertools-js/charges-twice-avoided",
    "dynamodb-lock/unhandled-rejection-avoided",
    "dynamodb-lock-client/orphaned-lock-avoided",
    "dynamodb-autoincrement",
  ])("%s holds, and is not vacuous", (name) => {
    expect(outcomeOf(name)).toEqual(expect.any(Array));
  });
});

describe.skipIf(!isLong || lacksPip)("Powertools for Python", () => {
  test("charges an order twice", () => {
    expect(outcomeOf("powertools-python/charges-twice")).toBe(
      "charged-once, 11 steps: the order is charged twice",
    );
  });

  test("charges an order once if each record has an owner", () => {
    expect(outcomeOf("powertools-python/charges-twice-avoided")).toEqual(expect.any(Array));
  });
});
