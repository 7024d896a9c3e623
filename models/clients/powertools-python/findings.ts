/** The defect of the idempotency utility of Powertools for AWS Lambda (Python) 3.42.2, as docs/findings.md describes it. */

import { targetsOf } from "../findings.ts";
import { deliveriesTo, PAYMENT_OPTIONS } from "../payments.ts";

export const findings = targetsOf(
  {
    ...PAYMENT_OPTIONS,
    name: "powertools-python/charges-twice",
    code: new URL("./pay.py", import.meta.url),
    packages: new URL("./requirements.txt", import.meta.url),
  },
  { about: "an owner in each record", workload: deliveriesTo("pay_with_owned_records") },
);
