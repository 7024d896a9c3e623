/** Multi-Paxos: a leader appends methods to a log it adopted whole; acceptors store the log. There are no gaps. */

import { isBoundless, type Model, model, oneOf, sequence } from "../../src/index.ts";
import { methodName } from "./past-rounds.ts";
import {
  type Data,
  type PaxosBounds,
  type PaxosInstance,
  type PaxosRules,
  paxosSystem,
} from "./paxos-core.ts";
import { paxosBounds, paxosRules } from "./paxos-rules.ts";

/** Multi-Paxos by the rules that `vary` makes of the proper ones. */
export function multiPaxos(
  name: string,
  about: string,
  vary = (rules: PaxosRules, _: PaxosBounds) => rules,
): Model {
  return model({
    name,
    about,
    theorem: "Multi-Paxos refines the atomic distributed object",
    composes: "protocol",
    bounds: {
      ...paxosBounds,
      entries: { default: 1, min: 1, max: 3, about: "methods that one leader appends" },
      inherited: {
        default: 0,
        min: 0,
        max: 1,
        about: "1: a leader may commit what it adopted before methods of its own",
      },
    },
    system({ inherited, ...bounds }) {
      return paxosSystem(
        { ...replicatedLog(bounds), proposesInherited: inherited === 1 },
        bounds,
        vary(paxosRules(bounds), bounds),
      );
    },
  });
}

/** A log of at most `ballots` × `entries` methods. */
export function replicatedLog({ ballots, entries }: Omit<PaxosBounds, "nodes">): PaxosInstance {
  const names = [];
  for (let ballot = 1; ballot <= ballots; ballot++) {
    for (let index = 1; index <= entries; index++) {
      // A type without limits takes any name, and a real system has too many to list.
      if (isBoundless() && names.length === 6) break;
      names.push(methodName(ballot, index));
    }
  }
  return {
    data: sequence(oneOf(...names), names.length),
    method: methodName,
    update: (log, method) => (log as readonly Data[]).concat(method),
  };
}

export default multiPaxos(
  "multi-paxos",
  "Multi-Paxos: a replicated log, adopted and shipped whole, under leader crashes",
);
