/** The defect of the idempotency utility of Powertools for AWS Lambda (TypeScript) 2.35.0, as docs/findings.md describes it. */

import { type ClientOptions, dynamodb, httpService } from "../../../src/systems/clients/clients.ts";
import { NPM_PACKAGES, targetsOf } from "../findings.ts";

const PAYMENTS_URL = "https://payments.example.com";

/** The payment provider refuses its first request, and charges for each later one. */
const payments = httpService({
  url: PAYMENTS_URL,
  initial: { isBusy: true, charges: 0 },
  respond(state) {
    if (state.isBusy) {
      state.isBusy = false;
      return { status: 429 };
    }
    state.charges++;
    return { status: 201 };
  },
});

/** One order is delivered once to the first client, and again and again to the others. */
function deliveriesTo(operation: string): ClientOptions["workload"] {
  return ({ client, call }) => (client === 1 && call > 1 ? [] : [[operation, "order-1"]]);
}

export const findings = targetsOf(
  {
    name: "powertools-js/charges-twice",
    about: "a repeated DeleteItem removes the record of another invocation, so an order is charged twice",
    code: new URL("./pay.client.ts", import.meta.url),
    packages: NPM_PACKAGES,
    env: { PAYMENTS_URL },
    services: { db: dynamodb({ tables: { records: { key: "id" } } }), payments },
    workload: deliveriesTo("pay"),
    calls: 2,
    // The SDK retries after each kind of failure alike, and the others would only multiply the states.
    failures: ["cut"],
    invariants: {
      "charged-once": ({ services }) => services.payments.charges <= 1 || "the order is charged twice",
    },
    sometimes: { charged: ({ services }) => services.payments.charges === 1 },
  },
  { about: "an owner in each record", workload: deliveriesTo("payWithOwnedRecords") },
);
