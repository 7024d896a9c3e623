/** The part of a state that a search with deviations adds: the order of what is under way, and the deviations so far. */

import type { Scalar } from "../../../modelling/schema/drafts/type.ts";
import { DictionaryFull, InternedType } from "../../../modelling/schema/types/interned.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { type AddressedInput, MAX_INTERNED_VALUES } from "../calls/values.ts";

export interface DeliverySchedule<Input = AddressedInput> {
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
function mapInputs<From, To>(
  schedule: DeliverySchedule<From>,
  change: (input: From) => To,
): DeliverySchedule<To> {
  const { due, blocking, copies } = schedule;
  const all = (inputs: readonly From[]) => Object.freeze(inputs.map(change));
  return Object.freeze({ ...schedule, due: all(due), blocking: all(blocking), copies: all(copies) });
}

const print = ({ isolated, deviations }: DeliverySchedule): string =>
  `deviations ${deviations}; cut off ${isolated === null ? "none" : roundOwnerText(isolated)}`;

/** Its dictionary holds the numbers of the inputs in their place. */
export class DeliveryScheduleType extends InternedType<DeliverySchedule> {
  readonly #inputs: InternedType<AddressedInput>;

  constructor(inputs: InternedType<AddressedInput>) {
    super({ blocking: [], copies: [], deviations: 0, due: [], isolated: null }, MAX_INTERNED_VALUES, print);
    this.#inputs = inputs;
  }

  override get inner(): readonly Scalar<unknown>[] {
    return [this.#inputs];
  }

  override numberOf(schedule: DeliverySchedule): number {
    return this.numberOfNumbered(mapInputs(schedule, (one) => this.#inputs.encode(one, "schedule")));
  }

  /** @throws DictionaryFull */
  numberOfNumbered({ blocking, copies, deviations, due, isolated }: DeliverySchedule<number>): number {
    const number = this.dictionary.numberOf(JSON.stringify({ blocking, copies, deviations, due, isolated }));
    if (number === undefined) throw new DictionaryFull("there is no room for more schedules");
    return number;
  }

  numbered(schedule: number): DeliverySchedule<number> {
    return JSON.parse(this.dictionary.textOf(schedule)) as DeliverySchedule<number>;
  }

  protected override make(schedule: number): DeliverySchedule {
    return mapInputs(this.numbered(schedule), (one) => this.#inputs.decode(one));
  }
}
