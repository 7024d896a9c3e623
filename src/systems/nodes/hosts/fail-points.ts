/** The points of the fault `fail` within one input, for the hosts that run a node in JavaScript. */

import type { Input, Points } from "./host.ts";

export class FailPoints {
  readonly #failing: string | undefined;
  readonly #passed = new Set<string>();

  constructor(input?: Input) {
    const fault = input?.kind === "start" ? undefined : input?.fault;
    this.#failing = fault?.kind === "fail" ? fault.point : undefined;
  }

  /** Passes a point, and tells whether the write there must fail. A name that comes again gets a number, as in `log #2`. */
  fails(name: string): boolean {
    let point = name;
    for (let visit = 2; this.#passed.has(point); visit++) point = `${name} #${visit}`;
    this.#passed.add(point);
    return point === this.#failing;
  }

  /** The part of an outcome that lists them. */
  get listed(): { readonly points?: Points } {
    return this.#passed.size === 0 ? {} : { points: { fail: [...this.#passed] } };
  }
}
