/** The application in which both versions of Powertools for AWS Lambda are checked: a function that must charge an order once. */

import { type ClientOptions, dynamodb, httpService } from "../../src/systems/clients/clients.ts";
import { AWS_SDK_FAILURES } from "./findings.ts";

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
export function deliveriesTo(operation: string): ClientOptions["workload"] {
  return ({ client, call }) => (client === 1 && call > 1 ? [] : [[operation, "order-1"]]);
}

const services = { db: dynamodb({ tables: { records: { key: "id" } } }), payments };

/** The options that do not depend on the language. */
export const PAYMENT_OPTIONS = {
  about: "a repeated DeleteItem removes the record of another invocation, so an order is charged twice",
  env: { PAYMENTS_URL },
  services,
  workload: deliveriesTo("pay"),
  calls: 2,
  failures: AWS_SDK_FAILURES,
  invariants: {
    "charged-once": ({ services }) => services.payments.charges <= 1 || "the order is charged twice",
  },
  sometimes: { charged: ({ services }) => services.payments.charges === 1 },
} satisfies Partial<ClientOptions<typeof services>>;
