/** NASA's `@nasa-gcn/dynamodb-autoincrement` 2.2.1 numbers items as an atomic counter would, whatever becomes of its requests. */

import type { SequentialObject } from "../../../src/index.ts";
import { clientModel, dynamodb } from "../../../src/systems/clients/clients.ts";
import { AWS_SDK_FAILURES, NPM_PACKAGES } from "../findings.ts";

/** Each call returns the next number. */
const serialNumbers: SequentialObject<number> = {
  initial: 0,
  apply: (last) => [last + 1, last + 1],
  key: (last) => last,
};

export default clientModel({
  name: "dynamodb-autoincrement",
  about: "NASA's package numbers the items of a table by a counter and a transaction",
  code: new URL("./widgets.client.ts", import.meta.url),
  packages: NPM_PACKAGES,
  failures: AWS_SDK_FAILURES,
  services: {
    db: dynamodb({ tables: { counters: { key: "id" }, widgets: { key: "serial" } } }),
  },
  workload: ({ client, call }) => [["addWidget", `widget ${client}.${call}`]],
  object: serialNumbers,
  invariants: {
    "stored-once": ({ services: { db } }) =>
      new Set(db.widgets.map(({ name }) => name)).size === db.widgets.length || "a widget is stored twice",
  },
});
