/** Modules that make their own clients of the real etcd3 are checked unchanged. */

import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { root } from "../../../test/fixtures/source-files.ts";
import { isLong } from "../../../test/fixtures/tiers.ts";
import { etcd } from "../clients.ts";
import { checkCode, verdictOf } from "./fixtures/client-checks.ts";

const options = {
  packages: join(root, "models/clients/packages.lock.json"),
  services: { etcd: etcd({ keys: { a: "old" } }) },
  clients: 1,
};

const IMPORT = 'import { Etcd3 } from "etcd3";';

/** The ways in which the call `run` of some code can end. */
async function endsOf(code: string, faults: { lost?: number; stale?: number }): Promise<unknown[]> {
  const ends = new Set<unknown>();
  const result = await checkCode(IMPORT + code, {
    ...options,
    faults,
    atEnd: {
      noted: ({ clients }) => ends.add(clients[0]!.calls[0]!.value ?? clients[0]!.calls[0]!.error).size > 0,
    },
  });
  expect(verdictOf(result)).toBe("holds");
  return [...ends].sort();
}

describe.skipIf(!isLong)("a client of etcd3", () => {
  test("without retries sees gRPC's two failures, and etcd's own errors", async () => {
    const code = `const etcd = new Etcd3({ hosts: "127.0.0.1:2379", faultHandling: { global: { execute: (run) => run() } } });
      export const run = () => etcd.put("a").lease(7).exec().catch((error) => error.message);`;
    expect(await endsOf(code, { lost: 1 })).toEqual([
      "14 UNAVAILABLE: Connection dropped",
      "4 DEADLINE_EXCEEDED: Deadline exceeded",
      "Lease 5 NOT_FOUND: etcdserver: requested lease not found is expired or revoked",
    ]);
  });

  test("can get an old value from a serializable read, but not from a plain one", async () => {
    const code = `const etcd = new Etcd3();
      export async function run() {
        await etcd.put("a").value("new");
        return [await etcd.get("a"), await etcd.get("a").serializable(true)].join();
      }`;
    expect(await endsOf(code, { stale: 1 })).toEqual(["new,new", "new,old"]);
  });

  test.for([
    ["etcd.maintenance.status()", /the method Maintenance.Status is not modelled/],
    ["etcd.maintenance.snapshot()", /opens the gRPC stream \/etcdserverpb.Maintenance\/Snapshot/],
  ] as const)("that calls %s ends the check with the reason", async ([call, reason]) => {
    const code = `${IMPORT} const etcd = new Etcd3(); export async function run() { await ${call}; }`;
    await expect(checkCode(code, options)).rejects.toThrow(reason);
  });
});
