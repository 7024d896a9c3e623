/** The part of a state that a search with deviations adds: the order of what is under way, and the deviations so far. */

import { showOwner } from "../../ado/ado-r.ts";
import { InternedType } from "../../schema/types/interned.ts";
import { type Delivery, MAX_VALUES } from "../calls/values.ts";

/** A message or a job that waits for a node. */
export interface Pending {
  readonly at: number;
  readonly input: Delivery;
}

export interface Schedule {
  /** In the order of sending. What waits and is not listed here is *held back*. */
  readonly due: readonly Pending[];
  /** The node that is cut off, if any. */
  readonly isolated: number | null;
  readonly deviations: number;
}

const print = ({ isolated, deviations }: Schedule): string =>
  `deviations ${deviations}; cut off ${isolated === null ? "none" : showOwner(isolated)}`;

export const scheduleType = (): InternedType<Schedule> =>
  new InternedType<Schedule>({ due: [], isolated: null, deviations: 0 }, MAX_VALUES, print);
