/** The state machine: a register that remembers which writes it has applied. */

/** A client's request to replace the value. Its answer is the value before. */
export interface Write {
  readonly id: number;
  readonly value: string;
}

export interface Register {
  readonly value: string;
  /** The ids of its writes. */
  readonly applied: readonly number[];
}

export const emptyRegister: Register = { value: "", applied: [] };

export const withWrite = ({ applied }: Register, { id, value }: Write): Register => ({
  value,
  applied: [...applied, id],
});
