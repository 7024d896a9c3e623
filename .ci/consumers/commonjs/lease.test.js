const { strictEqual } = require("node:assert");
const { test } = require("node:test");
const { pathToFileURL } = require("node:url");
const { check } = require("muchado");

const lease = pathToFileURL(require.resolve("./lease.ts"));

test("at most one client holds the lock while nobody is slow", async () => {
  const result = await check(lease, { bounds: { clients: 3 }, faults: { expire: 0 } });
  strictEqual(result.verdict, "holds");
});

test("at most one client holds the lock", async () => {
  const result = await check(lease);
  strictEqual(result.verdict, "holds", `${result}`);
});
