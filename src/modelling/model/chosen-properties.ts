/** Selects the properties that a run checks: the requested ones, or the model's defaults. */

import { didYouMean } from "../../base/suggestion.ts";
import { type Instance, propertiesNamed } from "./instance.ts";

/** The names of the selected properties, in declaration order. */
export function chosenProperties(instance: Instance, asked: readonly string[]): readonly string[] {
  return asked.length === 0
    ? instance.defaultProperties
    : propertiesNamed(instance, asked).map(([name]) => name);
}

/** An error about an unknown property, worded to follow the model's name; `undefined` if all names exist. */
export function unknownPropertyError({ properties }: Instance, asked: readonly string[]): string | undefined {
  const known = properties.map(([name]) => name);
  const stray = asked.find((name) => !known.includes(name));
  if (stray === undefined) return undefined;
  const suggestion = didYouMean(stray, known) ?? `its properties: ${known.join(", ") || "none"}`;
  return `has no property ${JSON.stringify(stray)}; ${suggestion}`;
}

/** For `explore` and `simulate`, whose callers may use one list of names for several models. */
export function warnOfUnknownProperties(instance: Instance, asked: readonly string[]): void {
  for (const name of asked) {
    const error = unknownPropertyError(instance, [name]);
    if (error !== undefined)
      process.emitWarning(`a property is not checked: ${instance.model.name} ${error}`);
  }
}
