/** Says which code of a model has made a run fail, and how. */

/** An action, a fault or `init`, all of which count as actions here, or a property. */
export interface BlameSubject {
  readonly kind: "action" | "property";
  readonly name: string;
}

export interface FailureBlame {
  /** The code threw, broke its contract, or did not end. */
  readonly kind: "exception" | "breach" | "endless";
  readonly subject: BlameSubject;
}

export const blameAction = (kind: FailureBlame["kind"], name: string): FailureBlame => ({
  kind,
  subject: { kind: "action", name },
});

export const blameProperty = (kind: FailureBlame["kind"], name: string): FailureBlame => ({
  kind,
  subject: { kind: "property", name },
});
