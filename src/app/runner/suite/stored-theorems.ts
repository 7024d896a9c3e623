/** Fits a suite to the certificates and parts of a release, whose bundled theorems had a bound on their times, and whose libraries had fewer properties. */

import { legacyFormatAdapterOf } from "../old-formats/old-formats.ts";
import { printRemark } from "../process/notices.ts";
import { UsageError } from "../process/usage-error.ts";
import { modelDigest } from "../targets/model-digest.ts";
import { certificateLookupKey } from "./certified-runs.ts";
import type { Suite, SuiteRun } from "./plan-suite.ts";
import { readSuiteShardResults } from "./run-part.ts";
import type { SuiteSettings } from "./suite-settings.ts";

/** The suite with each theorem as it was stated when its certificate or the parts were written. `--certify` takes today's. */
export async function suiteWithStoredTheorems(suite: Suite, settings: SuiteSettings): Promise<Suite> {
  const released = suite.runs.map((run) => {
    const old = legacyFormatAdapterOf(run.plan);
    return { ...run, plan: old.asReleased() ?? old.withReleasedProperties() ?? run.plan };
  });
  if (released.every(({ plan }, i) => plan === suite.runs[i]!.plan)) return suite;
  if (settings.isMerging && (await hasParts({ ...suite, runs: released }, settings.parts)))
    return { ...suite, runs: released };
  if (settings.isCertifying) return suite;
  const runs: SuiteRun[] = [];
  for (const [i, run] of suite.runs.entries())
    runs.push((await isCertifiedAs(released[i]!, run, settings)) ? released[i]! : run);
  const names = runs.flatMap((run, i) => (run === suite.runs[i] ? [] : run.plan.target));
  if (names.length > 0)
    printRemark(
      `${names.join(", ")}: checked as an earlier version stated and certified them; --certify takes today's theorems and properties`,
    );
  return { ...suite, runs };
}

async function isCertifiedAs(
  released: SuiteRun,
  run: SuiteRun,
  { certificates }: SuiteSettings,
): Promise<boolean> {
  if (released.plan === run.plan || certificates === undefined) return false;
  const [old, own] = [released, run].map(({ plan, certifiedAs }) =>
    certificates.of(certificateLookupKey(plan, certifiedAs)),
  );
  return (
    old !== undefined && own?.digest !== `sha256:${await modelDigest(run.plan.origin, run.plan.instance)}`
  );
}

async function hasParts(suite: Suite, folder: string): Promise<boolean> {
  try {
    await readSuiteShardResults(suite, folder);
    return true;
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
}
