/**
 * *Probes* are searches at budgets above the usual ones, which need not end: a search by levels meets a violation long before it
 * has seen all states. Each probe gets a little time, and twice as much whenever its turn comes again.
 */

import { type Axis, type Choice, isFeature } from "./axes.ts";
import { MIN_SHARE_SECONDS, type Report, type Turn } from "./turn.ts";

interface Probe {
  readonly choice: Choice;
  /** It gets this many times less time than the likeliest probe. */
  readonly oddness: number;
  seconds: number;
}

/** How much odder a probe is than the one that it adds to, if that has ended and if it was cut. */
const [STEP_AFTER_END, STEP_AFTER_CUT] = [1.5, 3];

export class Probes {
  readonly #axes: readonly Axis[];
  readonly #known = new Map<string, Probe>();
  readonly #waiting = new Set<Probe>();

  /** @param usual the choice of a check with no bound given */
  constructor(axes: readonly Axis[], usual: Choice) {
    this.#axes = axes;
    let roots = [{ choice: this.#moreGenerous(usual), oddness: 1 }];
    for (const [i, axis] of axes.entries()) {
      if (axis.kind !== "restriction" || axis.min > 0 || axis.max === 0) continue;
      // A restriction that is merely on or off loses few defects. One with degrees loses more.
      const [off, on] = axis.max === 1 ? [4, 1] : [1, 2];
      roots = roots.flatMap(({ choice, oddness }) => [
        { choice, oddness: off * oddness },
        { choice: choice.with(i, 1), oddness: on * oddness },
      ]);
    }
    for (const { choice, oddness } of roots) this.#offer(choice, oddness);
  }

  next(): Turn | undefined {
    let best: Probe | undefined;
    for (const probe of this.#waiting)
      if (!best || probe.seconds * probe.oddness < best.seconds * best.oddness) best = probe;
    if (best === undefined) return undefined;
    this.#waiting.delete(best);
    return { choice: best.choice, seconds: best.seconds, isProbe: true };
  }

  settle({ choice }: Turn, ending: Report["ending"]): void {
    if (ending === "refused" || ending === "failed") return;
    const probe = this.#known.get(choice.join())!;
    const oddness = probe.oddness * (ending === "cut" ? STEP_AFTER_CUT : STEP_AFTER_END);
    for (const [i, axis] of this.#axes.entries())
      if (choice[i] === axis.usual && axis.usual < axis.max && isFeature(axis, axis.usual + 1))
        this.#offer(choice.with(i, axis.usual + 1), oddness);
    this.#offer(this.#moreGenerous(choice), oddness);
    if (ending !== "cut") return;
    probe.seconds *= 2;
    this.#waiting.add(probe);
  }

  /** With one more of each budget that is usually in use. */
  #moreGenerous(choice: Choice): Choice {
    return this.#axes.map(({ kind, min, max, usual }, i) =>
      kind === "budget" && usual > min ? Math.min(max, choice[i]! + 1) : choice[i]!,
    );
  }

  #offer(choice: Choice, oddness: number): void {
    if (this.#known.has(choice.join())) return;
    const probe = { choice, oddness, seconds: MIN_SHARE_SECONDS };
    this.#known.set(choice.join(), probe);
    this.#waiting.add(probe);
  }
}
