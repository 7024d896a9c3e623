import { check } from "muchado";
import lease from "./lease";

test("at most one client holds the lock while nobody is slow", async () => {
  expect(await check(lease, { bounds: { clients: 3 }, faults: { expire: 0 } })).toHold();
});

test("at most one client holds the lock", async () => {
  expect(await check(lease)).toHold();
});
