/** Describes a model instance so that another thread can build it again. */

import { patchBuiltInsForLibraries } from "../../../modelling/model/audit/audit.ts";
import { type Instance, instantiate, internedTypes } from "../../../modelling/model/instance.ts";
import { loadModel, type ModelReference } from "../../../modelling/model/load.ts";

/** How a worker builds the model again. */
export interface ModelRebuildRecipe {
  readonly reference: ModelReference;
  readonly bounds: Instance["bounds"];
  readonly budgets: Instance["budgets"];
  /** The shared dictionaries of the interned types. */
  readonly dictionaries: readonly SharedArrayBuffer[];
  readonly accessPatterns: Instance["accessPatterns"];
}

/** What a thread needs to build `instance` again. */
export function modelRebuildRecipeOf(instance: Instance, reference: ModelReference): ModelRebuildRecipe {
  const { bounds, budgets, accessPatterns } = instance;
  const dictionaries = internedTypes(instance).map(({ dictionary }) => dictionary.buffer);
  return { reference, bounds, budgets, dictionaries, accessPatterns };
}

/** Builds the instance of a task. It shares the sender's dictionaries. */
export async function rebuildModelInstance(task: ModelRebuildRecipe): Promise<Instance> {
  const { reference, bounds, budgets, dictionaries, accessPatterns } = task;
  patchBuiltInsForLibraries();
  const instance = instantiate(await loadModel(reference), bounds, budgets);
  Object.assign(instance.accessPatterns, accessPatterns);
  for (const [i, type] of internedTypes(instance).entries()) type.adopt(dictionaries[i]!);
  return instance;
}
