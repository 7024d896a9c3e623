import { describe, expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { builtInSpecifications } from "../../../specifications/history/objects/specifications.ts";
import { replay } from "../../../verdicts/trace/replay.ts";
import { documentsOf } from "../../../verdicts/trace/test/fixtures/documents.ts";
import { decodeTrace, encodeTrace } from "../../../verdicts/trace/trace-bytes.ts";
import type { Json } from "../hosts/host.ts";
import type { NodeOptions } from "../nodes.ts";
import { plainHost } from "./fixtures/plain-host.ts";
import { smallRaft } from "./fixtures/small-raft.ts";
import { modelOf } from "./fixtures/two-nodes.ts";

/** Nodes that give these answers to every request at once. */
function answering(results: readonly Json[], options: Partial<NodeOptions> = {}) {
  const host = plainHost({
    start: () => ({}),
    step(_, input, effects) {
      if (input.kind === "request")
        for (const result of results) effects.push({ kind: "answer", id: input.id, result });
    },
    observe: () => ({}),
  });
  const requests = (id: number) => [id === 1 ? ["write", 2] : ["read"]];
  return modelOf(host, { without: ["refines-ado"], request: 2, requests, object: "register", ...options });
}

describe("answers of nodes that are not linearizable", () => {
  test.for<[string, Json[]]>([
    ["c2's read returned null; expected 2. It began after c1's write(2) had returned.", [null]],
    [`c1's write(2) returned "ok"; expected null. It is the only call, and the object returns null.`, ["ok"]],
    ["c1's write(2) returned null, and then also 1.", [null, 1]],
  ])("%s", ([happened, results]) => {
    const { explanation } = documentsOf(answering(results)).get("linearizable")!.property;
    expect(explanation).toEqual([happened, expect.stringMatching(/\(linearizable\)\.$/)]);
  });

  test("are explained alike in a trace file and in its replay", () => {
    const model = answering([null]);
    const document = documentsOf(model).get("linearizable")!;
    const read = decodeTrace(encodeTrace(document, "msgpack"));
    expect(read.property.explanation).toEqual(document.property.explanation);
    expect(replay(instantiate(model), read).explanation).toEqual(document.property.explanation);
  });
});

test("a `refines-ado` violation by a leader that lacks a committed entry is explained in Raft terms", async () => {
  const { properties } = await check(smallRaft("any-log", { faults: {} }), { properties: ["refines-ado"] });
  expect(properties.find(({ name }) => name === "refines-ado")!.explanation).toEqual([
    expect.stringMatching(/^n\d (leads term|commits) .*\. Entries read term:value\.$/),
    expect.stringMatching(/\((PullPre|PushPre)\)\.$/),
    expect.stringMatching(/^An entry is lost: /),
  ]);
});

describe("the object of a harness", () => {
  test("may be the name of any built-in specification", () => {
    for (const { name } of builtInSpecifications) expect(() => answering([], { object: name })).not.toThrow();
  });

  test("is refused with advice if it is neither a name nor an object", () => {
    const withObject = (object: unknown) => () => answering([], { object: object as string });
    expect(withObject("regster")).toThrow(
      'no ready-made object is called "regster"; did you mean `register`?',
    );
    expect(withObject("log")).toThrow("write one of register, kv, lock");
    expect(withObject(builtInSpecifications[0])).toThrow("object is no sequential object");
  });
});
