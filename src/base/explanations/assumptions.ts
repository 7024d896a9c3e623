/** Words assumptions from the catalog, and finds them in it again. */

import { COMPILED } from "./assumptions/compiled.ts";
import { GO } from "./assumptions/go.ts";
import { JAVA } from "./assumptions/java.ts";
import { JAVASCRIPT } from "./assumptions/javascript.ts";
import { NODES } from "./assumptions/nodes.ts";
import { OBSERVATIONS } from "./assumptions/observations.ts";
import { OWN_PROPERTIES } from "./assumptions/own-properties.ts";
import { PROGRAM } from "./assumptions/program.ts";
import { PROOFS } from "./assumptions/proofs.ts";
import { PYTHON } from "./assumptions/python.ts";
import { REDUCTION_ASSUMPTIONS } from "./assumptions/reductions.ts";
import { RUST } from "./assumptions/rust.ts";
import { WEBASSEMBLY } from "./assumptions/webassembly.ts";
import type { ContractId } from "./contracts.ts";
import type { Assumptions } from "./entries.ts";
import { fillTemplate, matchTemplate, type TemplateValues } from "./template.ts";

const BY_ID = {
  ...JAVASCRIPT,
  ...PROGRAM,
  ...GO,
  ...JAVA,
  ...PYTHON,
  ...RUST,
  ...WEBASSEMBLY,
  ...COMPILED,
  ...NODES,
  ...OWN_PROPERTIES,
  ...OBSERVATIONS,
  ...REDUCTION_ASSUMPTIONS,
  ...PROOFS,
};

export type AssumptionId = keyof typeof BY_ID;
export const ASSUMPTIONS: Assumptions = BY_ID;

/** The sentence of an assumption. */
export const assumptionText = (id: AssumptionId, particulars: TemplateValues = {}): string =>
  fillTemplate(BY_ID[id].sentence, particulars);

/** The sentence of an assumption about these names, unless there are none. */
export const assumptionsAbout = (id: AssumptionId, names: readonly string[]): string[] =>
  names.length === 0 ? [] : [assumptionText(id, { names: names.join(", ") })];

/** An assumption of a run, by its entry in the catalog. */
export interface RunAssumption {
  /** What `muchado explain` takes; `null` for an assumption that the model or its harness has worded. */
  readonly id: string | null;
  /** One short line; without an id, the whole sentence. */
  readonly summary: string;
  /** The contract that it is part of. Absent if it is particular to this run. */
  readonly contract?: string;
}

/** The entry of each of a run's sentences, in their order. */
export function identifyAssumptions(sentences: readonly string[]): RunAssumption[] {
  const found = sentences.map((sentence) => matchTemplate(sentence, ASSUMPTIONS));
  // An assumption that several contracts share does not tell which of them the run has.
  const named = new Set<ContractId>(
    found.flatMap((one) => (one?.entry.contracts?.length === 1 ? one.entry.contracts : [])),
  );
  return found.map((one, i) => {
    if (one === undefined) return { id: null, summary: sentences[i]! };
    const contract = one.entry.contracts?.find((id) => named.has(id));
    return { id: one.id, summary: one.entry.summary, ...(contract && { contract }) };
  });
}

/** The fields of a run that rests on these sentences. */
export const assumptionFields = (
  assumptions: readonly string[],
): { readonly assumptions?: readonly string[]; readonly assumed?: readonly RunAssumption[] } =>
  assumptions.length === 0 ? {} : { assumptions, assumed: identifyAssumptions(assumptions) };
