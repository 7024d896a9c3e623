/** Finds out whether a violation needs some actions, by following its trail without them. */

import type { Instance } from "../../modelling/model/instance.ts";
import type { ActionWithChoice } from "../../modelling/model/plain.ts";
import { EnabledStepEnumerator } from "../../search/explore/steps/enabled-steps.ts";
import { type Trail, trailPrefixesOf } from "./trail.ts";

export interface ActionOmissionAttempt {
  isAllowed(action: number): boolean;
  /** Whether the last step of a trail shows the violation that is sought, another one, or none. */
  judge(trail: Trail): "same" | "other" | "none";
  /** How many trails are followed side by side. With 1, no step takes the place of another. */
  readonly width: number;
}

/** A trail that follows the original, and how many steps of that it has missed. */
interface Follower {
  readonly trail: Trail;
  readonly missed: number;
}

export class TrailActionOmitter {
  readonly #steps: EnabledStepEnumerator;

  constructor(instance: Instance) {
    this.#steps = new EnabledStepEnumerator(instance);
  }

  /** The last step of a trail, with its choice. */
  nameOf(trail: Trail): ActionWithChoice {
    if (trail.name === undefined) {
      this.#steps.before.set(trail.before!.state);
      trail.name = this.#steps.nameOf(trail.action, trail.state);
    }
    return trail.name;
  }

  /**
   * A trail of allowed actions to the same violation, if one keeps close to the original. It is a beam search: a step that is not
   * allowed or no longer enabled is skipped or replaced, and the trails that have missed the fewest steps go on.
   */
  follow(original: Trail, attempt: ActionOmissionAttempt): Trail | undefined {
    const prefixes = trailPrefixesOf(original);
    const start = prefixes.findIndex(({ action }, i) => i > 0 && !attempt.isAllowed(action));
    let beam: Follower[] = [{ trail: prefixes[start - 1]!, missed: 0 }];
    for (const step of prefixes.slice(start)) {
      const next: Follower[] = [];
      for (const follower of beam)
        for (const option of this.#optionsOf(follower, step, attempt)) {
          const outcome = option.trail === follower.trail ? "none" : attempt.judge(option.trail);
          if (outcome === "same") return option.trail;
          if (outcome === "none") next.push(option);
        }
      beam = closest(next, attempt.width);
    }
    return undefined;
  }

  #optionsOf(
    { trail, missed }: Follower,
    step: Trail,
    { isAllowed, width }: ActionOmissionAttempt,
  ): Follower[] {
    const steps = this.#steps;
    const skipped = { trail, missed: missed + 1 };
    const isKept = isAllowed(step.action);
    if (!isKept && width === 1) return [skipped];
    const name = isKept ? this.nameOf(step) : undefined;
    steps.before.set(trail.state);
    steps.list(name?.action);
    const { found } = steps;
    const same = name && found[steps.find(name)];
    if (same) return [{ trail: { state: same.after, before: trail, action: same.action, name }, missed }];
    const others = width === 1 ? [] : found.filter(({ action }) => isAllowed(action));
    return [
      skipped,
      ...others.map(({ action, after }) => ({ ...skipped, trail: { state: after, before: trail, action } })),
    ];
  }
}

/** The followers that have missed the fewest steps, each in another state. */
function closest(followers: Follower[], width: number): Follower[] {
  if (followers.length <= 1) return followers;
  const byState = new Map<string, Follower>();
  for (const follower of followers.sort((a, b) => a.missed - b.missed)) {
    const key = follower.trail.state.join();
    if (byState.size < width && !byState.has(key)) byState.set(key, follower);
  }
  return [...byState.values()];
}
