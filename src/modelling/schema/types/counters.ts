/** Counts of how often something has happened, each up to its budget. */

import { constantRecord } from "../drafts/unknown-names.ts";
import { FAULT_COUNTS_FIELD, MutableRecordType } from "./record.ts";
import { RangeType } from "./values.ts";

export type Budgets = readonly (readonly [name: string, most: number])[];
type Counts = { [name: string]: number };

/** The budgets above 0. */
export const positiveBudgets = (budgets: Budgets): Budgets => budgets.filter(([, most]) => most > 0);

const zerosOf = (budgets: Budgets): Counts => Object.fromEntries(budgets.filter(([, most]) => most === 0));

/** A count with a budget of 0 reads 0, and is no part of a state. */
export function budgetCountersType(budgets: Budgets): MutableRecordType<Counts, Counts> {
  const fields = positiveBudgets(budgets).map(([name, most]) => [name, new RangeType(0, most)]);
  return new MutableRecordType(Object.fromEntries(fields), { constants: zerosOf(budgets) });
}

/** A state with the counts of faults. */
export function addFaultCounters<V extends object, D>(
  state: MutableRecordType<V, D>,
  budgets: Budgets,
): MutableRecordType<V, D> {
  if (positiveBudgets(budgets).length > 0)
    return state.with({ [FAULT_COUNTS_FIELD]: budgetCountersType(budgets) });
  return state.with(
    {},
    budgets.length > 0 ? { [FAULT_COUNTS_FIELD]: constantRecord(FAULT_COUNTS_FIELD, zerosOf(budgets)) } : {},
  );
}
