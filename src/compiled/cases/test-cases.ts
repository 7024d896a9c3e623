/** Models of the code in this folder. Those that are exported as constants are also checked as a file. */

import { readFileSync } from "node:fs";
import { flag, type Model, messages, model, node, range, subset, volatile } from "../../index.ts";
import type { Fields, MessageTypes } from "../../schema/schema.ts";
import { type CompiledNodes, compiledSystem } from "../compiled-system.ts";

export type Nodes = Partial<CompiledNodes<Fields, MessageTypes>>;
type Words = Parameters<Parameters<typeof compiledSystem<Fields, MessageTypes>>[1]>[0];
export type Actions = (words: Words) => { [name: string]: ReturnType<Words["called"]> };

export const sources = (...names: string[]) => ({
  files: names.map((name) => new URL(`test-${name}.c`, import.meta.url)),
});

export const built = (name: string): Uint8Array =>
  readFileSync(new URL(`../../../../src/compiled/cases/test-${name}.wasm`, import.meta.url));

export const calls =
  (...names: string[]): Actions =>
  ({ called }) =>
    Object.fromEntries(names.map((name) => [name, called()]));

/** One node, whose `x` is to stay below 3. */
export function counter(nodes: Nodes, actions = calls("tick"), name = "counter"): Model {
  const system = () =>
    compiledSystem<Fields, MessageTypes>(
      { code: sources(), nodes: node(1), state: { x: range(0, 3) }, network: messages({}), ...nodes },
      (words) => ({
        actions: actions(words),
        properties: { small: words.always((s) => s.nodes[0]!.x !== 3 || "x is 3") },
      }),
    );
  return model({ name, about: "a counter", bounds: {}, system });
}

/** The election of the guide, in a module that was built from Rust. */
export function election(name: string, more = calls(), code = () => built(name)): Model {
  const server = node(3);
  const network = messages({
    ask: { candidate: server },
    vote: { candidate: server, to: server, from: server },
  });
  const state = { voted: range(0, 3), votes: volatile(subset(server)), leads: volatile(flag()) };
  const system = () =>
    compiledSystem(
      { code: code(), struct: "Node", nodes: server, state, fixed: { id: (at) => at }, network },
      (words) => ({
        actions: {
          on_timeout: words.called(),
          on_ask: words.receives("ask"),
          on_vote: words.receives("vote"),
          ...(more(words as never) as object),
        },
        faults: { crash: words.crash("on_restart") },
        properties: {
          "one-leader": words.always((s) => server.values().filter((at) => s.nodes[at]!.leads).length <= 1),
        },
      }),
    );
  return model({ name, about: "servers that vote for one of them", bounds: {}, system });
}

export const padded = { x: range(0, 3), pad: range(0, 3) };
export const ignoresNotes = { send_note() {}, post_note() {} };

export const long = counter({ code: sources("long") }, calls("tick"), "long");
export const sameName = counter(
  { code: sources("same-name", "same-name-other"), state: padded, host: ignoresNotes },
  calls("tick"),
  "same-name",
);
export const bitFields = counter(
  { code: sources("bit-fields"), state: { x: range(0, 3), y: flag() }, host: { send_report() {} } },
  calls("tick"),
  "bit-fields",
);
export const rust = election("election-bare");
export const rustWithHeap = election("election-heap");
