/** What comes of a whole run of a model, in a line. */

import { explore } from "../../explore/explore.ts";
import { type Instance, instantiate } from "../../model/instance.ts";
import type { Model } from "../../model/model.ts";
import { judge } from "../../verdict/judge.ts";

/** Why the model is refused or violated; or "holds". */
export function outcomeOf(checked: Model): string {
  let instance: Instance;
  try {
    instance = instantiate(checked);
  } catch (error) {
    return (error as Error).message;
  }
  const told = { target: "case", workers: 1, seconds: 0, repeat: "", properties: instance.defaultProperties };
  const { failure, properties } = judge(instance, explore(instance), told);
  return failure?.message ?? properties.find(({ verdict }) => verdict === "violated")?.why ?? "holds";
}
