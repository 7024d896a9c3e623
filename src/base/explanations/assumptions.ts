/** Words assumptions from the catalog, and finds them in it again. */

import { CLIENT_ASSUMPTIONS } from "./assumptions/clients.ts";
import { COMPILED_CODE_ASSUMPTIONS } from "./assumptions/compiled.ts";
import { GO_ASSUMPTIONS } from "./assumptions/go.ts";
import { JAVA_ASSUMPTIONS } from "./assumptions/java.ts";
import { JAVASCRIPT_ASSUMPTIONS } from "./assumptions/javascript.ts";
import { NODE_ASSUMPTIONS } from "./assumptions/nodes.ts";
import { NODE_OBSERVATION_ASSUMPTIONS } from "./assumptions/observations.ts";
import { USER_PROPERTY_ASSUMPTIONS } from "./assumptions/own-properties.ts";
import { NODE_PROGRAM_ASSUMPTIONS } from "./assumptions/program.ts";
import { PROOF_ASSUMPTIONS } from "./assumptions/proofs.ts";
import { PYTHON_ASSUMPTIONS } from "./assumptions/python.ts";
import { REDUCTION_ASSUMPTIONS } from "./assumptions/reductions.ts";
import { RUST_ASSUMPTIONS } from "./assumptions/rust.ts";
import { WEBASSEMBLY_ASSUMPTIONS } from "./assumptions/webassembly.ts";
import type { AssumptionContractId } from "./contracts.ts";
import type { AssumptionsById } from "./entries.ts";
import { fillTemplate, matchTemplate, type TemplateValues } from "./template.ts";

const BY_ID = {
  ...JAVASCRIPT_ASSUMPTIONS,
  ...NODE_PROGRAM_ASSUMPTIONS,
  ...GO_ASSUMPTIONS,
  ...JAVA_ASSUMPTIONS,
  ...PYTHON_ASSUMPTIONS,
  ...RUST_ASSUMPTIONS,
  ...WEBASSEMBLY_ASSUMPTIONS,
  ...COMPILED_CODE_ASSUMPTIONS,
  ...NODE_ASSUMPTIONS,
  ...CLIENT_ASSUMPTIONS,
  ...USER_PROPERTY_ASSUMPTIONS,
  ...NODE_OBSERVATION_ASSUMPTIONS,
  ...REDUCTION_ASSUMPTIONS,
  ...PROOF_ASSUMPTIONS,
};

export type AssumptionId = keyof typeof BY_ID;
export const ASSUMPTIONS: AssumptionsById = BY_ID;

/** The sentence of an assumption. */
export const assumptionText = (id: AssumptionId, particulars: TemplateValues = {}): string =>
  fillTemplate(BY_ID[id].sentence, particulars);

/** The sentence of an assumption about these names, unless there are none. */
export const assumptionTextsAbout = (id: AssumptionId, names: readonly string[]): string[] =>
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
export function matchAssumptionsToCatalog(sentences: readonly string[]): RunAssumption[] {
  const found = sentences.map((sentence) => matchTemplate(sentence, ASSUMPTIONS));
  // An assumption that several contracts share does not tell which of them the run has.
  const named = new Set<AssumptionContractId>(
    found.flatMap((one) => (one?.entry.contracts?.length === 1 ? one.entry.contracts : [])),
  );
  return found.map((one, i) => {
    if (one === undefined) return { id: null, summary: sentences[i]! };
    const contract = one.entry.contracts?.find((id) => named.has(id));
    return { id: one.id, summary: one.entry.summary, ...(contract && { contract }) };
  });
}

/** The fields of a run that rests on these sentences. */
export const runAssumptionFields = (
  assumptions: readonly string[],
): { readonly assumptions?: readonly string[]; readonly assumed?: readonly RunAssumption[] } =>
  assumptions.length === 0 ? {} : { assumptions, assumed: matchAssumptionsToCatalog(assumptions) };
