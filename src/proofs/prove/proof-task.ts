/** What the prover is asked to do. */

import { createHash } from "node:crypto";
import type { Instance } from "../../modelling/model/instance.ts";
import type { ProofContext } from "./stages/all-sizes.ts";

export interface ProofTask extends ProofContext {
  /** The model at the bounds of the search. */
  readonly instance: Instance;
  /** The actions and faults that the search has seen. Its states satisfy the hypotheses. */
  readonly seen: readonly string[];
  /** The digest of the formulas for a copy of the model that has never run, if there is such a copy. */
  readonly pristineDigest: string | undefined;
  /** Aborted by a limit or an interrupt. */
  readonly signal: AbortSignal;
  /** Set for inferred conjuncts, which were tested at small sizes: if the quick strategies leave an obligation open, no others follow. */
  readonly isHasty?: boolean;
  /** Hears at once of each corollary that does not follow, and each obligation that the quick strategies leave open. */
  readonly tell?: (text: string) => void;
}

/** The key under which the cache of answers notes that these formulas were proved. */
export const proofCacheKey = ({ pristineDigest, scope }: ProofTask): string | undefined =>
  pristineDigest &&
  createHash("sha256").update(pristineDigest).update(JSON.stringify(scope)).digest("base64url");
