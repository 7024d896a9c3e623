/** The defect of `@deliveryhero/dynamodb-lock` 2.0.0, as docs/findings.md describes it. */

import { dynamodb } from "../../../src/systems/clients/clients.ts";
import { AWS_SDK_FAILURES, NPM_PACKAGES, targetsOf } from "../findings.ts";
import { oneHolder } from "../one-holder.ts";

export const findings = targetsOf(
  {
    name: "dynamodb-lock/unhandled-rejection",
    about: "the reply to a renewal of the lease is lost, and the process ends",
    code: new URL("./job.client.ts", import.meta.url),
    packages: NPM_PACKAGES,
    failures: AWS_SDK_FAILURES,
    services: { db: dynamodb({ tables: { LockTable: { key: ["lockId", "lockGroup"] } } }) },
    workload: [["runJob"]],
    invariants: { "one-holder": oneHolder },
  },
  { about: "a lease that is never renewed", workload: [["runJobWithoutRenewal"]] },
);
