/**
 * Finds out which calls the violation of a program needs, by leaving out steps of its trail. A program's actions are the same in every
 * procedure, so `omission.ts` would let the calls of an old bug take the place of those of a new one. Here the steps that remain keep
 * their order, their clients, their procedures and their methods. Only their arguments and answers may change, and a call that is
 * pending at the end may go on: a needless call may have committed its method.
 */

import { getOrCreate } from "../../base/get-or-create.ts";
import type { StepRole } from "../../modelling/model/step-role.ts";
import type { Interruptible } from "../../search/explore/paths/interruptible.ts";
import type { ActionOmissionAttempt } from "./omission.ts";
import type { ViolationSignature } from "./signature.ts";
import type { TrailSuccessors } from "./successors.ts";
import { type Trail, trailPrefixesOf } from "./trail.ts";

/** How many trails are followed side by side. */
const WIDTH = 200;

/** A trail that follows the original. */
interface Follower {
  readonly trail: Trail;
  /** Its last state, as a text. */
  readonly key: string;
  readonly steps: number;
  readonly faults: number;
  /** How many steps of the original it has left out although it could have taken them. */
  readonly skipped: number;
}

type Size = Pick<Follower, "steps" | "faults">;

const compareSizes = (a: Size, b: Size): number => a.faults - b.faults || a.steps - b.steps;

const sizeOf = (roles: readonly StepRole[]): Size => ({
  steps: roles.length,
  faults: roles.filter(({ fault }) => fault !== undefined).length,
});

/** Whether a step may stand for one of the original. It may do without that one's fault. */
const standsFor = (step: StepRole, original: StepRole): boolean =>
  step.client === original.client &&
  step.procedure === original.procedure &&
  step.method === original.method &&
  (step.action === original.action || (step.procedure !== undefined && step.fault === undefined));

/** Returns a test of whether a step may follow the last of these: one of a pending call, or of a protocol. */
function continuationOf(roles: readonly StepRole[]): (step: StepRole) => boolean {
  const pending = new Map<number | undefined, string>();
  for (const { client, procedure, endsCall } of roles)
    if (endsCall) pending.delete(client);
    else if (procedure !== undefined) pending.set(client, procedure);
  return ({ client, procedure, beginsCall, fault }) =>
    fault === undefined && !beginsCall && procedure === pending.get(client);
}

export class ViolationCallMinimizer {
  readonly #successors: TrailSuccessors;
  /** For each symptom, the steps of the trails that could not be made smaller. */
  readonly #least = new Map<string, (readonly StepRole[])[]>();

  constructor(successors: TrailSuccessors) {
    this.#successors = successors;
  }

  /** What a signature says about the steps of a trail. */
  partsOf(trail: Trail): Omit<ViolationSignature, "property"> {
    const roles = this.#rolesOf(trail);
    if (roles.length === 0) return { needs: [] };
    const named = (part: "procedure" | "method" | "late" | "fault"): string[] =>
      [...new Set(roles.flatMap((role) => role[part] ?? []))].sort();
    const at = endOf(roles);
    const late = named("late");
    const cost = sizeOf(roles).faults + roles.filter(({ beginsCall }) => beginsCall).length;
    return {
      ...(at !== undefined && { at }),
      procedures: named("procedure"),
      methods: named("method"),
      ...(late.length > 0 && { late }),
      needs: named("fault"),
      ...(cost > 0 && { cost }),
    };
  }

