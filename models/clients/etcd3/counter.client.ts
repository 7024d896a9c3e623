/** Four ways to add 1 to a counter in etcd. */

import { randomUUID } from "node:crypto";
import { Etcd3 } from "etcd3";

const etcd = new Etcd3();

export function incrementInTransaction(): Promise<void> {
  return etcd.stm().transact(async (transaction) => {
    const count = await transaction.get("count").number();
    await transaction.put("count").value(count + 1);
  });
}

/** The precaution against `etcd3/commits-twice`: the transaction leaves a receipt, and does nothing if it finds that. */
export function incrementWithReceipt(): Promise<void> {
  const receipt = `receipts/${randomUUID()}`;
  return etcd.stm().transact(async (transaction) => {
    if (await transaction.get(receipt).exists()) return;
    const count = await transaction.get("count").number();
    await transaction.put("count").value(count + 1);
    await transaction.put(receipt).value("");
  });
}

export function incrementUnderLock(): Promise<void> {
  return etcd.lock("lock").do(async () => {
    const count = await etcd.get("count").number();
    await etcd.put("count").value(count + 1);
  });
}

/** The precaution against `etcd3/unfenced-write`: etcd takes the write only while the lock still has this client's lease. */
export function incrementWithFence(): Promise<void> {
  const lock = etcd.lock("lock");
  return lock.do(async () => {
    const count = await etcd.get("count").number();
    const { succeeded } = await etcd
      .if("lock", "Lease", "==", await lock.leaseId())
      .then(etcd.put("count").value(count + 1))
      .commit();
    if (!succeeded) throw new Error("the lock was lost");
  });
}
