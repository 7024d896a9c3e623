/**
 * Recognizes the digests of earlier versions. Those of compiled code come from its host. Version 0.1.0 also hashed the bundler's
 * output, and its digests of built-in models are frozen in `old-digests.json`, which never changes:
 *
 * - `released` has them by `name@revision`, and `firstRelease` has those that were different at b0b7cbb;
 * - `firstTheorems` maps the digests of bundled theorems to those of b0b7cbb, whose programs had fewer declarations;
 * - `restatedTheorems` does the same for theorems that have gained a budget of faults since.
 */

import { foreignCodeDigestsIn, legacyDigestsOf } from "../../../modelling/model/foreign-code.ts";
import type { ModelReference } from "../../../modelling/model/load.ts";
import type { PlannedRun } from "../plan/plan.ts";
import {
  canonicalDigestScheme,
  type DigestScheme,
  joinDigests,
  moduleDigest,
} from "../targets/model-digest.ts";
import { readModuleCode } from "../targets/module-code.ts";
import frozen from "./old-digests.json" with { type: "json" };

/** The version that b0b7cbb, 25724b7 and a9bfe7f all wrote into their files. */
export const LEGACY_TOOL_VERSION = "0.1.0";
/** The bundler of those releases. */
const OLD_ESBUILD = "0.28.2";

const tables: { readonly [table in keyof typeof frozen]: { readonly [key: string]: string } } = frozen;

/** The scheme of 25724b7 and a9bfe7f. */
export const RELEASED_DIGEST_SCHEME: DigestScheme = {
  textOf: async (module) => (await readModuleCode(module)).text,
  ofBuiltIn: (identity) => tables.released[identity] ?? "",
  coversRules: true,
};

const FIRST_RELEASE: DigestScheme = {
  textOf: async (module) => (await readModuleCode(module, false)).text,
  ofBuiltIn: (identity) => tables.firstRelease[identity] ?? RELEASED_DIGEST_SCHEME.ofBuiltIn(identity),
  coversRules: false,
};

/** The digests that 25724b7 and a9bfe7f may have given to the model of a run. */
export const releasedModelDigests = (plan: PlannedRun): Promise<string[]> =>
  formerModelDigests(plan, RELEASED_DIGEST_SCHEME);

/** The digests of a run's model, with each digest that its compiled code has or has had. The default scheme is that of 0.2.0. */
export async function formerModelDigests(
  { origin, instance }: PlannedRun,
  scheme = canonicalDigestScheme({ isPortable: false }),
  formerOf = legacyDigestsOf,
): Promise<string[]> {
  const own = await moduleDigest(origin, scheme);
  let choices: string[][] = [[]];
  for (const code of foreignCodeDigestsIn(instance.root)) {
    const digests = [...new Set([code, ...formerOf(code)])];
    choices = choices.flatMap((chosen) => digests.map((digest) => [...chosen, digest]));
  }
  return choices.map((foreign) => joinDigests(own, foreign));
}

/** Whether b0b7cbb gave `digest` to this model. */
export async function isFirstReleaseDigest(origin: ModelReference, digest: string): Promise<boolean> {
  const own = await moduleDigest(origin, FIRST_RELEASE);
  return digest === own || digest === tables.firstTheorems[own];
}

/** Whether b0b7cbb gave `digest` to this bundled theorem, and stated the theorem differently. */
export async function isRestatedTheoremDigest(origin: ModelReference, digest: string): Promise<boolean> {
  return digest === tables.restatedTheorems[await moduleDigest(origin, FIRST_RELEASE)];
}

/** Whether an old digest of this model may be one that cannot be computed here, since the bundler has been replaced. */
export async function hasBundlerChanged({ identity, module }: ModelReference): Promise<boolean> {
  if (identity !== undefined || (await readModuleCode(module)).files.size === 0) return false;
  return (await import("esbuild")).version !== OLD_ESBUILD;
}

/** The files of a model that the digest of b0b7cbb left out. */
export async function filesOmittedByLegacyDigest({ identity, module }: ModelReference): Promise<string[]> {
  if (identity !== undefined) return [];
  const all = await readModuleCode(module);
  const covered = await readModuleCode(module, false);
  return [...all.files.keys()].filter((file) => !covered.files.has(file));
}
