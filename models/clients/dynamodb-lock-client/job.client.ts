/** A job that runs under a lock of `dynamodb-lock-client`. The variable `LOCK_KIND` chooses `FailClosed` or `FailOpen`. */

import { randomUUID } from "node:crypto";
import { promisify } from "node:util";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import {
  type DeleteCommandInput,
  DynamoDBDocument,
  type GetCommandInput,
  type PutCommandInput,
} from "@aws-sdk/lib-dynamodb";
// @ts-expect-error The package has no types.
import { FailClosed, FailOpen } from "dynamodb-lock-client";
import { workUnderLock } from "../work.client.ts";

type Callback<Value> = (error: unknown, value: Value) => void;

interface LockClient {
  acquireLock(id: string, done: Callback<{ release(done: Callback<void>): void }>): void;
}

const JOB_MILLISECONDS = 2000;

/** The package expects the callbacks and the error codes of version 2 of the SDK. */
function withCallback<Input>(send: (input: Input) => Promise<object>) {
  return (input: Input, done: Callback<object | undefined>): void =>
    void send(input).then(
      (output) => done(undefined, output),
      (error: Error) => done(Object.assign(error, { code: error.name }), undefined),
    );
}

const documents = DynamoDBDocument.from(new DynamoDBClient({}));
const dynamodb = {
  get: withCallback((input: GetCommandInput) => documents.get(input)),
  put: withCallback((input: PutCommandInput) => documents.put(input)),
  delete: withCallback((input: DeleteCommandInput) => documents.delete(input)),
};
const table = { dynamodb, lockTable: "locks", partitionKey: "id", owner: randomUUID() };
const locks: LockClient =
  process.env.LOCK_KIND === "FailOpen"
    ? new FailOpen({ ...table, leaseDurationMs: 5000 })
    : new FailClosed({ ...table, acquirePeriodMs: 5000 });

export async function runJob(): Promise<string> {
  const lock = await promisify(locks.acquireLock).call(locks, "report");
  await workUnderLock(JOB_MILLISECONDS);
  await promisify(lock.release).call(lock);
  return "done";
}
