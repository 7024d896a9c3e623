/** A Lambda function that charges for an order, and relies on Powertools to do that at most once. */

import { IdempotencyConfig, makeIdempotent } from "@aws-lambda-powertools/idempotency";
import { DynamoDBPersistenceLayer } from "@aws-lambda-powertools/idempotency/dynamodb";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { deleteOnlyOwnRecords } from "./owned-records.client.ts";

export const pay = (order: string) => chargeOnce(order, new DynamoDBClient({}));

export function payWithOwnedRecords(order: string) {
  const sdk = new DynamoDBClient({});
  deleteOnlyOwnRecords(sdk);
  return chargeOnce(order, sdk);
}

async function chargeOnce(order: string, awsSdkV3Client: DynamoDBClient): Promise<string> {
  const config = new IdempotencyConfig({});
  config.registerLambdaContext({ getRemainingTimeInMillis: () => 60_000 });
  const persistenceStore = new DynamoDBPersistenceLayer({ tableName: "records", awsSdkV3Client });
  return await makeIdempotent(charge, { persistenceStore, config })(order);
}

/** Powertools lets an order be tried again after an exception. So this throws only if it is certain that nothing was charged. */
async function charge(order: string): Promise<string> {
  const request = { method: "POST", body: JSON.stringify({ order }) };
  const reply = await fetch(`${process.env.PAYMENTS_URL}/charges`, request).catch(() => undefined);
  if (reply?.status === 429) throw new Error("the payment provider is busy");
  return reply?.ok ? "paid" : "unknown";
}
