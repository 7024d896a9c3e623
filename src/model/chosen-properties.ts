/** Which properties of a model a run checks: those that are asked for by name, or else those that the model has by default. */

import { didYouMean } from "../schema/plain/suggestion.ts";
import { type Instance, propertiesNamed } from "./instance.ts";

/** Their names, in the order in which the model has them. */
export function chosenProperties(instance: Instance, asked: readonly string[]): readonly string[] {
  return asked.length === 0
    ? instance.defaultProperties
    : propertiesNamed(instance, asked).map(([name]) => name);
}

/** What is wrong with the names, as a sentence that lacks its subject, the model; nothing if it has all of them. */
export function strayProperty({ properties }: Instance, asked: readonly string[]): string | undefined {
  const known = properties.map(([name]) => name);
  const stray = asked.find((name) => !known.includes(name));
  if (stray === undefined) return undefined;
  const suggestion = didYouMean(stray, known) ?? `its properties: ${known.join(", ") || "none"}`;
  return `has no property ${JSON.stringify(stray)}; ${suggestion}`;
}
