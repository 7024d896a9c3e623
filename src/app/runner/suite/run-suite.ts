/** Runs a suite, as `muchado ci` does: its searches, logs and mutants, each through its gates. */

import type { RunSource } from "../../../reports/pipeline/pipeline-report.ts";
import { resultUnlessAborted } from "../../../search/explore/paths/interruptible.ts";
import type { Certificate } from "../../../verdicts/gate/certificate.ts";
import { certify } from "../../../verdicts/gate/certificate.ts";
import type { GateFailure } from "../../../verdicts/gate/gates.ts";
import { applyGates } from "../../../verdicts/gate/gates.ts";
import {
  type GeneratedMutants,
  generatedMutantsExitCode,
  objectionsTo,
} from "../../../verdicts/gate/generated-mutants.ts";
import type { TriedMutant } from "../../../verdicts/gate/mutants.ts";
import { unexpectedResults } from "../../../verdicts/gate/mutants.ts";
import type { SuiteOutcome } from "../../../verdicts/gate/outcome.ts";
import { outcomeExitCode, outcomeVerdict, runsOf } from "../../../verdicts/gate/outcome.ts";
import { documentFinding } from "../../../verdicts/judge/document-finding.ts";
import { EXIT_INTERRUPTED, gravestExitCode } from "../../../verdicts/judge/exit-codes.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { tracesOf } from "../../../verdicts/judge/run.ts";
import type { TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { runLog } from "../logs/validate-files.ts";
import { tryGeneratedMutants } from "../mutants/try-generated.ts";
import { oldFormatsOf } from "../old-formats/old-formats.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { callSeconds } from "../process/call-limit.ts";
import { readToolVersion } from "../process/tool-version.ts";
import { delayAbort, startClock } from "../run/clock.ts";
import { keepViolation } from "../run/last-violation.ts";
import { settleCheck } from "../run/settle-known.ts";
import { BudgetTracker } from "./budget.ts";
import type { RecalledRun } from "./certificate-gate.ts";
import { recallCertifiedRuns, reconcileCertificate } from "./certificate-gate.ts";
import { canBeSealed, sealCertificate } from "./certified-runs.ts";
import type { Suite } from "./plan-suite.ts";
import { runsIn } from "./plan-suite.ts";
import { mergeParts } from "./run-part.ts";
import { runWithinBudget } from "./run-within-budget.ts";
import { modelSourceFile, pathFromRepositoryRoot, placesOfActions } from "./source-places.ts";
import type { SuiteListener, SuiteSettings } from "./suite-settings.ts";
import { budgetOptions } from "./suite-settings.ts";

export interface SuiteResults {
  readonly outcome: SuiteOutcome;
  /** For each run, the places that a report can point at. */
  readonly sources: readonly RunSource[];
}

export async function runSuite(
  suite: Suite,
  settings: SuiteSettings,
  listener: SuiteListener,
): Promise<SuiteResults> {
  const { signal, display } = listener;
  const recalled = await recallCertifiedRuns(suite.runs, settings, signal);
  const due = suite.runs.filter((_, i) => recalled[i]!.run === undefined);
  const clock = startClock({ maxSeconds: settings.file.config.budget?.seconds });
  const ending = AbortSignal.any([signal, clock.signal]);
  const searches = settings.isMerging
    ? await mergeParts(suite, settings, listener)
    : runWithinBudget(runsIn({ ...suite, runs: due }), budgetOptions(settings, listener));
  const next = async (): Promise<Run> => (await searches.next()).value!;

  const gated: Gated[] = [];
  const sources: RunSource[] = [];
  const failures: GateFailure[] = [];
  const add = (one: Gated, source: RunSource): void => {
    const own = one.failures.map((failure): GateFailure => ({ ...failure, run: gated.length }));
    gated.push(one);
    sources.push(source);
    failures.push(...own);
    listener.onRun(one.run);
  };
  let isKept = false;
  for (const [i, entry] of suite.runs.entries()) {
    const { run, digest } = recalled[i]!;
    const searched = run === undefined ? await next() : settleCheck(entry.plan, run);
    const one = await gateSearch(entry, { run: searched, digest }, settings, listener);
    add(one, await sourceOf(entry.plan, one.run, ending));
    if (!isKept && one.run.expected === "holds")
      isKept = await keepViolation(entry.plan.instance, one.run, signal);
  }
  for (const log of suite.logs) {
    const { run, place } = await runLog(log, { signal: ending, display });
    add(applyGates(run, {}), { ...place, file: pathFromRepositoryRoot(place.file), actions: {}, traces: [] });
  }
  const mutants: TriedMutant[] = [];
  for (const { mutant, plans } of suite.mutants) {
    const runs = [];
    for (const { at } of plans) runs.push({ at, run: await next() });
    const tried: TriedMutant = { mutant, runs };
    mutants.push(tried);
    failures.push(
      ...unexpectedResults(tried).map((message): GateFailure => ({ gate: "mutants", run: null, message })),
    );
    listener.onMutant(tried);
  }
  const generated = await generateMutants(suite, settings, listener, clock.signal);
  clock.stop();

  const known = gated.flatMap(({ certificate }) => certificate ?? []);
  const orphans = signal.aborted ? [] : (settings.certificates?.leftOver(known) ?? []);
  failures.push(...orphans.map((message): GateFailure => ({ gate: "certificate", run: null, message })));
  const parts = { runs: gated.map(({ run }) => run), mutants, failures };
  const isInterrupted = signal.aborted || runsOf(parts).some(({ limit }) => limit === "interrupted");
  const ofGenerated = generatedMutantsExitCode(generated);
  const exitCode =
    isInterrupted || ofGenerated === EXIT_INTERRUPTED
      ? EXIT_INTERRUPTED
      : gravestExitCode([outcomeExitCode(parts), ofGenerated]);
  failures.push(
    ...generated
      .flatMap(objectionsTo)
      .map((message): GateFailure => ({ gate: "mutants", run: null, message })),
  );
  const certified = gated.flatMap(({ written }) => written ?? []);
  const outcome = { tool: readToolVersion(), verdict: outcomeVerdict(parts), exitCode, ...parts, certified };
  return { outcome: generated.length > 0 ? { ...outcome, generated } : outcome, sources };
}

/** A budget of states is for the suite's own searches. Those of mutants have their own limits. */
async function generateMutants(
  { generations }: Suite,
  { file: { config }, workers }: SuiteSettings,
  { signal, display, onGenerated }: SuiteListener,
  timeUp: AbortSignal,
): Promise<GeneratedMutants[]> {
  const all: GeneratedMutants[] = [];
  for (const generation of generations) {
    const limits = {
      ...new BudgetTracker(config.budget ?? {}).limits(config.runBudget ?? {}),
      maxStates: undefined,
    };
    const own = {
      workers,
      limits,
      stepSeconds: callSeconds(),
      display,
      signal: AbortSignal.any([signal, timeUp]),
    };
    all.push(await tryGeneratedMutants(generation, own));
    onGenerated(all.at(-1)!);
  }
  return all;
}

/** A run that has been through its gates. */
interface Gated {
  readonly run: Run;
  readonly failures: readonly Omit<GateFailure, "run">[];
  readonly certificate?: Certificate | undefined;
  /** The file to which the certificate was written, if it was. */
  readonly written?: string | undefined;
}

/** Holds a search against the demands of its entry in the configuration, and against its certificate. */
async function gateSearch(
  { plan, budget, demands, certifiedAs }: Suite["runs"][number],
  searched: RecalledRun & { readonly run: Run },
  settings: SuiteSettings,
  listener: SuiteListener,
): Promise<Gated> {
  const { isCertifying } = settings;
  const { digest } = searched;
  const gate = (result: Run): Gated => {
    const { run, failures } = applyGates(result, demands);
    const bare =
      digest === undefined
        ? undefined
        : certify(run, { target: certifiedAs, digest, tool: readToolVersion() });
    const certificate = bare && canBeSealed(demands) ? sealCertificate(bare) : bare;
    if (certificate === undefined || run.verdict !== "holds") return { run, failures, certificate };
    const { written, message } = reconcileCertificate(plan, certificate, settings, failures.length === 0);
    const more = message === undefined ? [] : [{ gate: "certificate", message } as const];
    return { run, failures: [...failures, ...more], certificate, written };
  };
  const gated = gate(searched.run);
  if (isCertifying || !hasOtherFigures(gated, settings)) return gated;
  // Pinned figures may be those of a version that searched other steps. Then they must hold for its search.
  const restated = oldFormatsOf(plan).asReleased();
  for (const earlier of [restated, oldFormatsOf(restated ?? plan).earlierPlan()]) {
    if (earlier === undefined) continue;
    const { value } = await runWithinBudget(
      [{ plan: earlier, budget }],
      budgetOptions(settings, listener),
    ).next();
    const again = gate(value as Run);
    if (again.failures.length === 0) return again;
  }
  return gated;
}

/** Whether a run misses its pinned counts, or differs from a certificate of the same model. */
function hasOtherFigures({ failures, certificate }: Gated, { certificates }: SuiteSettings): boolean {
  const isOfModel = certificate !== undefined && certificates?.of(certificate)?.digest === certificate.digest;
  return failures.some(({ gate }) => gate === "counts" || (gate === "certificate" && isOfModel));
}

/** The source positions of a run's model and its counterexamples, for reports. */
async function sourceOf(plan: PlannedRun, run: Run, signal: AbortSignal): Promise<RunSource> {
  const violations = tracesOf(run).findings.filter(({ verdict }) => verdict === "violated");
  const origin = { tool: readToolVersion(), target: run.target, repeat: run.repeat };
  const patience = delayAbort(signal);
  const traces: TraceDocument[] = [];
  for (const finding of violations) {
    const trace = await resultUnlessAborted(documentFinding(plan.instance, run, finding, origin), patience);
    if (trace !== undefined) traces.push(trace);
  }
  return {
    file: modelSourceFile(plan),
    actions: violations.length > 0 ? placesOfActions(plan.instance) : {},
    traces,
  };
}
