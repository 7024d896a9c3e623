/** Waits for a key in the usual way: it reads the key, and then watches from the next revision. */

import { once } from "node:events";
import { Etcd3, type Watcher } from "etcd3";

const etcd = new Etcd3();

export async function setReady(): Promise<void> {
  await etcd.put("ready").value("");
}

export const awaitReady = () => watchUnlessReady((watcher) => once(watcher, "put"));

/** The precaution against `etcd3/missed-event`: it reads the key again whenever the watch has connected. */
export const awaitReadyAndReread = () =>
  watchUnlessReady(
    (watcher) =>
      new Promise<void>((resolve, reject) => {
        const reread = async (): Promise<void> => {
          if (await etcd.get("ready").exists()) resolve();
        };
        watcher.on("put", () => resolve()).on("connected", () => reread().catch(reject));
      }),
  );

async function watchUnlessReady(ready: (watcher: Watcher) => Promise<unknown>): Promise<void> {
  const { kvs, header } = await etcd.get("ready").exec();
  if (kvs.length > 0) return;
  const next = String(BigInt(header.revision) + 1n);
  const watcher = etcd.watch().key("ready").startRevision(next).watcher();
  await ready(watcher);
  await watcher.cancel();
}
