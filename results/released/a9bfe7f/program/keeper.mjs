// A harness that speaks the protocol as a9bfe7f defined it, and reports every input that differs as an error.
// A node passes each request to its neighbour, which stores it until it has sent it back. It fails at a request of "fail".

import { createInterface } from "node:readline";

const FIELDS = {
  start: { node: "number", nodes: "number", stored: "object", settings: "object" },
  message: { from: "number", message: "object" },
  timer: { name: "string" },
  request: { id: "number", request: "string" },
};

function isKnown(input, at) {
  if (!Object.hasOwn(FIELDS, input.kind) || (input.kind === "start") !== (at === 0)) return false;
  return Object.entries(FIELDS[input.kind]).every(([name, type]) => typeof input[name] === type);
}

function run(inputs) {
  if (!inputs.every(isKnown)) return { error: `unknown inputs ${JSON.stringify(inputs)}` };
  const [{ node, nodes, stored, settings }] = inputs;
  let kept = stored.kept ?? null;
  let effects = null;
  for (const { kind, from, message, id, request } of inputs.slice(1)) {
    effects = [];
    if (kind === "request" && request === "fail") return { failure: "asked to fail", exits: node === 0 };
    if (kind === "request") {
      effects.push({ kind: "send", to: (node + 1) % nodes, message: { keep: id }, text: `keep ${id}` });
    } else if (kind === "message" && message.keep) {
      kept = { id: message.keep, from };
      effects.push({ kind: "store", values: { kept } });
    } else if (kind === "message") {
      effects.push({ kind: "answer", id: message.done, result: settings.result });
    } else if (kept !== null) {
      effects.push({ kind: "send", to: kept.from, message: { done: kept.id } });
      effects.push({ kind: "store", values: { kept: null } });
      kept = null;
    }
  }
  return { effects, observed: { keeps: kept !== null }, dump: JSON.stringify(kept) };
}

for await (const line of createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(run(JSON.parse(line).inputs)));
}
