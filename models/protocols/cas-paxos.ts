/**
 * CASPaxos (Rystsov, 2018): a register that clients change by functions of its state, without a log. An operation is a
 * ballot of its own; a read is the identity, which writes what it read; a compare-and-set that fails writes too.
 */

import { type Model, model, option, range } from "../../src/index.ts";
import { type PaxosBounds, type PaxosInstance, type PaxosRules, paxosSystem } from "./paxos-core.ts";
import { paxosBounds, paxosRules } from "./paxos-rules.ts";

/** What the ballots apply, in turn; the register holds nothing at first. */
const changes: readonly { readonly name: string; apply(value: number | null): number | null }[] = [
  { name: "add 1", apply: (value) => (value ?? 0) + 1 },
  { name: "read", apply: (value) => value },
  { name: "cas 1 → 2", apply: (value) => (value === 1 ? 2 : value) },
  { name: "set 3", apply: () => 3 },
];

const changeOf = (ballot: number): string => changes[(ballot - 1) % changes.length]!.name;

export const isRead = (ballot: number): boolean => changeOf(ballot) === "read";

/** CASPaxos by the rules that `vary` makes of the proper ones. */
export function casPaxos(
  name: string,
  about: string,
  vary = (rules: PaxosRules, _: PaxosBounds) => rules,
): Model {
  return model({
    name,
    about,
    theorem: "CASPaxos refines the atomic distributed object of a register with change functions",
    composes: "protocol",
    bounds: {
      ...paxosBounds,
      ballots: {
        ...paxosBounds.ballots,
        default: 3,
        about: "ballots, in turn: add 1, read, cas 1 → 2, set 3",
      },
    },
    system({ nodes, ballots }) {
      const bounds = { nodes, ballots, entries: 1 };
      return paxosSystem(changingRegister(bounds), bounds, vary(paxosRules(bounds), bounds));
    },
  });
}

export function changingRegister({ ballots }: Pick<PaxosBounds, "ballots">): PaxosInstance {
  // No run gets past 3 and one for each later addition. The limit spares a proof that argument.
  const most = Math.max(4, 3 + Math.floor((ballots - 1) / changes.length));
  return {
    data: option(range(1, most)),
    method: changeOf,
    update(value, change) {
      const next = apply(change as string, value as number | null);
      return next === null ? null : Math.min(next, most);
    },
    result: (value) => value,
    invokesAtOnce: true,
  };
}

function apply(change: string, value: number | null): number | null {
  return changes.find(({ name }) => name === change)!.apply(value);
}

export default casPaxos(
  "cas-paxos",
  "CASPaxos: a register changed by functions, under leader crashes and competing ballots",
);
