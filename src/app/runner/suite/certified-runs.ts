/**
 * Seals certificates, and rebuilds results from them. A run needs no search if neither its model nor Muchado has
 * changed.
 */

import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { runAssumptionFields } from "../../../base/explanations/assumptions.ts";
import { engineModuleUrls } from "../../../modelling/model/bundling/engine-modules.ts";
import { propertiesNamed } from "../../../modelling/model/instance.ts";
import { witnessNamesOf } from "../../../modelling/model/property.ts";
import { jsonText } from "../../../modelling/schema/plain/json-text.ts";
import {
  type Certificate,
  type CertifiedRunSettings,
  certifiedProofSettings,
} from "../../../verdicts/gate/certificate.ts";
import type { GateRequirements } from "../../../verdicts/gate/gates.ts";
import {
  blankRunResult,
  keepTheoremIfFullyChecked,
  warnOfSmallBounds,
} from "../../../verdicts/judge/blank-run.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import type { PlannedRun } from "../plan/plan.ts";

/** Adds a seal, which ties a certificate to this build of Muchado, so that it can replace the search. */
export function sealCertificate(certificate: Certificate): Certificate {
  return { ...certificate, seal: sealOf(certificate) };
}

/** Whether this build wrote the certificate, and nobody has edited it. */
export function isCertificateSealed(certificate: Certificate): boolean {
  return certificate.seal === sealOf(certificate);
}

/** Whether a certificate can replace the search. It cannot if `absent` allows omissions, since it does not record them. */
export const canSealCertificate = ({ absent = [] }: GateRequirements): boolean => absent.length === 0;

/** Rebuilds the result of a search from its certificate. */
export function runFromCertificate(plan: PlannedRun, certificate: Certificate): Run {
  const { instance, target, repeat, properties } = plan;
  const { reductions, states, transitions, depth, exact, collisionProbability, coverage } = certificate;
  const blank = blankRunResult(instance, {
    target,
    repeat,
    properties,
    workers: certificate.workers,
    seconds: 0,
  });
  const kinds = new Map(instance.properties.map(([name, { kind }]) => [name, kind]));
  const run: Run = {
    ...blank,
    verdict: "holds",
    states,
    transitions,
    depth,
    exact,
    collisionProbability,
    coverage,
    reductions: plan.reductions.filter((reduction) => reductions.includes(reduction)),
    properties: certificate.properties.map((name) => ({
      name,
      kind: kinds.get(name) ?? "sometimes",
      verdict: "holds",
      why: null,
      trace: null,
    })),
    ...runAssumptionFields(certificate.assumptions ?? []),
    isRecalled: true,
  };
  return keepTheoremIfFullyChecked(warnOfSmallBounds(run, instance), instance, properties);
}

/** The key by which a run's certificate is looked up before the run. */
export function certificateLookupKey(plan: PlannedRun, target: string): CertifiedRunSettings {
  const { instance, reductions, proof } = plan;
  if (proof !== undefined) return { target, ...certifiedProofSettings(proof.scope, instance.budgets) };
  const properties = propertiesNamed(instance, plan.properties).flatMap(([name, property]) => [
    ...(property.kind === "sometimes" ? [] : [name]),
    ...witnessNamesOf(name, property),
  ]);
  return { target, bounds: instance.bounds, faults: instance.budgets, properties, reductions };
}

function sealOf({ seal: _, ...rest }: Certificate): string {
  return `sha256:${createHash("sha256").update(toolBuildDigest()).update(jsonText(rest)).digest("hex")}`;
}

let build: string | undefined;

/** A digest of all code of the engine and the built-in models: a version says less, since it stays the same from commit to commit. */
export function toolBuildDigest(): string {
  if (build !== undefined) return build;
  const hash = createHash("sha256");
  const folder = fileURLToPath(new URL("..", engineModuleUrls.get("muchado")));
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(isShipped).sort();
  for (const file of files) hash.update(file).update(readFileSync(join(folder, file)));
  build = hash.digest("hex");
  return build;
}

const isShipped = (file: string): boolean => /\.c?js$/.test(file) && !file.split(sep).includes("test");
