/** Runs a suite, as `muchado ci` does: its searches, logs and mutants, each through its gates. */

import type { RunLocationsAndTraces } from "../../../reports/pipeline/pipeline-report.ts";
import { resultUnlessAborted } from "../../../search/explore/paths/interruptible.ts";
import type { Certificate } from "../../../verdicts/gate/certificate.ts";
import { certificateOfRun } from "../../../verdicts/gate/certificate.ts";
import type { GateFailure } from "../../../verdicts/gate/gates.ts";
import { applyQualityGates } from "../../../verdicts/gate/gates.ts";
import {
  type MutationTestResult,
  mutationTestExitCode,
  mutationTestFailures,
} from "../../../verdicts/gate/generated-mutants.ts";
import type { MutantWithRuns } from "../../../verdicts/gate/mutants.ts";
import { unexpectedMutantRunMessages } from "../../../verdicts/gate/mutants.ts";
import type { SuiteOutcome } from "../../../verdicts/gate/outcome.ts";
import { outcomeExitCode, outcomeVerdict, runsIncludingMutants } from "../../../verdicts/gate/outcome.ts";
import { traceDocumentOfFinding } from "../../../verdicts/judge/document-finding.ts";
import { EXIT_INTERRUPTED, gravestExitCode } from "../../../verdicts/judge/exit-codes.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { tracesOf } from "../../../verdicts/judge/run.ts";
import type { TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { validateLogInSuite } from "../logs/validate-files.ts";
import { tryGeneratedMutants } from "../mutants/try-generated.ts";
import { legacyFormatAdapterOf } from "../old-formats/old-formats.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { modelCallTimeoutSeconds } from "../process/call-limit.ts";
import { readToolVersion } from "../process/tool-version.ts";
import { delayAbort, startDeadlineTimer } from "../run/clock.ts";
import { saveLastViolation } from "../run/last-violation.ts";
import { applyCheckExpectations } from "../run/settle-known.ts";
import { BudgetTracker } from "./budget.ts";
import type { CertificateLookupResult } from "./certificate-gate.ts";
import { lookUpCertifiedRuns, reconcileCertificate } from "./certificate-gate.ts";
import { canSealCertificate, sealCertificate } from "./certified-runs.ts";
import type { Suite } from "./plan-suite.ts";
import { allSuiteRuns } from "./plan-suite.ts";
import { mergeSuiteShards } from "./run-part.ts";
import { runWithinBudget } from "./run-within-budget.ts";
import { actionSourceLocations, modelSourceFile, pathFromRepositoryRoot } from "./source-places.ts";
import type { SuiteListener, SuiteSettings } from "./suite-settings.ts";
import { budgetOptions } from "./suite-settings.ts";

export interface SuiteResults {
  readonly outcome: SuiteOutcome;
  /** For each run, the places that a report can point at. */
  readonly sources: readonly RunLocationsAndTraces[];
}

export async function runSuite(
  suite: Suite,
  settings: SuiteSettings,
  listener: SuiteListener,
): Promise<SuiteResults> {
  const { signal, display } = listener;
  const recalled = await lookUpCertifiedRuns(suite.runs, settings, signal);
  const due = suite.runs.filter((_, i) => recalled[i]!.run === undefined);
  const clock = startDeadlineTimer({ maxSeconds: settings.file.config.budget?.seconds });
  const ending = AbortSignal.any([signal, clock.signal]);
  const searches = settings.isMerging
    ? await mergeSuiteShards(suite, settings, listener)
    : runWithinBudget(allSuiteRuns({ ...suite, runs: due }), budgetOptions(settings, listener));
  const next = async (): Promise<Run> => (await searches.next()).value!;

  const gated: Gated[] = [];
  const sources: RunLocationsAndTraces[] = [];
  const failures: GateFailure[] = [];
  const add = (one: Gated, source: RunLocationsAndTraces): void => {
    const own = one.failures.map((failure): GateFailure => ({ ...failure, run: gated.length }));
    gated.push(one);
    sources.push(source);
    failures.push(...own);
    listener.onRun(one.run);
  };
  let isKept = false;
  for (const [i, entry] of suite.runs.entries()) {
    const { run, digest } = recalled[i]!;
    const searched = run === undefined ? await next() : applyCheckExpectations(entry.plan, run);
    const one = await gateSearch(entry, { run: searched, digest }, settings, listener);
    add(one, await sourceOf(entry.plan, one.run, ending));
    if (!isKept && one.run.expected === "holds")
      isKept = await saveLastViolation(entry.plan.instance, one.run, signal);
  }
  for (const log of suite.logs) {
    const { run, place } = await validateLogInSuite(log, { signal: ending, display });
    add(applyQualityGates(run, {}), {
      ...place,
      file: pathFromRepositoryRoot(place.file),
      actions: {},
      traces: [],
    });
  }
  const mutants: MutantWithRuns[] = [];
  for (const { mutant, plans } of suite.mutants) {
    const runs = [];
    for (const { at } of plans) runs.push({ at, run: await next() });
    const tried: MutantWithRuns = { mutant, runs };
    mutants.push(tried);
    failures.push(
      ...unexpectedMutantRunMessages(tried).map(
        (message): GateFailure => ({ gate: "mutants", run: null, message }),
      ),
    );
    listener.onMutant(tried);
  }
  const generated = await generateMutants(suite, settings, listener, clock.signal);
  clock.stop();

  const known = gated.flatMap(({ certificate }) => certificate ?? []);
  const orphans = signal.aborted ? [] : (settings.certificates?.leftOver(known) ?? []);
  failures.push(...orphans.map((message): GateFailure => ({ gate: "certificate", run: null, message })));
  const parts = { runs: gated.map(({ run }) => run), mutants, failures };
  const isInterrupted =
    signal.aborted || runsIncludingMutants(parts).some(({ limit }) => limit === "interrupted");
  const ofGenerated = mutationTestExitCode(generated);
  const exitCode =
    isInterrupted || ofGenerated === EXIT_INTERRUPTED
      ? EXIT_INTERRUPTED
      : gravestExitCode([outcomeExitCode(parts), ofGenerated]);
  failures.push(
    ...generated
      .flatMap(mutationTestFailures)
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
): Promise<MutationTestResult[]> {
  const all: MutationTestResult[] = [];
  for (const generation of generations) {
    const limits = {
      ...new BudgetTracker(config.budget ?? {}).limits(config.runBudget ?? {}),
      maxStates: undefined,
    };
    const own = {
      workers,
      limits,
      stepSeconds: modelCallTimeoutSeconds(),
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
  searched: CertificateLookupResult & { readonly run: Run },
  settings: SuiteSettings,
  listener: SuiteListener,
): Promise<Gated> {
  const { isCertifying } = settings;
  const { digest } = searched;
  const gate = (result: Run): Gated => {
    const { run, failures } = applyQualityGates(result, demands);
    const bare =
      digest === undefined
        ? undefined
        : certificateOfRun(run, { target: certifiedAs, digest, tool: readToolVersion() });
    const certificate = bare && canSealCertificate(demands) ? sealCertificate(bare) : bare;
    if (certificate === undefined || run.verdict !== "holds") return { run, failures, certificate };
    const { written, message } = reconcileCertificate(plan, certificate, settings, failures.length === 0);
    const more = message === undefined ? [] : [{ gate: "certificate", message } as const];
    return { run, failures: [...failures, ...more], certificate, written };
  };
  const gated = gate(searched.run);
  if (isCertifying || !hasOtherFigures(gated, settings)) return gated;
  // Pinned figures may be those of a version that searched other steps. Then they must hold for its search.
  const restated = legacyFormatAdapterOf(plan).asReleased();
  for (const earlier of [restated, legacyFormatAdapterOf(restated ?? plan).earlierPlan()]) {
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
async function sourceOf(plan: PlannedRun, run: Run, signal: AbortSignal): Promise<RunLocationsAndTraces> {
  const violations = tracesOf(run).findings.filter(({ verdict }) => verdict === "violated");
  const origin = { tool: readToolVersion(), target: run.target, repeat: run.repeat };
  const patience = delayAbort(signal);
  const traces: TraceDocument[] = [];
  for (const finding of violations) {
    const trace = await resultUnlessAborted(
      traceDocumentOfFinding(plan.instance, run, finding, origin),
      patience,
    );
    if (trace !== undefined) traces.push(trace);
  }
  return {
    file: modelSourceFile(plan),
    actions: violations.length > 0 ? actionSourceLocations(plan.instance) : {},
    traces,
  };
}
