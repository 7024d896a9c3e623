/** Picks the error to report of those that a JSON Schema validator has found. */

import type { ErrorObject } from "ajv/dist/2020.js";

/**
 * For a value that fits none of several alternatives, Ajv lists an error of each, and then one of `anyOf`. The telling one is
 * that of the alternative which the value is meant to be. If it has the type of none, a title of `anyOf` says it best.
 */
export function mostRelevantSchemaError(errors: readonly ErrorObject[]): ErrorObject {
  const unions = errors.filter(({ keyword }) => keyword === "anyOf").map(({ instancePath }) => instancePath);
  const isOtherAlternative = ({ keyword, instancePath }: ErrorObject): boolean =>
    ["type", "const"].includes(keyword) && unions.includes(instancePath);
  const first = errors.find((error) => !isOtherAlternative(error))!;
  if (first.keyword !== "anyOf" || first.parentSchema?.title !== undefined) return first;
  return errors.find(({ instancePath }) => instancePath === first.instancePath)!;
}
