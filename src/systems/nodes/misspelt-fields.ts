/** Finds the names in a model's own properties that look like misspelt fields. They read as `undefined`, so such a property may hold in vain. */

import { destructuredNamesIn, originalFunctionText } from "../../base/javascript/function-source.ts";
import { didYouMean } from "../../base/suggestion.ts";
import type { LocalState } from "./calls/values.ts";
import { propertyFunctionsOf } from "./fields-read.ts";
import type { ClusterProperties } from "./verify/own-properties.ts";

/** A name behind a dot that is not called. */
const FIELD = /(?<!\.)\.([A-Za-z_$][\w$]*)(?![\w$(])/g;

/** Those of the state, its requests and its arrays. */
const OTHER_FIELDS = "nodes network used spent requests request after results length size".split(" ");

/** The fields of a report of Paxos that properties see under other names. */
const DERIVED = new Map([
  ["promise", "term"],
  ["accepted", "acceptedIn"],
  ["slots", "log"],
  ["proposer", "proposedLog"],
  ["decided", "committed"],
]);

/** A remark for each that no observation has, if one has a similar field. It does not look into the helpers that a property calls. */
export function misspeltFieldWarnings(
  properties: ClusterProperties,
  reached: readonly LocalState[],
): string[] {
  const named = new Set(
    Object.values(properties)
      .flatMap(propertyFunctionsOf)
      .flatMap((code) => [
        ...Array.from(originalFunctionText(code).matchAll(FIELD), ([, name]) => name!),
        ...destructuredNamesIn(code),
      ]),
  );
  const observed = named.size === 0 ? new Set<string>() : keysIn(reached);
  return [...named].flatMap((name) => {
    if (observed.has(name) || OTHER_FIELDS.includes(name)) return [];
    const derived = observed.has("acceptedIn") && DERIVED.get(name);
    const advice = derived ? `\`paxos.${name}\` becomes \`${derived}\`` : didYouMean(name, observed);
    return advice ? `the model's own properties read \`${name}\`, which no observation has: ${advice}` : [];
  });
}

function keysIn(reached: readonly LocalState[]): Set<string> {
  const keys = new Set<string>();
  const objects = new Set<object>(reached);
  for (const object of objects)
    for (const [key, value] of Object.entries(object)) {
      if (key === "_host") continue;
      if (!Array.isArray(object)) keys.add(key);
      if (Object(value) === value) objects.add(value);
    }
  return keys;
}
