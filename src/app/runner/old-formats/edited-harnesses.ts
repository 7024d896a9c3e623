/**
 * Recognizes certificates of bundled harnesses that have been edited since a release, and have kept their revisions.
 * `edited-harnesses.json` has the digest of each, and those that it had in the releases.
 *
 * Such a certificate passes only if a new search has its figures. A checkpoint holds the calls of the old code, so it is refused.
 */

import { legacyDigestsOf } from "../../../modelling/model/foreign-code.ts";
import edited from "./edited-harnesses.json" with { type: "json" };

/** The other digests that a certificate may have for the code that now has `digest`. */
export const alternativeCertifiedDigests = (digest: string): readonly string[] => [
  ...legacyDigestsOf(digest),
  ...Object.values(edited).flatMap(({ today, released }) => (today === digest ? released : [])),
];
