/** Protocols that keep all of their promises but one. */

import type { Mutant } from "../../src/index.ts";
import { mutantsOf } from "../mutants/mutants-of.ts";
import { type AlternatingBitRules, alternatingBit } from "./alternating-bit.ts";
import { type MayEnter, peterson } from "./peterson.ts";
import { type ProposerRules, proposers } from "./proposers.ts";

const bit = mutantsOf<Partial<AlternatingBitRules>>("alternating-bit", alternatingBit);
const lock = mutantsOf<MayEnter>("peterson", peterson);
const proposer = mutantsOf<ProposerRules>("unopposed-proposer", proposers);

/** A process that goes first, whoever waits. */
const favours =
  (favourite: number): MayEnter =>
  ({ me, isOpposed, isOccupied }) =>
    me === favourite ? !isOccupied : !isOpposed;

export const mutants: readonly Mutant[] = [
  bit("sends-once", "the sender does not send again what was lost", { sendsAgain: false }, { at: {} }),
  bit(
    "acknowledges-once",
    "the receiver does not acknowledge again",
    { acknowledgesAgain: false },
    { at: {} },
  ),
  lock("never-waits", "a process enters whoever is inside", () => true, { at: {} }),
  lock("favours-first", "the second process lets the first one go first", favours(0), { at: {} }),
  lock("favours-second", "the first process lets the second one go first", favours(1), { at: {} }),
  proposer(
    "promises-once",
    "acceptors promise the first ballot that they hear of, and no other",
    { givesUp: true, promisesOnce: true },
    { at: {} },
  ),
];
