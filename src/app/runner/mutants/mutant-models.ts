/** Builds the models of one mutant, on the thread that tries it. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { originalsByWrapper } from "../../../modelling/model/declared.ts";
import { type ClientCode, clientCodeOf } from "../../../modelling/model/generated-parts.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { loadModel, type ModelReference } from "../../../modelling/model/load.ts";
import type { Action, Model } from "../../../modelling/model/model.ts";
import { parseWithImports } from "../../../systems/language/parser/join-imports.ts";
import type { Program } from "../../../systems/language/syntax/ast.ts";
import { withoutProofHints } from "../../../systems/language/syntax/hints.ts";
import { loadTheorem, type TheoremLoadArguments } from "../../../systems/language/theorem/load-theorem.ts";
import { typeCheckProgram } from "../../../systems/language/types/check.ts";
import { type Mutation, mutatedText } from "../../../verdicts/mutate/mutation.ts";
import { COVERAGE_PROBE_GLOBAL } from "../../../verdicts/mutate/probes.ts";
import { programFiles, withUnmutatedSpecifications } from "../../../verdicts/mutate/program-mutations.ts";

/** A target or a changed copy of it, as data that a thread can get. `module` is the URL of a script's bundle. */
export type ModelVariant =
  | { readonly kind: "unchanged" }
  | { readonly kind: "program"; readonly program: Program; readonly mutation: Mutation }
  | { readonly kind: "script"; readonly module: string }
  | { readonly kind: "client"; readonly texts: ReadonlyMap<string, string> }
  | { readonly kind: "probed"; readonly module: string; readonly marks: CoverageProbeHits };

/** Shared memory with a byte for each probe, which is set once its function has run. */
export interface CoverageProbeHits {
  /** While the script was loaded, or its system was built. */
  readonly building: Uint8Array;
  readonly stepping: Uint8Array;
}

export interface ModelVariantLoader {
  /** Gives the variant of one of the target's models. */
  (original: ModelReference): Promise<Model>;
  /** Ends the processes that its models have started. */
  close?(): void;
}

/** @returns `undefined` for a program that does not compile */
export function modelVariantLoaderOf(variant: ModelVariant): ModelVariantLoader | undefined {
  switch (variant.kind) {
    case "unchanged":
      return loadModel;
    case "program": {
      const program = mutatedProgram(variant.program, variant.mutation);
      return program && (({ argument }) => loadTheorem({ ...(argument as TheoremLoadArguments), program }));
    }
    case "script":
      return async (original) =>
        withPropertiesOf(await loadModel(original), await loadModel({ ...original, module: variant.module }));
    case "client":
      return clientVariantLoader(variant.texts);
    case "probed":
      return (original) => loadProbed({ ...original, module: variant.module }, variant.marks);
  }
}

/** The searches of one model at several bounds share a process, and what it has told about the clients. */
function clientVariantLoader(texts: ReadonlyMap<string, string>): ModelVariantLoader {
  const variants = new Map<string, ReturnType<ClientCode["modelWith"]>>();
  const load = async (reference: ModelReference): Promise<Model> => {
    const original = await loadModel(reference);
    const code = getOrCreate(
      originalClientCode,
      JSON.stringify(reference),
      () => clientCodeOf(instantiate(original))!,
    );
    return getOrCreate(variants, JSON.stringify(reference), () => code.modelWith(texts)).model;
  };
  return Object.assign(load, {
    close() {
      for (const variant of variants.values()) variant.close();
    },
  });
}

/** By the JSON of a reference to a model of clients, its code. */
const originalClientCode = new Map<string, ClientCode>();

function mutatedProgram(program: Program, mutation: Mutation): Program | undefined {
  const texts = new Map(programFiles(program).map(({ source }) => [source.file, source.text]));
  texts.set(mutation.source.file, mutatedText(mutation));
  const read = (file: string): string => texts.get(file)!;
  const parsed = parseWithImports(read(program.file), program.file, read);
  if (parsed.errors.length > 0) return undefined;
  // Only the theorems are to notice a mistake.
  const mutant = withUnmutatedSpecifications(program, withoutProofHints(parsed.program));
  return typeCheckProgram(mutant).errors.length > 0 ? undefined : mutant;
}

/** The steps of the mutant with the properties of the original, so that a function that both call is changed for the steps alone. */
function withPropertiesOf(original: Model, mutant: Model): Model {
  return {
    ...mutant,
    system(bounds, budgets) {
      const { properties = {}, extraProperties = {}, invariant = {} } = original.system(bounds, budgets);
      return { ...mutant.system(bounds, budgets), properties, extraProperties, invariant };
    },
  };
}

/** A model with probes. If a search of it checks no property, all code that runs once the system is built belongs to steps. */
async function loadProbed(
  reference: ModelReference,
  { building, stepping }: CoverageProbeHits,
): Promise<Model> {
  let marks = building;
  const mark = (probe: number): void => {
    marks[probe] = 1;
  };
  Object.assign(globalThis, { [COVERAGE_PROBE_GLOBAL]: mark });
  const model = await loadModel(reference);
  return {
    ...model,
    system(bounds, budgets) {
      marks = building;
      const { state, init, actions, faults = {} } = model.system(bounds, budgets);
      marks = stepping;
      return { state, ...(init && { init: bare(init) }), actions: allBare(actions), faults: allBare(faults) };
    },
  };
}

/** An action without the observer or the history that was added to it. Those belong to the properties. */
const bare = <A extends Action<unknown>>(action: A): A => ({
  ...action,
  body: originalsByWrapper.get(action.body) ?? action.body,
});

const allBare = <A extends Action<unknown>>(actions: { readonly [name: string]: A }) =>
  Object.fromEntries(Object.entries(actions).map(([name, action]) => [name, bare(action)]));
