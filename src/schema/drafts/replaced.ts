/** What bodies do that costs time to provide for: it is done for models that do it. */
export interface Habits {
  /** They assign elements of arrays of records. */
  assignsElements: boolean;
  /** They replace records whole, so that each call has to be looked at. */
  replacesRecords: boolean;
  /** They read a record from before it was replaced whole. */
  keepsReplaced: boolean;
  /** They read or write elements of arrays of values by index. What is not provided for this is right, but slow. */
  indexesArrays: boolean;
  /** Likewise, of properties. */
  readsElements: boolean;
}

/** What is known of bodies that nobody has looked at. */
export const noHabits = (): Habits => ({
  assignsElements: false,
  replacesRecords: false,
  keepsReplaced: false,
  indexesArrays: false,
  readsElements: false,
});

/** Whether what bodies did is right where `provided` was provided for. */
export function areProvidedFor(seen: Habits, provided: Habits): boolean {
  const vital = ["assignsElements", "replacesRecords", "keepsReplaced"] as const;
  return vital.every((habit) => provided[habit] || !seen[habit]);
}

/** A body has a habit that was not provided for: what it did may be wrong, and so may steps that were taken before. */
export class Unforeseen extends TypeError {
  readonly habit: keyof Habits;
  constructor(habit: keyof Habits, message: string) {
    super(message);
    this.habit = habit;
  }
}

/**
 * The records that a body replaced whole. A draft is one object however often its record is replaced: so a body that goes on
 * with one from before, as where two records are exchanged, is to be run again on plain data, which keep what they were.
 */
export class Replaced {
  /** How many there are since {@link take}. */
  count = 0;
  #isUnclear = false;
  /** The first one by itself: most bodies replace no more. */
  #first: unknown;
  readonly #others: unknown[] = [];
  readonly #habits: Habits;

  constructor(habits: Habits) {
    this.#habits = habits;
  }

  /** Called by generated code before `draft` becomes what `value` is. */
  note(draft: object, value: unknown): void {
    this.#habits.replacesRecords = true;
    if (this.count++ === 0) {
      this.#first = draft;
      return;
    }
    if (value === this.#first || this.#others.includes(value)) this.#isUnclear = true;
    this.#others.push(draft);
  }

  /** An element of an array was replaced. */
  noteElement(): void {
    this.#habits.replacesRecords = true;
    this.count++;
    this.#isUnclear = true;
  }

  /** Whether the body has to be run again; forgets what was noted. */
  take(): boolean {
    const isUnclear = this.#isUnclear;
    if (this.count > 1) this.#others.length = 0;
    this.count = 0;
    this.#isUnclear = false;
    return isUnclear;
  }
}
