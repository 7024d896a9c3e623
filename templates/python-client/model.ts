/** The model says who calls the code, and what must be true. Check it with `npx muchado check model.ts`. */

import { clientModel, dynamodb } from "muchado/clients";

const UNITS = 2;

export default clientModel({
  name: "stock",
  code: new URL("./stock.py", import.meta.url),
  // Without this line, the code runs with the packages of your virtual environment.
  packages: new URL("./requirements.txt", import.meta.url),
  services: {
    db: dynamodb({ tables: { stock: { key: "product", items: [{ product: "tea", units: UNITS }] } } }),
  },
  clients: 2,
  workload: [["reserve", "tea"]],
  invariants: {
    "stock-adds-up": ({ services, clients }) => {
      const taken = UNITS - Number(services.db.stock[0]?.units);
      const calls = clients.flatMap((client) => client.calls);
      const reserved = calls.filter(({ value }) => value === true).length;
      // A call that is under way, or has thrown, may have taken a unit too.
      const inDoubt = calls.filter(({ value }) => value === undefined).length;
      const addsUp = reserved <= taken && taken <= reserved + inDoubt;
      return addsUp || `units taken: ${taken}; reserved: ${reserved}; in doubt: ${inDoubt}`;
    },
  },
});
