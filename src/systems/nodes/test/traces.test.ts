import { expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { showTraceText } from "../../../reports/runs/show-text.ts";
import { createTerminalStyler } from "../../../reports/text/paint.ts";
import { findingsOf } from "../../../verdicts/judge/run.ts";
import { documentTrace } from "../../../verdicts/trace/document-trace.ts";
import { replay } from "../../../verdicts/trace/replay.ts";
import type { TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { nodeModel } from "../node-model.ts";
import { plainHost } from "./fixtures/plain-host.ts";
import { smallRaft } from "./fixtures/small-raft.ts";

/** The document of a shortest trace that violates a property. */
async function violationOf(model: Model, property: string): Promise<TraceDocument> {
  const { properties } = await check(model, { properties: [property] });
  const finding = findingsOf(properties).find(({ verdict }) => verdict === "violated")!;
  const origin = { tool: { name: "muchado", version: "0" }, target: model.name, repeat: "muchado check" };
  return documentTrace(instantiate(model), finding, origin);
}

const shown = (document: TraceDocument, width?: number, isVerbose = false): string =>
  showTraceText(document, {
    file: "t",
    width,
    paint: createTerminalStyler(false),
    isVerbose,
    isFull: false,
    only: undefined,
    from: 0,
    to: 99,
  });

const WITHOUT_CRASHES = { symmetric: true, faults: {} };

test("the trace of a crash tells which writes it loses, and what is stored", async () => {
  const { trace } = await violationOf(smallRaft("sends-first", { symmetric: true }), "committed-on-quorum");
  expect(trace.steps[0]!.notes).toEqual(["written: term = 1; log = []; vote = 0"]);
  expect(trace.steps.find(({ action }) => action === "crash")!.notes).toEqual([
    expect.stringMatching(/^lost write: .*log = \[\{term: 1, value: 1\}\]/),
    expect.stringMatching(/^stored at the crash: (nothing|log = \[\]; term = 1)/),
  ]);
});

test("a trace without crashes shows no writes, and shows a message at its sending and receipt", async () => {
  const document = await violationOf(smallRaft("commits-alone", WITHOUT_CRASHES), "committed-on-quorum");
  expect(document.trace.steps.flatMap(({ notes = [] }) => notes)).toEqual([]);
  expect(shown(document, undefined, true).match(/→n1 vote/g)).toHaveLength(2);
});

test("a trace marks the first step that violates another property, unless that property is disabled", async () => {
  const marks = async (without: "refines-ado"[]) => {
    const model = smallRaft("commits-alone", { ...WITHOUT_CRASHES, request: 2, without });
    return shown(await violationOf(model, "agreement")).match(/(?<=✗ first goes wrong: )[\w-]+/g);
  };
  expect(await marks([])).toEqual(["refines-ado"]);
  expect(await marks(["refines-ado"])).toEqual(["committed-on-quorum"]);
});

test("a saved trace replays without a difference even if its explanations are worded differently", async () => {
  const model = smallRaft("commits-alone", WITHOUT_CRASHES);
  const text = JSON.stringify(await violationOf(model, "committed-on-quorum"));
  const reworded = text.replaceAll("held only by", "only at");
  expect(reworded).not.toBe(text);
  expect(replay(instantiate(model), JSON.parse(reworded))).toMatchObject({
    outcome: "fails",
    difference: null,
  });
});

test("a `recovers` trace prints the nodes' repeating behaviour after the steps, wrapped and escaped", async () => {
  const found = await violationOf(smallRaft("commits-alone", WITHOUT_CRASHES), "committed-on-quorum");
  const why = `no request is committed\nthey keep doing:\n  n1 sends ${"more ".repeat(10)}\u001b[2J`;
  const text = shown(
    { ...found, property: { name: "recovers", kind: "always", verdict: "violated", why } },
    50,
  );
  expect(text).toContain("  recovers: no request is committed\n  1  n1  election timer");
  expect(text).toContain(`
  from here on:
    they keep doing:
      n1 sends more more more more more more more
        more more more \\u{1b}[2J
  repeat:`);
});

test("a step of a trace is one line, with the node, its input and the effect", async () => {
  const document = await violationOf(smallRaft("commits-alone", WITHOUT_CRASHES), "committed-on-quorum");
  expect(shown(document).split("\n").slice(3, -3)).toEqual([
    "  1  n1  election timer    term 1; sends ask",
    "  2  n3  ask from n1       term 1; sends vote",
    "  3  n1  vote from n3      leads term 1",
    "  4  n1  swap(1) from c1 ✗ appends 1 at index 1; commits index 1; sends append; answers 0 to c1",
  ]);
});

test("a crash in a trace says which effects the node did not get to perform", async () => {
  const document = await violationOf(smallRaft("sends-first", { symmetric: true }), "committed-on-quorum");
  expect(shown(document)).toMatch(/ crash during .* crashes before it stores .*log/);
});

test("a trace shows a message as received, not lost, if its handler's write fails", async () => {
  const host = plainHost({
    start: () => ({}),
    points: (_, { kind }) => (kind === "message" ? { fail: ["log"] } : {}),
    step(_, { kind, fault }, effects) {
      if (fault) throw new Error("the disk is full");
      if (kind === "timer") effects.push({ kind: "send", to: 1, message: "write" });
    },
    observe: () => ({}),
  });
  const model = nodeModel({ name: "t", about: "", host, timers: { tick: 1 }, faults: { fail: 1 } });
  const { trace } = await violationOf(model, "no-trap");
  expect(trace.steps.at(-1)).toMatchObject({ isFault: true, transfers: [{ kind: "received" }] });
});
