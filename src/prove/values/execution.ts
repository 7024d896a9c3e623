/**
 * The context of a symbolic execution. It follows all branches of the code at once and merges their values. The *path* says
 * in which states the current line runs, and a value need only be right where the path holds.
 */

import { and, given } from "../logic/formulas.ts";
import { FALSE, type Term, TRUE } from "../logic/term.ts";

/** Finds `file:line:column` of some code. That is slow, so it waits until a message needs it. */
export type Place = () => string | undefined;

/** Code outside the subset that can be proved. The message begins with its place. */
export class Unprovable extends Error {
  override readonly name = "Unprovable";
  /** Code of the engine has no place. */
  readonly hasPlace: boolean;

  constructor(place: Place, message: string) {
    const where = place();
    super(where === undefined ? message : `${where}: ${message}`);
    this.hasPlace = where !== undefined;
  }
}

/**
 * Something that must never happen: the code `throws`, a list has no `room`, or the code passes a `limit` of this translation.
 * Values mean nothing after a hazard, so a proof must exclude each of them.
 */
export interface Hazard {
  readonly kind: "throws" | "room" | "limit";
  readonly when: Term;
  readonly message: string;
  readonly place: Place;
}

let clock = 0;

/** When and where something mutable was made. */
export interface Birth {
  readonly time: number;
  readonly path: Term;
}

export const execution = {
  path: TRUE,
  place: (() => undefined) as Place,
  hazards: [] as Hazard[],
  /** What was made before this time lies outside the state, and cannot change. */
  start: 0,
  /** Whether all bounds are fixed and small, so that formulas need no quantifiers. */
  isFinite: false,
};

export const birth = (): Birth => ({ time: ++clock, path: execution.path });

/** Runs a body, a property or another entry into the code of a model. */
export function execute<T>(
  isSmall: boolean,
  code: () => T,
): { readonly result: T; readonly hazards: readonly Hazard[] } {
  const before = { ...execution };
  Object.assign(execution, { path: TRUE, hazards: [], start: ++clock, isFinite: isSmall });
  try {
    return { result: code(), hazards: execution.hazards };
  } finally {
    Object.assign(execution, before);
  }
}

export function refuse(message: string): never {
  throw new Unprovable(execution.place, message);
}

export function hazard(kind: Hazard["kind"], condition: Term, message: string): void {
  const when = and(execution.path, condition);
  if (when !== FALSE) execution.hazards.push({ kind, when, message, place: execution.place });
}

/** Runs `code` where `condition` holds too.  @returns `otherwise` if that is nowhere */
export function where<T>(condition: Term, code: () => T, otherwise: T): T {
  const { path } = execution;
  execution.path = and(path, condition);
  try {
    return execution.path === FALSE ? otherwise : code();
  } finally {
    execution.path = path;
  }
}

/** The condition under which the current line runs, given that something was made.  @throws Unprovable if that cannot change */
export function pathSince({ time, path }: Birth): Term {
  if (time < execution.start)
    refuse("this changes a variable or an object outside the state: keep what changes in the state");
  return given(execution.path, path);
}
