/**
 * What operations make of condensed objects, as `condensed.ts` has it, in a small part of the time: equal parts are the same
 * object, so that nothing is compared or written out twice. Objects go in and come out as plain values, equal ones as one.
 */

import { entry } from "../schema/plain/entry.ts";
import type { CacheId } from "./ado-21.ts";
import type { Method } from "./ado-r.ts";
import type { Claim, Condensed } from "./condensed.ts";
import type { Known } from "./known-values.ts";
import { type Loose, ObjectStore } from "./object-store.ts";
import type { Branch, Place, Standing } from "./shared-caches.ts";
import { nextAmong, replaceAt } from "./spots.ts";

/** What an operation comes to, once it is known what the client may still do there. */
export type After = (claim: Claim) => Condensed;

export interface Outcome {
  readonly after: After;
  readonly seen: Method;
}

export interface Won extends Outcome {
  /** Where the client continues; empty for the end of the log. */
  readonly at: CacheId;
  /** How many times that nobody had tried it leaves behind, without an owner. */
  readonly skipped: number;
  /** Who owns the latest time. */
  readonly owner: number;
}

/** Other names for clients. */
export interface Renaming {
  readonly nameOf: (client: number) => number;
  /** Gives the state of an object with the other names in it. */
  readonly restate: (state: Method) => Method;
}

export class SharedObjects {
  readonly #store: ObjectStore;
  /** By request, then by state. */
  #effects = new WeakMap<object, Map<Method, unknown>>();
  /** By renaming: the states that were renamed. */
  #restated = new WeakMap<Renaming["restate"], Map<Known, Known>>();

  constructor(hasOwnersOnly = false) {
    this.#store = new ObjectStore(hasOwnersOnly);
  }

  get hasOwnersOnly(): boolean {
    return this.#store.hasOwnersOnly;
  }

  /** Gives up what was kept only so as not to make it again. */
  forget(): void {
    this.#store.forget();
    this.#restated = new WeakMap();
    this.#effects = new WeakMap();
  }

  /** The value itself, or the one that it is equal to. */
  valueOf(value: Method): Method {
    return this.#store.values.of(value).value;
  }

  /** The object itself, or the one that it is equal to. */
  same(object: Condensed): Condensed {
    return this.#store.of(object).plain;
  }

  /** The object when `client` may still do what `claim` says. */
  condense(object: Condensed, client: number, claim: Claim): Condensed {
    return this.#store.claimed(object, client, claim).plain;
  }

  /**
   * Every way in which a pull succeeds that skips at least `from` of the times that nobody has tried, and less than `to`; what is
   * seen is the state adopted.
   */
  pulls(object: Condensed, client: number, from = 0, to = Infinity): Won[] {
    const before = this.#store.claimed(object, client, "none");
    const { open, owner, left, spots } = before;
    const latest = open + (owner > 0 ? 1 : 0);
    const invoked = before.invoked.filter(([other]) => other !== client);
    const wins: Won[] = [];
    /** The client wins a time, and its next cache is there counted as `own`. */
    const win = (time: number, own: number, skipped: number, change: Partial<Loose>): void => {
      for (const { id, path, time: earlier, state } of spots) {
        if (earlier >= time) continue;
        const root = replaceAt(before.root as Place, path, ({ above, next }) => ({
          above,
          next: [...next, [client, own]],
        }));
        const loose: Loose = { ...before, invoked, ...change, root };
        const after: After = (claim) => this.#store.condense(loose, client, claim).plain;
        wins.push({ after, seen: state.value, at: id, skipped, owner: loose.owner });
      }
    };
    for (let time = 1; time <= open && from === 0; time++) {
      const rank = (other: number): number => (other >= time ? other - 1 : other);
      const isLatest = owner === 0 && time === open;
      win(time, time, 0, { open: open - 1, owner: isLatest ? client : owner, rank });
    }
    for (let skipped = from; skipped < Math.min(left, to); skipped++) {
      const change = { open: open + skipped, owner: client, canPush: false, left: left - skipped - 1 };
      win(latest + skipped + 1, open + skipped, skipped, change);
    }
    return wins;
  }

