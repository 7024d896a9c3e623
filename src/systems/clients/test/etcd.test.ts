import { describe, expect, test } from "vitest";
import type { Json } from "../../nodes/hosts/host.ts";
import { type EtcdOptions, etcd } from "../services/etcd/etcd.ts";
import { type MethodCall, UnsupportedRequestError } from "../services/service.ts";

/** @param name as in `KV.Put` */
function callOf(name: string, message: Json): MethodCall {
  const [service, method] = name.split(".");
  return { kind: "call", service: `etcdserverpb.${service}`, method: method!, args: [message] };
}

function start(options?: EtcdOptions) {
  const service = etcd(options);
  const state = structuredClone(service.initial);
  const noClock = (): never => {
    throw new Error("the service has read the clock");
  };
  const serve = (name: string, message: Json) => service.serve(state, callOf(name, message), noClock);
  /** The texts of a request and its reply. */
  const tell = (name: string, message: Json): string => {
    const [call, reply] = [callOf(name, message), serve(name, message)];
    return `${service.requestText(call)}: ${reply ? service.replyText(call, reply) : "waits"}`;
  };
  return { service, state, serve, tell };
}

const [a, b] = [btoa("a"), btoa("b")];

describe("the service etcd", () => {
  test("shows its first keys as texts with their revisions", () => {
    const { service, state } = start({ keys: { ü: "é", a: "1" } });
    expect(service.view(state)).toEqual({
      ü: { value: "é", createRevision: 2, modRevision: 2, version: 1 },
      a: { value: "1", createRevision: 3, modRevision: 3, version: 1 },
    });
  });

  test.for([
    [{ key: {} }, /keys/],
    [{ keys: ["a"] }, /write etcd\(/],
    [{ keys: { a: 1 } }, /the key a of etcd has 1: give a text/],
    [{ keys: { "": "" } }, /cannot be empty/],
  ] as const)("refuses the options %j", ([options, message]) => {
    expect(() => etcd(options as never)).toThrow(message);
  });

  test("reads a prefix as it was at an old revision", () => {
    const { tell } = start({ keys: { a: "1", ab: "2" } });
    expect(tell("KV.DeleteRange", { key: a })).toBe("delete a: 1 deleted");
    expect(tell("KV.Range", { key: a, range_end: b })).toBe('get a*: ab "2"');
    expect(tell("KV.Range", { key: a, range_end: b, revision: "2" })).toBe('get a* at revision 2: a "1"');
  });

  test("gives all writes of a transaction one revision, and keeps none if it refuses one", () => {
    const { service, state, tell } = start();
    const puts = (lease: string) => [{ request_put: { key: a } }, { request_put: { key: b, lease } }];
    expect(tell("KV.Txn", { success: puts("7") })).toMatch(/requested lease not found$/);
    expect(state).toEqual(service.initial);
    expect(tell("KV.Txn", { compare: [{ key: a, target: 1 }], success: puts("0") })).toBe(
      'if create(a) = 0 then put a "", put b "": true',
    );
    expect(service.parts(state)).toEqual({ a: '"" (revision 2)', b: '"" (revision 2)' });
  });

  test("is back in an earlier state after a renewal, and deletes a lease's keys when its time is over", () => {
    const { service, state, serve } = start();
    serve("Lease.LeaseGrant", { TTL: "5" });
    serve("KV.Put", { key: a, lease: "1" });
    const granted = structuredClone(state);
    service.passTime!(state, 4999);
    expect(service.nextChangeIn!(state)).toBe(1);
    serve("Lease.LeaseKeepAlive", { ID: "1" });
    expect(state).toEqual(granted);
    service.passTime!(state, 5000);
    expect([service.view(state), service.nextChangeIn!(state)]).toEqual([{}, undefined]);
    expect(serve("Lease.LeaseGrant", { TTL: "5" })).toEqual({ value: { ID: "2", TTL: 5 } });
  });

  test("sends the events from before a watch at once, and later ones by their revisions", () => {
    const { serve, tell } = start();
    for (const value of ["1", "2", "3"]) serve("KV.Put", { key: a, value: btoa(value) });
    serve("KV.DeleteRange", { key: a });
    const eventsFrom = (from: number) =>
      tell("Watch.NextEvents", { watch: { key: a }, from, createdAt: 3 }).split(": ")[1];
    expect([2, 4, 5, 6].map(eventsFrom)).toEqual(['a "1", a "2"', 'a "3"', "a deleted", "waits"]);
  });

  test("lets only serializable reads be stale", () => {
    const read = (serializable: boolean) => ({ key: a, serializable });
    const calls = [true, false].flatMap((serializable) => [
      callOf("KV.Range", read(serializable)),
      callOf("KV.Txn", { success: [{ request_range: read(serializable) }] }),
    ]);
    expect(calls.map(etcd().mayBeStale!)).toEqual([true, true, false, false]);
  });

  test.for([
    ["KV.Compact", { revision: "1" }, "the method KV.Compact"],
    ["KV.Range", { key: a, colour: 1 }, "the field colour of Range"],
    ["KV.Range", { key: a, sort_target: 9 }, "the sort_target 9"],
    ["Watch.Watch", { progress_request: {} }, "a request for the progress of watches"],
    ["Watch.Watch", { create_request: { watch_id: "3" } }, "a watch with an id of the client's choice"],
  ] as const)("ends the check at %s %j", ([name, message, what]) => {
    expect(() => start().serve(name, message)).toThrow(
      new UnsupportedRequestError(`${what} is not modelled`),
    );
  });
});
