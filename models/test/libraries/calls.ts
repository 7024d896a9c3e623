/** Shows tests what the nodes of a library do in a search. */

import { isDeepStrictEqual } from "node:util";
import type { Model } from "../../../src/index.ts";
import type { Observation } from "../../../src/specifications/refine/observation.ts";
import type { Effect, Host, Input } from "../../../src/systems/nodes/hosts/host.ts";
import { type NodeOptions, nodeModel } from "../../../src/systems/nodes/nodes.ts";

/** What a node that runs has done with the last of its inputs. */
export interface Call {
  readonly inputs: readonly Input[];
  readonly input: Input;
  readonly before: Observation;
  readonly after: Observation;
  readonly effects: readonly Effect[];
}

/** The model, and the calls that its searches have made so far. */
export function watchedModel(options: NodeOptions & { readonly host: Host }): {
  model: Model;
  calls: Call[];
} {
  const calls: Call[] = [];
  const seen = new Map<string, Observation>();
  const run: Host["run"] = (inputs) => {
    const outcome = options.host.run(inputs);
    if ("failure" in outcome) return outcome;
    const { observed: after, effects } = outcome;
    const before = seen.get(JSON.stringify(inputs.slice(0, -1)));
    seen.set(JSON.stringify(inputs), after);
    if (before !== undefined) calls.push({ inputs, input: inputs.at(-1)!, before, after, effects });
    return outcome;
  };
  return { model: nodeModel({ ...options, host: { run } }), calls };
}

export type Test = (call: Call) => boolean;

export const inSome = (test: Test) => (calls: readonly Call[]) => calls.some(test);

export const sends = ({ effects }: Call, text: RegExp): boolean =>
  effects.some((effect) => effect.kind === "send" && text.test(effect.text!));

export const fires = ({ input }: Call, timer: string): boolean =>
  input.kind === "timer" && input.name === timer;

export const works = (queue: string) => inSome(({ input }) => input.kind === "job" && input.queue === queue);

export const grows: Test = ({ before, after }) => after.log!.length > before.log!.length;

export const answersRead: Test = ({ inputs, effects }) =>
  effects.some(
    (effect) =>
      effect.kind === "answer" &&
      inputs.some((input) => isDeepStrictEqual(input, { kind: "request", id: effect.id, request: ["read"] })),
  );

/** Whether a timer makes a leader append a change, and some node applies it. */
export const changes = (timer: string) => (calls: readonly Call[]) => {
  const proposed = new Set(
    calls.flatMap((call) => (fires(call, timer) && grows(call) ? (call.after.log!.at(-1)!.value ?? []) : [])),
  );
  return calls.some(({ after: { log, applied, compacted } }) =>
    log!.slice(0, Math.max(0, Number(applied) - compacted!)).some(({ value }) => proposed.has(value!)),
  );
};

export const losesQuorum: Test = (call) =>
  fires(call, "checkQuorum") && call.before.leads! && !call.after.leads;

/** Whether one snapshot is reported as lost, and one is installed. */
export const sendsSnapshots = (calls: readonly Call[]): boolean =>
  calls.some(({ input }) => input.kind === "sendFailed") &&
  calls.some(({ input, before, after }) => input.kind !== "timer" && after.compacted! > before.compacted!);
