/** The part of a state that a search with deviations adds: the order of what is under way, and the deviations so far. */

import { showOwner } from "../../ado/ado-r.ts";
import type { Scalar } from "../../schema/drafts/type.ts";
import { DictionaryFull, InternedType } from "../../schema/types/interned.ts";
import { type Delivery, MAX_VALUES } from "../calls/values.ts";

export interface Schedule<Input = Delivery> {
  /** Messages and jobs in the order of sending, each with its node as `to`. What waits and is not listed here is *held back*. */
  readonly due: readonly Input[];
  /** The delayed heads of channels and queues. An equal item behind one is due, but cannot arrive. */
  readonly blocking: readonly Input[];
  /** The node that is cut off, if any. */
  readonly isolated: number | null;
  readonly deviations: number;
}

const print = ({ isolated, deviations }: Schedule): string =>
  `deviations ${deviations}; cut off ${isolated === null ? "none" : showOwner(isolated)}`;

/** Its dictionary holds the numbers of the inputs in their place. */
export class ScheduleType extends InternedType<Schedule> {
  readonly #inputs: InternedType<Delivery>;

  constructor(inputs: InternedType<Delivery>) {
    super({ deviations: 0, due: [], blocking: [], isolated: null }, MAX_VALUES, print);
    this.#inputs = inputs;
  }

  override get inner(): readonly Scalar<unknown>[] {
    return [this.#inputs];
  }

  override numberOf(schedule: Schedule): number {
    return this.numberOfNumbered({
      ...schedule,
      due: schedule.due.map((one) => this.#inputs.encode(one, "due")),
      blocking: schedule.blocking.map((one) => this.#inputs.encode(one, "blocking")),
    });
  }

  /** @throws DictionaryFull */
  numberOfNumbered({ deviations, due, blocking, isolated }: Schedule<number>): number {
    const number = this.dictionary.numberOf(JSON.stringify({ deviations, due, blocking, isolated }));
    if (number === undefined) throw new DictionaryFull("there is no room for more schedules");
    return number;
  }

  numbered(schedule: number): Schedule<number> {
    return JSON.parse(this.dictionary.textOf(schedule)) as Schedule<number>;
  }

  protected override make(schedule: number): Schedule {
    const { due, blocking, ...others } = this.numbered(schedule);
    const decoded = (list: readonly number[]) => Object.freeze(list.map((one) => this.#inputs.decode(one)));
    return Object.freeze({ ...others, due: decoded(due), blocking: decoded(blocking) });
  }
}
