/** The findings on DynamoDB without the checker: the same applications, with the real SDK and its retries, against moto on loopback. */

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import {
  type Interceptor,
  loseFirstReply,
  overtake,
  serveOnLoopback,
  startDynamoDbProxy,
} from "../../../src/systems/clients/test/fixtures/loopback.ts";
import { type MotoServer, startMoto } from "../../../src/systems/clients/test/fixtures/moto.ts";
import {
  buildPlainClient,
  type PlainClient,
} from "../../../src/systems/clients/test/fixtures/plain-client.ts";
import { plainPythonClient } from "../../../src/systems/clients/test/fixtures/plain-python-client.ts";
import { sdkClientAt } from "../../../src/systems/clients/test/fixtures/sdk.ts";
import { lacksPip } from "../../../src/systems/nodes/hosts/python/test/fixtures/python.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";

const PAY_IN_TYPESCRIPT = "models/clients/powertools-js/pay.client.ts";
const PAY_IN_PYTHON = "models/clients/powertools-python/pay.py";

let moto: MotoServer;

/** Creates a table that lasts until the test ends.  @param keys the names of its partition key and its sort key */
async function createTable(TableName: string, ...keys: string[]): Promise<void> {
  const sdk = sdkClientAt("dynamodb", moto.endpoint);
  await sdk.send("CreateTable", {
    TableName,
    BillingMode: "PAY_PER_REQUEST",
    AttributeDefinitions: keys.map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
    KeySchema: keys.map((AttributeName, i) => ({ AttributeName, KeyType: i === 0 ? "HASH" : "RANGE" })),
  });
  onTestFinished(async () => {
    await sdk.send("DeleteTable", { TableName });
    sdk.destroy();
  });
}

/** Delivers an order three times. The first delivery is refused, and the second runs while the reply to its `DeleteItem` is lost. */
async function chargesAfterLostDelete(call: PlainClient, operation: string): Promise<number> {
  await createTable("records", "id");
  let requests = 0;
  const PAYMENTS_URL = await serveOnLoopback((_, reply) =>
    reply.writeHead(++requests === 1 ? 429 : 201).end(),
  );
  const pay = (endpoint = moto.endpoint) =>
    call({ operation, args: ["order-1"], endpoint, env: { PAYMENTS_URL } });
  const proxy = await startDynamoDbProxy(moto.endpoint, loseFirstReply("DeleteItem", pay));
  expect(await pay(proxy)).toMatch(/^throws/);
  expect(await pay()).toBe("returns paid");
  return requests - 1;
}

/** The end of a job under a lock of `@deliveryhero/dynamodb-lock`. */
async function endOfRenewingJob(operation: string, intercept: Interceptor): Promise<string> {
  await createTable("LockTable", "lockId", "lockGroup");
  const call = await buildPlainClient("models/clients/dynamodb-lock/job.client.ts");
  return await call({ operation, endpoint: await startDynamoDbProxy(moto.endpoint, intercept) });
}

/** The ends of two jobs under a lock of `dynamodb-lock-client`, one after the other. The first loses the reply that grants it the lock. */
async function endsAfterLostGrant(LOCK_KIND: string): Promise<string[]> {
  await createTable("locks", "id");
  const call = await buildPlainClient("models/clients/dynamodb-lock-client/job.client.ts");
  const runJob = (endpoint: string) => call({ operation: "runJob", endpoint, env: { LOCK_KIND } });
  const proxy = await startDynamoDbProxy(moto.endpoint, loseFirstReply("PutItem"));
  return [await runJob(proxy), await runJob(moto.endpoint)];
}

describe.skipIf(!isLong || lacksPip)("without Muchado", () => {
  beforeAll(async () => {
    moto = await startMoto();
  });
  afterAll(() => moto.stop());

  test("Powertools charges twice if the reply to a DeleteItem is lost", async () => {
    expect(await chargesAfterLostDelete(await buildPlainClient(PAY_IN_TYPESCRIPT), "pay")).toBe(2);
  });

  test("Powertools charges once if each record has an owner", async () => {
    expect(
      await chargesAfterLostDelete(await buildPlainClient(PAY_IN_TYPESCRIPT), "payWithOwnedRecords"),
    ).toBe(1);
  });

  test("Powertools for Python charges twice if the reply to a DeleteItem is lost", async () => {
    expect(await chargesAfterLostDelete(plainPythonClient(PAY_IN_PYTHON), "pay")).toBe(2);
  });

  test("Powertools for Python charges once if each record has an owner", async () => {
    expect(await chargesAfterLostDelete(plainPythonClient(PAY_IN_PYTHON), "pay_with_owned_records")).toBe(1);
  });

  const UNHANDLED = /^exits with 1: .*ConditionalCheckFailedException.*prolongLease/s;

  test("dynamodb-lock ends the process if the reply to a renewal is lost", async () => {
    expect(await endOfRenewingJob("runJob", loseFirstReply("UpdateItem"))).toMatch(UNHANDLED);
  });

  test("dynamodb-lock ends the process if a release overtakes a renewal", async () => {
    const race = overtake({ delayed: "UpdateItem", overtaking: "DeleteItem" });
    expect(await endOfRenewingJob("runJob", race)).toMatch(UNHANDLED);
  });

  test.for(["UpdateItem", "DeleteItem"])(
    "dynamodb-lock without renewals finishes its job behind a proxy that loses a reply to %s",
    async (operation) => {
      expect(await endOfRenewingJob("runJobWithoutRenewal", loseFirstReply(operation))).toBe("returns done");
    },
  );

  test("nobody gets a FailClosed lock of dynamodb-lock-client after the reply that grants it is lost", async () => {
    const refused = "throws Failed to acquire lock.";
    expect(await endsAfterLostGrant("FailClosed")).toEqual([refused, refused]);
  });

  test("both jobs get a FailOpen lock of dynamodb-lock-client after the reply that grants it is lost", async () => {
    expect(await endsAfterLostGrant("FailOpen")).toEqual(["returns done", "returns done"]);
  });
});
