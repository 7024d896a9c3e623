/** Writes under a lock of etcd3. The value is the lease of the writer's lock, so that a property can tell whose write it is. */

import { Etcd3 } from "etcd3";

const etcd = new Etcd3();

export function write(): Promise<void> {
  const lock = etcd.lock("lock");
  return lock.do(async () => {
    await etcd.put("writer").value((await lock.leaseId())!);
  });
}

/** The precaution against `etcd3/unfenced-write`: etcd takes the write only while the lock still has this client's lease. */
export function writeWithFence(): Promise<void> {
  const lock = etcd.lock("lock");
  return lock.do(async () => {
    const lease = (await lock.leaseId())!;
    const fenced = etcd.if("lock", "Lease", "==", lease).then(etcd.put("writer").value(lease));
    if (!(await fenced.commit()).succeeded) throw new Error("the lock is lost");
  });
}

/** A rival that takes the lock if it is free, as `lock` does, and keeps it. It needs no lease. */
export async function takeLockForGood(): Promise<void> {
  await etcd.if("lock", "Create", "==", 0).then(etcd.put("lock").value("")).commit();
}
