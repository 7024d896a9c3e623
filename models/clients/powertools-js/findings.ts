/** The defect of the idempotency utility of Powertools for AWS Lambda (TypeScript) 2.35.0, as docs/findings.md describes it. */

import { NPM_PACKAGES, targetsOf } from "../findings.ts";
import { deliveriesTo, PAYMENT_OPTIONS } from "../payments.ts";

export const findings = targetsOf(
  {
    ...PAYMENT_OPTIONS,
    name: "powertools-js/charges-twice",
    code: new URL("./pay.client.ts", import.meta.url),
    packages: NPM_PACKAGES,
  },
  { about: "an owner in each record", workload: deliveriesTo("payWithOwnedRecords") },
);
