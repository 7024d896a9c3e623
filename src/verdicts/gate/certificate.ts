/**
 * Creates and compares certificates. A certificate records a successful run with the digest of its model, so it is valid for
 * no other.
 */

import type { Proof, ProofScope } from "../judge/proof.ts";
import type { Coverage, Run } from "../judge/run.ts";

export const CERTIFICATE_FORMAT = "muchado-certificate";
export const CERTIFICATE_VERSION = 1;

/** The settings that identify the run of a certificate. */
export interface CertifiedRunSettings {
  /** The target as the configuration names it, so that it is the same on every machine. */
  readonly target: string;
  readonly bounds: { readonly [name: string]: number };
  readonly faults: { readonly [name: string]: number };
  /** Names of the properties that hold. */
  readonly properties: readonly string[];
  /** The reductions that the search used. */
  readonly reductions: readonly string[];
  /** Set for a proof. Then `bounds` has only the fixed ones, and a fault that may happen any number of times has 1. */
  readonly proof?: Pick<Proof, "free" | "assumeInRange">;
}

export interface Certificate extends CertifiedRunSettings {
  readonly format: typeof CERTIFICATE_FORMAT;
  readonly version: typeof CERTIFICATE_VERSION;
  readonly tool: { readonly name: string; readonly version: string };
  /** The digest of the model's code and of everything that it imports, except Muchado itself: `sha256:…`. */
  readonly digest: string;
  readonly theorem: string | null;
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  /** Whether whole states were compared. If not, `collisionProbability` is the chance that two were mistaken for one. */
  readonly exact: boolean;
  readonly collisionProbability: number;
  /** What the verdict rests on that was tested and not proved. Absent if there is nothing. */
  readonly assumptions?: readonly string[];
  readonly coverage: Coverage;
  readonly workers: number;
  readonly seconds: number;
  /** A proof has no states, so its other figures are 0. */
  readonly proof?: Pick<
    Proof,
    "free" | "assumeInRange" | "conjuncts" | "unlimited" | "obligations" | "solver"
  > &
    Partial<Pick<Proof, "leftOut">>;
  /** A hash of the fields above and of the Muchado build that searched. While it matches, a search need not be repeated; a proof always is. */
  readonly seal?: string;
}

/** The model and the tool that a run came from. */
export interface RunProvenance {
  readonly target: string;
  readonly digest: string;
  readonly tool: Certificate["tool"];
}

/** The certificate of a run that holds. */
export function certificateOfRun(run: Run, { target, digest, tool }: RunProvenance): Certificate {
  const { bounds, faults, theorem, states, transitions, depth, exact, collisionProbability } = run;
  const { reductions, coverage, workers, seconds, properties, assumptions } = run;
  return {
    format: CERTIFICATE_FORMAT,
    version: CERTIFICATE_VERSION,
    tool,
    target,
    bounds,
    faults,
    properties: properties.map(({ name }) => name),
    digest,
    theorem,
    states,
    transitions,
    depth,
    exact,
    collisionProbability,
    reductions,
    ...(assumptions && { assumptions }),
    coverage,
    workers,
    seconds: Math.round(seconds * 100) / 100,
    ...(run.proof && ofProof(run.proof, faults)),
  };
}

function ofProof(proof: Proof, faults: Run["faults"]): Partial<Certificate> {
  // Parts of a suite from version 0.1 have no `leftOut`.
  const { conjuncts, unlimited, obligations, solver, leftOut = [] } = proof;
  const settings = certifiedProofSettings(proof, faults);
  return {
    ...settings,
    states: 0,
    transitions: 0,
    depth: 0,
    exact: true,
    collisionProbability: 0,
    coverage: { actions: {}, faults: {}, events: {} },
    proof: {
      ...settings.proof!,
      conjuncts,
      unlimited,
      obligations,
      solver,
      ...(leftOut.length > 0 && { leftOut }),
    },
  };
}

/** The settings that identify a proof. */
export function certifiedProofSettings(
  { free, fixed, faults, properties, assumeInRange }: ProofScope,
  budgets: Run["faults"],
): Omit<CertifiedRunSettings, "target"> {
  const possible = Object.keys(budgets).map((name) => [name, Number(faults.includes(name))] as const);
  return {
    bounds: fixed,
    faults: Object.fromEntries(possible),
    properties,
    reductions: [],
    proof: { free, ...(assumeInRange && { assumeInRange }) },
  };
}

/** Whether two certificates are for the same run. */
export function isSameRun(a: CertifiedRunSettings, b: CertifiedRunSettings): boolean {
  return keyOf(a) === keyOf(b);
}

function keyOf({ target, bounds, faults, properties, reductions, proof }: CertifiedRunSettings): string {
  const sorted = (values: { readonly [name: string]: number }) => Object.entries(values).sort();
  return JSON.stringify([
    target,
    sorted(bounds),
    sorted(faults),
    [...properties].sort(),
    [...reductions].sort(),
    proof?.free,
    proof?.assumeInRange,
  ]);
}

/** A sentence that says how a stored certificate differs from that of the current run; `undefined` if it is still valid. */
export function certificateDifference(kept: Certificate, now: Certificate): string | undefined {
  if (kept.digest !== now.digest) return "the model has changed since it was certified";
  for (const figure of ["states", "transitions", "depth"] as const) {
    if (kept[figure] !== now[figure]) {
      return `the certificate has ${figure} ${kept[figure]}, and there are ${now[figure]}, though the model is the same`;
    }
  }
  if (kept.exact && !now.exact) return "the certified search was exact, but this one was not";
  // Certificates of version 0.1.0 do not record these sizes.
  if (kept.tool?.version !== "0.1.0" && leftOutBy(kept) !== leftOutBy(now))
    return "the proof leaves out other sizes than the certified one";
  return undefined;
}

/** Without the places in the source, which a comment can move. */
const leftOutBy = ({ proof }: Certificate): string =>
  (proof?.leftOut ?? []).map((text) => text.replace(/^.*?:\d+:\d+: /, "")).join("\n");
