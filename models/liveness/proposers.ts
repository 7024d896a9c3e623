/**
 * Two proposers of Paxos who try again whenever they are overtaken. Ballots only grow, and messages are never unsent, so a
 * run never comes back to where it was; here ballots are relative: it is known whose is the later one, and a proposer that begins a
 * new one is as if all that was said of its earlier ones had been forgotten, since nobody heeds it any more. Which value is
 * proposed is left out.
 */

import { array, flag, model, node, oneOf, option, system } from "../../src/index.ts";

export interface ProposerRules {
  /** Whether one of them gives up at some point, so that the other one is unopposed from then on. */
  readonly givesUp: boolean;
  /** Whether acceptors promise one ballot only, which is a defect. */
  readonly promisesOnce?: boolean;
}

export const proposers = (name: string, about: string, { givesUp, promisesOnce = false }: ProposerRules) =>
  model({
    name,
    about,
    ...(givesUp ? { theorem: "a value is chosen" } : { expected: "violated" }),
    bounds: { acceptors: { default: 3, min: 1, max: 5, about: "acceptors" } },
    system({ acceptors }) {
      const [proposer, acceptor] = [node(2, "p"), node(acceptors, "a")];
      const state = {
        at: array(proposer, oneOf("idle", "preparing", "proposing", "retired")),
        /** Whose ballot is the later one. */
        latest: proposer,
        /** Whose ballot an acceptor has promised, or accepted, last. */
        promised: array(acceptor, option(proposer)),
        /** Who has promised, or accepted, the ballot of a proposer. */
        promises: array(proposer, array(acceptor, flag())),
        votes: array(proposer, array(acceptor, flag())),
        isChosen: flag(),
      };
      const count = (votes: { values(): readonly boolean[] }): number =>
        votes.values().filter((vote) => vote).length;
      return system(state, ({ action, eventually }) => {
        type State = Parameters<Parameters<typeof eventually>[0]>[0];
        const heeds = (s: State, at: number, ballot: number): boolean =>
          s.promised[at] === null || s.promised[at] === ballot || (s.latest === ballot && !promisesOnce);
        return {
          actions: {
            prepare: action(
              { by: proposer },
              (s, { by }) => {
                const isOvertaken = s.at[by] !== "idle" && s.latest !== by;
                if (s.isChosen || s.at[by] === "retired" || !(s.at[by] === "idle" || isOvertaken))
                  return false;
                s.at[by] = "preparing";
                s.latest = by;
                for (let at = 0; at < acceptors; at++) {
                  if (s.promised[at] === by) s.promised[at] = null;
                  s.promises[by]![at] = false;
                  s.votes[by]![at] = false;
                }
              },
              { fair: "weak", per: ["by"] },
            ),
            promise: action(
              { at: acceptor, to: proposer },
              (s, { at, to }) => {
                if (s.at[to] !== "preparing" || s.promises[to]![at] || !heeds(s, at, to)) return false;
                s.promised[at] = to;
                s.promises[to]![at] = true;
              },
              { fair: "weak", per: ["at", "to"] },
            ),
            propose: action(
              { by: proposer },
              (s, { by }) => {
                if (s.at[by] !== "preparing" || count(s.promises[by]!) * 2 <= acceptors) return false;
                s.at[by] = "proposing";
              },
              { fair: "weak", per: ["by"] },
            ),
            accept: action(
              { at: acceptor, of: proposer },
              (s, { at, of }) => {
                if (s.at[of] !== "proposing" || s.votes[of]![at] || !heeds(s, at, of)) return false;
                s.promised[at] = of;
                s.votes[of]![at] = true;
                if (count(s.votes[of]!) * 2 > acceptors) s.isChosen = true;
              },
              { fair: "weak", per: ["at", "of"] },
            ),
            ...(givesUp && {
              retire: action(
                {},
                (s) => {
                  if (s.at[1] === "retired") return false;
                  s.at[1] = "retired";
                },
                { fair: "weak" },
              ),
            }),
          },
          properties: { decides: eventually((s) => s.isChosen || "no value is ever chosen") },
        };
      });
    },
  });