  /**
   * The smallest trail to the same violation that is left of this one. It has the fewest faults, and then the fewest steps.
   * @param symptom names what `judge` takes for the same violation
   * @returns `undefined` if that is a trail which an earlier call has returned
   */
  *reduce(
    trail: Trail,
    symptom: string,
    judge: ActionOmissionAttempt["judge"],
  ): Interruptible<Trail | undefined> {
    const earlier = getOrCreate(this.#least, symptom, () => []);
    for (let least = trail; ;) {
      const roles = this.#rolesOf(least);
      if (earlier.some(isLeftOf(roles))) return undefined;
      const smaller = yield* this.#follow(least, roles, judge);
      if (smaller === undefined) {
        earlier.push(roles);
        return least;
      }
      least = smaller;
    }
  }

  /** A beam search for a smaller trail. The followers that have left out the fewest steps go on. */
  *#follow(
    original: Trail,
    roles: readonly StepRole[],
    judge: ActionOmissionAttempt["judge"],
  ): Interruptible<Trail | undefined> {
    const enabled = new Map<string, readonly Trail[]>();
    const outcomes = new Map<string, ReturnType<typeof judge>>();
    let bound = sizeOf(roles);
    let smallest: Trail | undefined;

    /** Adds to `next` where each allowed step leads, unless that is a violation.  @returns whether there is such a step */
    const advance = (from: Follower, isAllowed: (step: StepRole) => boolean, next: Follower[]): boolean => {
      const steps = getOrCreate(enabled, from.key, () => this.#successors(from.trail));
      const allowed = steps.filter(({ role }) => isAllowed(role!));
      for (const step of allowed) {
        const size = { steps: from.steps + 1, faults: from.faults + Number(step.role!.fault !== undefined) };
        if (compareSizes(size, bound) >= 0) continue;
        const trail = { ...step, before: from.trail };
        const key = trail.state.join();
        const outcome = getOrCreate(outcomes, key, () => judge(trail));
        if (outcome === "same") {
          smallest = trail;
          bound = size;
        }
        if (outcome === "none") next.push({ ...size, trail, key, skipped: from.skipped });
      }
      return allowed.length > 0;
    };

    const first = trailPrefixesOf(original)[0]!;
    let beam: Follower[] = [{ trail: first, key: first.state.join(), steps: 0, faults: 0, skipped: 0 }];
    for (const role of roles) {
      yield;
      const next: Follower[] = [];
      for (const follower of beam) {
        const couldFollow = advance(follower, (step) => standsFor(step, role), next);
        next.push(couldFollow ? { ...follower, skipped: follower.skipped + 1 } : follower);
      }
      beam = closest(next);
    }
    const mayFollow = continuationOf(roles);
    for (let steps = 0; steps < roles.length && beam.length > 0; steps++) {
      yield;
      const next: Follower[] = [];
      for (const follower of beam) advance(follower, mayFollow, next);
      beam = closest(next);
    }
    return smallest;
  }

  /** The trail of a random run has no roles yet. */
  #rolesOf(trail: Trail): StepRole[] {
    const steps = trailPrefixesOf(trail).slice(1);
    for (const step of steps)
      step.role ??= this.#successors(step.before!).find(
        ({ action, state }) => action === step.action && state.every((word, i) => word === step.state[i]),
      )!.role!;
    return steps.map(({ role }) => role!);
  }
}

/** The procedure or else the fault of the last step. A late request counts for the procedure that has sent the latest one. */
function endOf(roles: readonly StepRole[]): string | undefined {
  const last = roles.at(-1)!;
  if (last.late === undefined) return last.title ?? last.procedure ?? last.fault;
  return roles.findLast(({ fault }) => fault === "late")?.procedure;
}

/** Returns a test of whether the steps of another run are smaller than these, and are left of them when some are left out. */
function isLeftOf(roles: readonly StepRole[]): (other: readonly StepRole[]) => boolean {
  const size = sizeOf(roles);
  const mayFollow = continuationOf(roles);
  return (other) => {
    let matched = 0;
    for (const role of roles) if (matched < other.length && standsFor(other[matched]!, role)) matched++;
    return other.slice(matched).every(mayFollow) && compareSizes(sizeOf(other), size) < 0;
  };
}

/** The followers that have left out the fewest steps. Of those in one state, the smallest stands for all. */
function closest(followers: Follower[]): Follower[] {
  const byState = new Map<string, Follower>();
  for (const follower of followers.sort((a, b) => a.skipped - b.skipped)) {
    const other = byState.get(follower.key);
    if (other === undefined ? byState.size < WIDTH : compareSizes(follower, other) < 0)
      byState.set(follower.key, { ...follower, skipped: (other ?? follower).skipped });
  }
  return [...byState.values()];
}
