import { expect, test } from "vitest";
import "../../../app/embed/vitest.ts";
import { check } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { documentTrace } from "../../../verdicts/trace/document-trace.ts";
import { layOut } from "../../../verdicts/trace/space-time.ts";
import { methodService } from "../clients.ts";
import { checkCode, modelOfCode } from "./fixtures/client-checks.ts";

test("a diagram joins the lanes of a read, and has an arrow for a late request", async () => {
  const model = modelOfCode("export async function run() { await store.get(); await store.put(1); }", {
    clients: 1,
    faults: { late: 1 },
    invariants: {
      undone: ({ services, clients }) => !clients[0]!.calls[0]?.error || services.store.value === 0,
    },
  });
  const { counterexample } = await check(model);
  const origin = { tool: { name: "muchado", version: "0" }, target: "", repeat: "" } as const;
  const document = documentTrace(
    instantiate(model),
    { ...counterexample!, trace: counterexample!.trace! },
    origin,
  );
  expect(document.trace.steps.map(({ action, nodes }) => `${action}: ${nodes.join(" ")}`)).toEqual([
    "call: c1",
    "serve: c1 store",
    "late: c1",
    "arrive: store",
  ]);
  const { lanes, arrows } = layOut(document);
  expect(lanes.map(({ node }) => node)).toEqual(["c1", "store"]);
  expect(arrows).toMatchObject([{ kind: "received", message: "store.put(1)", sentAt: 3, endsAt: 4 }]);
});

test("a trace shows a replaced line as it has run", async () => {
  const { counterexample } = await checkCode("\nexport const run = () => store.put(0);", {
    replace: [{ text: "put(0)", by: "put(1)" }],
    invariants: { zero: ({ services }) => services.store.value === 0 },
  });
  expect(counterexample!.trace!.steps.at(-1)!.source).toMatchObject({
    line: 2,
    text: "export const run = () => store.put(1);",
  });
});

test("a service that throws during the search is named in one line, with the request and the place", async () => {
  const store = methodService({ initial: {}, methods: { get: () => 0, put: () => JSON.parse("{") } });
  const result = await checkCode(
    "export async function run() { await store.get(); await store.get(); await store.put(1); }",
    { services: { store } },
  );
  expect(result.failure).toMatchObject({ step: null, fields: null, way: null });
  expect(result.failure!.message).toMatch(/^the service store throws on put\(1\): SyntaxError: .*$/);
});

test("the matchers take a model of clients", async () => {
  const model = modelOfCode("export const run = () => store.add();", {
    invariants: { once: ({ services }) => services.store.value < 2 },
  });
  expect(await check(model, { bounds: { clients: 1 } })).toHold();
  const twice = await check(model);
  expect(twice).toViolate("once");
  expect(() => expect(twice).toHold()).toThrow(/c2 .* store\.add\(\)/);
});
