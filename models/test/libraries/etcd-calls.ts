/** Shows tests what the nodes of the deployed etcd-raft do in a search. */

import type { Model } from "../../../src/index.ts";
import type { Effect, Host, Input } from "../../../src/nodes/hosts/host.ts";
import { nodeModel } from "../../../src/nodes/nodes.ts";
import type { Observation } from "../../../src/refine/observation.ts";
import { deployedOptions } from "../../libraries/etcd-raft-deployed.ts";

/** What a node that runs has done with the last of its inputs. */
export interface Call {
  readonly inputs: readonly Input[];
  readonly input: Input;
  readonly before: Observation;
  readonly after: Observation;
  readonly effects: readonly Effect[];
}

const options = deployedOptions();

/** The model, and the calls that its searches have made so far. */
export function watchedModel(): { model: Model; calls: Call[] } {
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
