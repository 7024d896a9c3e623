/** What each claim rests on, as `restsOn` declares it. That only orders obligations and hides hypotheses, so it cannot make a proof wrong. */

import { NO_CODE_LOCATION, Unprovable } from "../values/execution.ts";
import type { ProofClaim, StateClaim } from "./claims.ts";

/** The name of a claim about the state after a step. */
export const primedClaimName = (name: string): string => `${name}'`;

/** The name of an obligation. */
export const obligationName = (action: string, claim: string): string => `${action} keeps ${claim}`;

export class ClaimDependencies {
  readonly #restsOn: ReadonlyMap<string, readonly string[]>;

  /** @param claims all that the proof has.  @throws Unprovable for a part of a property that does not exist */
  constructor(restsOn: ReadonlyMap<string, readonly string[]>, claims: readonly ProofClaim[]) {
    this.#restsOn = restsOn;
    for (const name of [...restsOn].flat(2).map((one) => one.replace(/^.* keeps /, ""))) {
      const parts = claims.filter(({ owner }) => name.startsWith(`${owner}/`)).map((one) => one.name);
      if (parts.length > 0 && !claims.some((one) => [one.name, primedClaimName(one.name)].includes(name)))
        throw new Unprovable(
          NO_CODE_LOCATION,
          `restsOn names ${name}, but there are only ${parts.join(", ")}`,
        );
    }
  }

  /** In any step, or in one of `action`. `undefined` if it may rest on anything. */
  of({ name, owner }: ProofClaim, action?: string): readonly string[] | undefined {
    const ofAction = action === undefined ? undefined : this.#restsOn.get(obligationName(action, name));
    return ofAction ?? this.#restsOn.get(name) ?? this.#restsOn.get(owner);
  }

  /** The conjuncts and theorems from which a claim may follow in any one state, if it names nothing of the state before a step. */
  premisesOf(claim: StateClaim, claims: readonly StateClaim[]): StateClaim[] | undefined {
    const named = this.of(claim) ?? [];
    const premises = claims.filter(({ name, kind }) =>
      kind === "theorem"
        ? named.includes(name)
        : kind === "conjunct" && named.includes(primedClaimName(name)),
    );
    return named.length > 0 && premises.length === named.length ? premises : undefined;
  }

  /**
   * The conjuncts that some claims assume after a step, and those among the claims, each after all that it assumes there.
   * @throws Unprovable if they assume each other
   */
  inOrder(
    claims: readonly ProofClaim[],
    conjuncts: readonly StateClaim[],
    action: string | undefined,
  ): StateClaim[] {
    const done = new Set<ProofClaim>();
    const visit = (claim: ProofClaim, way: readonly string[]): void => {
      if (done.has(claim)) return;
      if (way.includes(claim.name)) {
        const circle = way.slice(way.indexOf(claim.name)).map(primedClaimName).join(", ");
        throw new Unprovable(
          NO_CODE_LOCATION,
          `restsOn goes in a circle through ${circle}: drop one of the primes`,
        );
      }
      for (const other of conjuncts)
        if (this.of(claim, action)?.includes(primedClaimName(other.name))) visit(other, [...way, claim.name]);
      done.add(claim);
    };
    for (const claim of claims) visit(claim, []);
    return [...done].flatMap((claim) => conjuncts.filter((one) => one === claim));
  }
}
