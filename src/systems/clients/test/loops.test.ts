/** Clients that wait do not make a search endless. */

import { expect, test } from "vitest";
import { checkCode, verdictOf } from "./fixtures/client-checks.ts";

const spinLock = (pause: string): string => `
  async function persistently(request) { for (;;) try { return await request(); } catch { ${pause} } }
  export async function run() {
    while (!(await persistently(() => store.lock(client.id)))) { ${pause} }
    client.notes.holds = true;
    await persistently(() => store.get());
    client.notes.holds = false;
    await persistently(() => store.unlock(client.id));
  }`;

test.for(["", "await sleep(100);"])(
  "a spin lock that pauses by `%s` is searched to its end, with a lost reply and a late request",
  async (pause) => {
    const result = await checkCode(spinLock(pause), {
      faults: { lost: 1, late: 1 },
      without: ["calls-end"],
      invariants: { alone: ({ clients }) => !clients.every(({ notes }) => notes.holds) },
    });
    expect([verdictOf(result), result.remarks ?? []]).toEqual(["holds", []]);
  },
);

test("a late request takes a spin lock for a client that has left, so the other waits for ever", async () => {
  const result = await checkCode(spinLock(""), { faults: { late: 1 } });
  expect(verdictOf(result)).toMatch(/^calls-end: c\d's run\(\) can never end/);
});

test("a spin lock is cut off if its loops are not closed", async () => {
  const result = await checkCode(spinLock(""), { closesLoops: false });
  expect(result.remarks?.[0]).toContain("cut off: run at code.js:4");
});
