/** The file of known violations, which lets those pass while any other fails. */

import type { Assignments } from "../../modelling/model/assignments.ts";
import type { ViolationSignature } from "../triage/signature.ts";

export const DEFAULT_KNOWN_VIOLATIONS_FILE = "muchado.known.json";

/** The content of `muchado.known.json`. It is validated against `known.schema.json`. */
export interface KnownViolations {
  readonly format: "muchado-known";
  readonly version: 1;
  /** In the order of their targets and ids. */
  readonly violations: readonly KnownViolation[];
}

export interface KnownViolation {
  /** A name from `muchado list`, or a model file relative to this file. */
  readonly target: string;
  /** Its name in reports. It follows from the signature. */
  readonly id: string;
  /** A violation of the target is this one if it has the same signature. */
  readonly signature: ViolationSignature;
  /** What was wrong when it was found, for readers. */
  readonly why: string;
  /** Where it was found. Only a complete check of at least these shows that it is gone. */
  readonly bounds: Assignments;
  readonly faults: Assignments;
  /** The properties that were left out then. It may lie behind their violations. */
  readonly unchecked?: readonly string[];
}
