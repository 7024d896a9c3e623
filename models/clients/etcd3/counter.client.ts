/** Adds 1 to a counter in a software transaction of etcd3. */

import { randomUUID } from "node:crypto";
import { Etcd3 } from "etcd3";

const etcd = new Etcd3();

export function incrementInTransaction(): Promise<void> {
  return etcd.stm().transact(async (transaction) => {
    const count = (await transaction.get("count").number()) ?? 0;
    await transaction.put("count").value(count + 1);
  });
}

/** The precaution against `etcd3/commits-twice`: the transaction leaves a receipt, and does nothing if it finds that. */
export function incrementWithReceipt(): Promise<void> {
  const receipt = `receipts/${randomUUID()}`;
  return etcd.stm().transact(async (transaction) => {
    if (await transaction.get(receipt).exists()) return;
    const count = (await transaction.get("count").number()) ?? 0;
    await transaction.put("count").value(count + 1);
    await transaction.put(receipt).value("");
  });
}