  /** Every way in which a pull of `client` fails and takes the ownership of the latest time from whoever has it: it spends up to
   *  `most` times. */
  preempted(object: Condensed, client: number, most = object.left): After[] {
    const before = this.#store.of(object);
    return Array.from({ length: Math.min(before.left, most) }, (_, i) => {
      const spent = i + 1;
      const { open, left } = before;
      const loose = { ...before, open: open + spent, left: left - spent, owner: 0, canPush: false };
      return (claim) => this.#store.condense(loose, client, claim).plain;
    });
  }

  /** The state on which the client's next method would run; `undefined` if it cannot invoke. */
  stateForNext(object: Condensed, client: number): Method | undefined {
    return this.#store.of(object).spots.find(({ next }) => nextAmong(next, client))?.state.value;
  }

  /** What a request makes of a state, asked for once: `run` must depend on the two alone. */
  effectOf<E>(request: object, state: Method, run: () => E): E {
    const effects = entry(this.#effects, request, () => new Map<Method, unknown>());
    return entry(effects, state, run) as E;
  }

  /** The client invokes a method with the given effect. */
  invokes(object: Condensed, client: number, state: Method, answer: Method, isCounted: boolean): After {
    const before = this.#store.of(object);
    const { path, next } = before.spots.find((spot) => nextAmong(spot.next, client))!;
    const { values } = this.#store;
    const own = nextAmong(next, client)!;
    const cache: Branch = {
      time: own[1],
      owner: before.owner === client ? client : 0,
      state: values.of(state),
      answer: values.of(answer),
      above: [],
      next: [own],
    };
    const root = replaceAt(before.root as Place, path, (place) => ({
      above: [...place.above, cache],
      next: place.next.filter((one) => one !== own),
    }));
    const loose = { ...before, root, ...(isCounted && { invoked: withOneMore(before.invoked, client) }) };
    return (claim) => this.#store.condense(loose, client, claim).plain;
  }

  /** Every way in which a push succeeds, with the number of methods it commits; what is seen is the last one's answer. */
  pushes(object: Condensed, client: number): (Outcome & { readonly count: number })[] {
    const before = this.#store.of(object);
    const found: (Outcome & { readonly count: number })[] = [];
    const look = ({ above }: Place, count: number): void => {
      for (const cache of above) {
        if (cache.owner === client) {
          // Those that pulled late leave open times behind.
          const open = before.open - cache.time;
          const rank = (time: number): number => Math.max(0, time - cache.time);
          const loose = { ...before, committed: cache.state, root: cache, open, rank };
          const after: After = (claim) => this.#store.condense(loose, client, claim).plain;
          found.push({ after, seen: cache.answer.value, count });
        }
        look(cache, count + 1);
      }
    };
    look(before.root, 1);
    return found;
  }

  /** The object as it is where clients are called by other names. Answers must not name any. */
  renamed(object: Condensed, { nameOf, restate }: Renaming): Condensed {
    const before = this.#store.of(object);
    const { values } = this.#store;
    const rename = (client: number): number => (client > 0 ? nameOf(client) : 0);
    const renameAll = (next: Standing): Standing => next.map(([client, of]) => [rename(client), of] as const);
    const states = entry(this.#restated, restate, () => new Map<Known, Known>());
    const stateOf = (state: Known): Known => entry(states, state, () => values.of(restate(state.value)));
    const place = ({ above, next }: Place): Place => ({
      above: above.map((cache) => ({
        ...cache,
        ...place(cache),
        owner: rename(cache.owner),
        state: stateOf(cache.state),
      })),
      next: renameAll(next),
    });
    const loose = {
      ...before,
      committed: stateOf(before.committed),
      owner: rename(before.owner),
      root: place(before.root),
      invokers: before.invokers.map(rename).sort((a, b) => a - b),
      invoked: renameAll(before.invoked).toSorted(([a], [b]) => a - b),
    };
    return this.#store.condense(loose, 0, "push").plain;
  }
}

/** The counts with one method more of `client`. */
function withOneMore(invoked: Condensed["invoked"], client: number): Condensed["invoked"] {
  const count = nextAmong(invoked, client)?.[1] ?? 0;
  const others = invoked.filter(([other]) => other !== client);
  return [...others, [client, count + 1] as const].sort(([a], [b]) => a - b);
}
