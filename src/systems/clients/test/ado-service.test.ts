import { expect, test } from "vitest";
import type { Json } from "../../nodes/hosts/host.ts";
import { adoObject, adoService } from "../clients.ts";
import { checkCode, verdictOf, writeClientFiles } from "./fixtures/client-checks.ts";

const file = writeClientFiles({
  "objects.ado": `import "types.ado";
ADO Shelf {
  shared top : option Item := None;
  shared counts : [string * int] := [];
  method put(item) { this.top := Some(item); this.counts[item.name] := (item.name, len(item.name)); }
  method peek() { return (this.top, this.counts); }
  method take() { return the(this.top); }
  method once() { return request == request; }
}
ADO Lock {
  shared owner : option N := None;
  method take() { if (this.owner == None) { this.owner := Some(me); } return this.owner == Some(me); }
}
ADO Coin { shared side : bool := any; method look() { return this.side; } }
DApp User(lock: Lock) { proc take() { return lock.take()!; } }`,
  "types.ado": "enum Size { SMALL, BIG } record Item { name : string; size : Size; }",
});

const ITEM = { name: "jar", size: "BIG" };

/** A new shelf, as a function that calls its methods. */
function newShelf() {
  const service = adoService(file, "Shelf");
  const state = structuredClone(service.initial);
  const call = (method: string, ...args: Json[]) =>
    service.serve(state, { kind: "call", service: "shelf", method, args }, () => 0);
  return { service, state, call };
}

test("an ADO takes and gives options, records, members, tuples and maps as JSON", () => {
  const { service, state, call } = newShelf();
  expect(call("peek")).toEqual({ value: [null, {}] });
  expect(call("put", ITEM)).toEqual({ value: null });
  expect(call("peek")).toEqual({ value: [ITEM, { jar: ["jar", 3] }] });
  expect(service.view(state)).toEqual({ top: ITEM, counts: { jar: ["jar", 3] } });
  expect(service.parts(state).top).toBe('Some(Item { name: "jar", size: BIG })');
});

test("the files of an ADO include those that its program imports", () => {
  expect(adoService(file, "Lock").files).toEqual([file, file.replace("objects.ado", "types.ado")]);
});

test.for<[string, Json[], string]>([
  ["peak", [], "a client calls peak, but the methods are put, peek, take, once; did you mean `peek`?"],
  ["put", [], "a client calls put(), but Shelf.put takes 1 argument"],
  [
    "put",
    [{ ...ITEM, size: 2 }],
    'argument 1 of Shelf.put must be {"name": a string, "size": "SMALL" or "BIG"}',
  ],
  ["once", [], "Shelf.once reads `request`, and only your code knows which calls are retries of one"],
  ["take", [], "objects.ado:7:"],
])("a call of %s with %j is refused with its reason", ([method, args, message]) => {
  expect(() => newShelf().call(method, ...args)).toThrow(message);
});

test.for([
  ["Shelve", "it has no ADO called Shelve; did you mean `Shelf`?"],
  ["User", "User is an application, and a service is an ADO"],
  ["Coin", "a service begins in one state, and `side` of Coin may begin as anything"],
] as const)("%s cannot be a service", ([name, message]) => {
  expect(() => adoService(file, name)).toThrow(message);
});

test("a missing file of an ADO is named", () => {
  expect(() => adoService(`${file}.gone`, "Lock")).toThrow(/there is no file .*objects\.ado\.gone/);
});

test("a method that reads `me` gets the number of the client that calls it", async () => {
  const result = await checkCode('export const run = () => client.service("lock").take();', {
    services: { lock: adoService(file, "Lock") },
    faults: { late: 1 },
    invariants: {
      owns: ({ services, clients }) =>
        clients.every(({ id, calls }) => calls[0]?.value !== true || services.lock.owner === id),
    },
    sometimes: { second: ({ services }) => services.lock.owner === 2 },
  });
  expect(verdictOf(result)).toBe("holds");
});

test("an ADO as the object answers in JSON, and refuses a method that reads `me`", () => {
  const shelf = adoObject(file, "Shelf");
  const [filled] = shelf.apply(shelf.initial, "put", [ITEM]);
  expect(shelf.apply(filled, "take", [])[1]).toEqual(ITEM);
  const lock = adoObject(file, "Lock");
  expect(() => lock.apply(lock.initial, "take", [])).toThrow(
    "Lock.take reads `me`, which an `object` does not know",
  );
});
