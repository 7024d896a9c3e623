/** Applications of published packages, as clients of services. A check installs their packages, and listing them does not. */

import type { CatalogEntry } from "../src/index.ts";
import bank, { mutants as bankMutants } from "./clients/bank.ts";
import lockedStore, { mutants as lockedStoreMutants } from "./clients/locked-store.ts";
import { findings as powertoolsJsFindings } from "./clients/powertools-js/findings.ts";
import { entry, findingsOf, mutantsOf } from "./entries.ts";

const entries: readonly CatalogEntry[] = [
  // Each package has one line.
  ...findingsOf(powertoolsJsFindings, "clients/powertools-js/findings"),
];

/** The applications of the talk as real code. They need no package. */
const applications: readonly CatalogEntry[] = [
  entry("reference", lockedStore, "clients/locked-store", []),
  entry("reference", bank, "clients/bank", []),
  ...mutantsOf(lockedStoreMutants, "clients/locked-store"),
  ...mutantsOf(bankMutants, "clients/bank"),
];

export const clients = [...applications, ...entries.map((entry) => ({ ...entry, needsCompiler: true }))];
