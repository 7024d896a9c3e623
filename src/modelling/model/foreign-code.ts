/**
 * Tracks code that a system runs from outside its module. Its digest, warnings and assumptions are attached to the part of
 * the state that it changes, because that part survives when the system is embedded in a larger one.
 */

import type { AnySchemaType } from "../schema/drafts/type.ts";
import { MutableRecordType } from "../schema/types/record.ts";
import { MutableNestedArrayType } from "../schema/types/rows.ts";
import type { ModelRunRemarks, System } from "./model.ts";

const digests = new WeakMap<AnySchemaType, string>();
const warnings = new WeakMap<AnySchemaType, readonly string[]>();
const assumptions = new WeakMap<AnySchemaType, (run: CheckedRunScope) => readonly string[]>();
const accounts = new WeakMap<AnySchemaType, AccountWithin>();

/** What a complete search says of some code within a wrapper's system; nothing if that is the code's own system. */
type AccountWithin = (system: System<unknown>) => ModelRunRemarks | undefined;

/** What a run has checked. Its `properties` are those that it has not found violated. */
export interface CheckedRunScope {
  /** Whether it has used symmetry. */
  readonly isPermuted: boolean;
  readonly properties: readonly string[];
  readonly budgets: { readonly [fault: string]: number };
}

/** The files from which this thread has read such code. */
export const foreignCodeFiles = new Set<string>();

/** By the digest of such code, that of the executable which this machine has built of it. */
export const executableDigestsByCode = new Map<string, string>();

const formerDigests = new Map<string, () => readonly string[]>();

/**
 * Offers the digests that earlier releases gave to the code that now has `digest`. A host calls this where it builds the code.
 * @param compute is called only for a certificate, a checkpoint or a part of a suite that does not have today's digest
 */
export function registerLegacyDigests(digest: string, compute: () => readonly string[]): void {
  formerDigests.set(digest, compute);
}

/** The digests that earlier releases gave to the code that now has `digest`, as far as this thread has built it. */
export const legacyDigestsOf = (digest: string): readonly string[] => formerDigests.get(digest)?.() ?? [];

/** Hears of each call of such code on this thread. Each has its own time limit, so work that makes many is not endless. */
export const foreignCodeCallHooks = {
  onReturn: (): void => {},
  /** Counts the work of a sweep. It gets the number of inputs that a call has replayed, which is 0 if its outcome was shared. */
  onCall: (_inputs: number): void => {},
  /** Makes a call that another process answers. A sweep times it. */
  aroundProcessCall: <Reply>(call: () => Reply, _processId: number | undefined): Reply => call(),
};

export function attachForeignCodeDigest(part: AnySchemaType, digest: string): void {
  digests.set(part, digest);
}

export function noteForeignCodeWarnings(part: AnySchemaType, texts: readonly string[]): void {
  warnings.set(part, texts);
}

export function noteForeignCodeAssumptions(
  part: AnySchemaType,
  of: (run: CheckedRunScope) => readonly string[],
): void {
  assumptions.set(part, of);
}

export function attachForeignCodeRemarks(part: AnySchemaType, of: AccountWithin): void {
  accounts.set(part, of);
}

export const foreignCodeRemarksIn = (system: System<unknown>): ModelRunRemarks[] =>
  annotationsInType(accounts, system.state).flatMap((of) => of(system) ?? []);

/** The digests attached to the parts of a state, in order. */
export const foreignCodeDigestsIn = (type: AnySchemaType): string[] => annotationsInType(digests, type);

/** The warnings attached to the parts of a state, each once. */
export const foreignCodeWarningsIn = (type: AnySchemaType): string[] => [
  ...new Set(annotationsInType(warnings, type).flat()),
];

/** The assumptions attached to the parts of a state, each once. */
export const foreignCodeAssumptionsIn = (type: AnySchemaType, run: CheckedRunScope): string[] => [
  ...new Set(annotationsInType(assumptions, type).flatMap((of) => of(run))),
];

export function annotationsInType<Note>(notes: WeakMap<AnySchemaType, Note>, type: AnySchemaType): Note[] {
  const own = notes.get(type);
  if (own !== undefined) return [own];
  if (type instanceof MutableNestedArrayType) return annotationsInType(notes, type.row);
  return type instanceof MutableRecordType
    ? type.fields.flatMap(([, field]) => annotationsInType(notes, field))
    : [];
}

/** Begins the line of an assumption, in a report and among the remarks of a model. */
export const ASSUMPTION_PREFIX = "assumed: ";
