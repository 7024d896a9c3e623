/** The role of a step in a program, or among clients of services. There, an operation is a procedure, and a kind of request is a method. */

/** What a step does in the words of its program, without arguments and answers. */
export interface StepRole {
  /** The index of its transition. */
  readonly action: number;
  /** The index of the client that moves on or crashes. Absent if all stay where they are, as in a step of a protocol. */
  readonly client?: number;
  /** The procedure of that client's call. Absent for a crash. */
  readonly procedure?: string;
  readonly beginsCall: boolean;
  readonly endsCall: boolean;
  /** The method that the step invokes. */
  readonly method?: string;
  /** The method again, if the step is the arrival of a late request. */
  readonly late?: string;
  /** The fault that the step is. In a program `fails` is none, since without that budget any pull or push may fail. */
  readonly fault?: string;
  /** What a signature calls the step if it is the last, where that is more than its procedure. */
  readonly title?: string;
}
