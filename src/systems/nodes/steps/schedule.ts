/** The part of a state that a search with deviations adds: the order of what is under way, and the deviations so far. */

import type { Scalar } from "../../../modelling/schema/drafts/type.ts";
import { DictionaryFull, InternedType } from "../../../modelling/schema/types/interned.ts";
import { showOwner } from "../../../specifications/ado/ado-r.ts";
import { type Delivery, MAX_VALUES } from "../calls/values.ts";

export interface Schedule<Input = Delivery> {
  /** Messages and jobs in the order of sending, each with its node as `to`. What waits and is not listed here is *held back*. */
  readonly due: readonly Input[];
  /** What is held back at the heads of channels and queues. An equal item behind one may be due, but cannot arrive. */
  readonly blocking: readonly Input[];
  /** Copies in channels whose originals are still due. */
  readonly copies: readonly Input[];
  /** The node that is cut off, if any. */
  readonly isolated: number | null;
  readonly deviations: number;
}

/** The same schedule with its inputs in another form. */
function mapInputs<From, To>(schedule: Schedule<From>, change: (input: From) => To): Schedule<To> {
  const { due, blocking, copies } = schedule;
  const all = (inputs: readonly From[]) => Object.freeze(inputs.map(change));
  return Object.freeze({ ...schedule, due: all(due), blocking: all(blocking), copies: all(copies) });
}

const print = ({ isolated, deviations }: Schedule): string =>
  `deviations ${deviations}; cut off ${isolated === null ? "none" : showOwner(isolated)}`;

/** Its dictionary holds the numbers of the inputs in their place. */
export class ScheduleType extends InternedType<Schedule> {
  readonly #inputs: InternedType<Delivery>;

  constructor(inputs: InternedType<Delivery>) {
    super({ blocking: [], copies: [], deviations: 0, due: [], isolated: null }, MAX_VALUES, print);
    this.#inputs = inputs;
  }

  override get inner(): readonly Scalar<unknown>[] {
    return [this.#inputs];
  }

  override numberOf(schedule: Schedule): number {
    return this.numberOfNumbered(mapInputs(schedule, (one) => this.#inputs.encode(one, "schedule")));
  }

  /** @throws DictionaryFull */
  numberOfNumbered({ blocking, copies, deviations, due, isolated }: Schedule<number>): number {
    const number = this.dictionary.numberOf(JSON.stringify({ blocking, copies, deviations, due, isolated }));
    if (number === undefined) throw new DictionaryFull("there is no room for more schedules");
    return number;
  }

  numbered(schedule: number): Schedule<number> {
    return JSON.parse(this.dictionary.textOf(schedule)) as Schedule<number>;
  }

  protected override make(schedule: number): Schedule {
    return mapInputs(this.numbered(schedule), (one) => this.#inputs.decode(one));
  }
}
