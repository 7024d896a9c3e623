/** A job that runs under a lock of `@deliveryhero/dynamodb-lock`. By default, a lease lasts 20 seconds and is renewed every 5. */

import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import { dynamoDBLockClientFactory, type LockOptions } from "@deliveryhero/dynamodb-lock";
import { workUnderLock } from "../work.client.ts";

const JOB_MILLISECONDS = 7000;

const locks = dynamoDBLockClientFactory(DynamoDBDocument.from(new DynamoDBClient({})));

export async function runJob(options: LockOptions = {}): Promise<string> {
  const lock = await locks.lock("jobs", "report", options);
  await workUnderLock(JOB_MILLISECONDS);
  await locks.releaseLock(lock);
  return "done";
}

/** The precaution. It needs a lease that outlasts the job. */
export const runJobWithoutRenewal = () => runJob({ prolongLeaseEnabled: false });
