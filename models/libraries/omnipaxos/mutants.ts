/** Mistakes in the use of OmniPaxos. Each changes the inputs or effects of the harness, so none needs a build of its own. */

import type { Mutant } from "../../../src/index.ts";
import { type Host, type Input, type Json, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { mutantsOf } from "../../mutants/mutants-of.ts";
import { at } from "../features.ts";
import { optionsOf } from "./omnipaxos.ts";

const options = optionsOf();
const { host } = options;

const mutant = mutantsOf("omnipaxos", (name, about, run: Host["run"]) =>
  nodeModel({ ...options, name, about, host: { prepare: () => host.prepare!(), run } }),
);

/** A node that finds one field of its disk missing when it starts. */
function forgetting(field: string): Host["run"] {
  const withoutField = (input: Input): Input => {
    if (input.kind !== "start") return input;
    const { [field]: _, ...disk } = (input.stored.disk ?? {}) as { readonly [field: string]: Json };
    return { ...input, stored: { disk } };
  };
  return (inputs) => host.run(inputs.map(withoutField));
}

const sendingFirst: Host["run"] = (inputs) => {
  const outcome = host.run(inputs);
  if ("failure" in outcome) return outcome;
  const effects = outcome.effects.toSorted((a, b) => Number(b.kind === "send") - Number(a.kind === "send"));
  return { ...outcome, effects };
};

export const mutants: readonly Mutant[] = [
  mutant("sends-before-storing", "a node sends its messages before its writes are durable", sendingFirst, {
    at: at(1, 1, 1),
    survivesAt: [at(1, 1, 0)],
  }),
  mutant("promise-not-stored", "a node that restarts has forgotten its promise", forgetting("promise"), {
    at: at(2, 1, 1),
    survivesAt: [at(1, 1, 0)],
  }),
  mutant(
    "accepted-round-not-stored",
    "a node that restarts has its log, and not the ballot in which it has accepted it",
    forgetting("accepted"),
    { at: at(2, 1, 1), survivesAt: [at(1, 1, 0)] },
  ),
];
