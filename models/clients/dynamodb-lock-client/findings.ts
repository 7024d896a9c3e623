/** The trap of `dynamodb-lock-client` 0.7.3, as docs/findings.md describes it. */

import { dynamodb } from "../../../src/systems/clients/clients.ts";
import { AWS_SDK_FAILURES, NPM_PACKAGES, targetsOf } from "../findings.ts";
import { oneHolder } from "../one-holder.ts";

export const findings = targetsOf(
  {
    name: "dynamodb-lock-client/orphaned-lock",
    about: "a FailClosed lock stays taken for ever, although nobody holds it and nobody has crashed",
    code: new URL("./job.client.ts", import.meta.url),
    packages: NPM_PACKAGES,
    failures: AWS_SDK_FAILURES,
    env: { LOCK_KIND: "FailClosed" },
    services: { db: dynamodb({ tables: { locks: { key: "id" } } }) },
    workload: [["runJob"]],
    invariants: { "one-holder": oneHolder },
    atEnd: { "lock-available": ({ run }) => run("runJob") === "done" },
  },
  { about: "a FailOpen lock", env: { LOCK_KIND: "FailOpen" } },
);
