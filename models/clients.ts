/** The applications of the talk and of published packages, as clients of services. A check installs their packages, and listing them does not. */

import type { CatalogEntry } from "../src/index.ts";
import bank, { mutants as bankMutants } from "./clients/bank.ts";
import dynamodbAutoincrement from "./clients/dynamodb-autoincrement/dynamodb-autoincrement.ts";
import { findings as dynamodbLockFindings } from "./clients/dynamodb-lock/findings.ts";
import { findings as dynamodbLockClientFindings } from "./clients/dynamodb-lock-client/findings.ts";
import { findings as etcd3Findings } from "./clients/etcd3/findings.ts";
import lockedStore, { mutants as lockedStoreMutants } from "./clients/locked-store.ts";
import { findings as powertoolsJsFindings } from "./clients/powertools-js/findings.ts";
import { findings as powertoolsPythonFindings } from "./clients/powertools-python/findings.ts";
import { entry, findingsOf, mutantsOf } from "./entries.ts";

const entries: readonly CatalogEntry[] = [
  entry("reference", lockedStore, "clients/locked-store", []),
  ...mutantsOf(lockedStoreMutants, "clients/locked-store"),
  entry("reference", bank, "clients/bank", []),
  ...mutantsOf(bankMutants, "clients/bank"),
  entry("protocol", dynamodbAutoincrement, "clients/dynamodb-autoincrement/dynamodb-autoincrement", []),
  ...findingsOf(dynamodbLockFindings, "clients/dynamodb-lock/findings"),
  ...findingsOf(dynamodbLockClientFindings, "clients/dynamodb-lock-client/findings"),
  ...findingsOf(etcd3Findings, "clients/etcd3/findings"),
  ...findingsOf(powertoolsJsFindings, "clients/powertools-js/findings"),
  ...findingsOf(powertoolsPythonFindings, "clients/powertools-python/findings"),
];

export const clients = entries.map((entry) => ({ ...entry, needsCompiler: true }));
