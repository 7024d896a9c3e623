import { check } from "muchado";
import { expect, test } from "vitest";
import "muchado/vitest";
import lease from "./lease.js";

test("at most one client holds the lock while nobody is slow", async () => {
  const result = await check(lease, { bounds: { clients: 3 }, faults: { expire: 0 } });
  expect(result).toHold();
  expect(result.states).toBe(4);
});

test("at most one client holds the lock", async () => {
  expect(await check(lease)).toHold();
});
