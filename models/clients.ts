/** Applications of published packages, as clients of services. A check installs their packages, and listing them does not. */

import type { CatalogEntry } from "../src/index.ts";
import { findings as powertoolsJsFindings } from "./clients/powertools-js/findings.ts";
import { findings as powertoolsPythonFindings } from "./clients/powertools-python/findings.ts";
import { findingsOf } from "./entries.ts";

const entries: readonly CatalogEntry[] = [
  // Each package has one line.
  ...findingsOf(powertoolsJsFindings, "clients/powertools-js/findings"),
  ...findingsOf(powertoolsPythonFindings, "clients/powertools-python/findings"),
];

export const clients = entries.map((entry) => ({ ...entry, needsCompiler: true }));
