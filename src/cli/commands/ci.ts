/** `muchado ci`: a suite of runs with gates, for a pipeline that trusts both its green and its red. */

import { setTimeout as wait } from "node:timers/promises";
import { unlessBrokenOff } from "../../explore/paths/breakable.ts";
import { type Certificate, certify } from "../../gate/certificate.ts";
import { applyGates, type GateFailure } from "../../gate/gates.ts";
import { type TriedMutant, unexpectedResults } from "../../gate/mutants.ts";
import { type Outcome, outcomeCode, outcomeVerdict, runsOf } from "../../gate/outcome.ts";
import type { LoadCatalog } from "../../model/catalog.ts";
import { gateText, outcomeText } from "../../report/pipeline/ci-text.ts";
import type { RunSource } from "../../report/pipeline/pipeline-report.ts";
import { matrixText } from "../../report/runs/kill-matrix.ts";
import { runText } from "../../report/runs/run-text.ts";
import { painter } from "../../report/text/paint.ts";
import { documenting } from "../../trace/document-trace.ts";
import type { TraceDocument } from "../../trace/trace-document.ts";
import { FAULT, INTERRUPTED } from "../../verdict/exit-codes.ts";
import { findingsOf, type Run } from "../../verdict/run.ts";
import { readParts } from "../files/suite-parts.ts";
import type { Typed } from "../options/command-line.ts";
import { canBeSealed, certifiedRunOf, isSealed, recalled, sealed } from "../plan/certified-runs.ts";
import { type CiOptions, ciOptions } from "../plan/ci-options.ts";
import { modelDigest, prepareDigests, reachesBeyondDigest } from "../plan/model-digest.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { changeSinceRelease, isReleasedDigest } from "../plan/released-model.ts";
import { fileOf, fromRoot, placesOfActions } from "../plan/source-places.ts";
import { planSuite, runsIn, type Suite } from "../plan/suite.ts";
import { wholePlan } from "../plan/whole-plan.ts";
import { preparing, watchForInterrupts } from "../process/interrupts.ts";
import { noAnswer } from "../process/no-answer.ts";
import { hasColor, print, terminalWidth } from "../process/streams.ts";
import { readTool } from "../process/tool.ts";
import { startClock, withGrace } from "../run/clock.ts";
import { pipeline } from "../run/pipeline.ts";
import { runLog } from "../run/validate-files.ts";
import { carryOutPart, digestsOf } from "./ci-part.ts";

/** How much later an interrupt may be heard of here than elsewhere. */
const INTERRUPT_MILLISECONDS = 100;

/** @returns the exit code.  @throws UsageError */
export async function ci(typed: Typed, loadCatalog: LoadCatalog): Promise<number> {
  const startedAt = new Date();
  const { options, suite } = await preparing(async () => {
    const options = await ciOptions(typed);
    await prepareDigests();
    return { options, suite: await planSuite(options.file, loadCatalog) };
  });
  const interrupts = watchForInterrupts();
  if (options.part !== undefined) return carryOutPart(suite, options, options.part, interrupts.signal);
  const { outcome, sources } = await carryOutSuite(suite, options, interrupts.signal);
  try {
    const configuration = fromRoot(options.file.path) ?? options.file.path;
    await options.reporters.write({ outcome, sources, startedAt, configuration });
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return noAnswer(FAULT, `a report cannot be written: ${why}`);
  }
  return outcome.exitCode;
}

async function carryOutSuite(
  suite: Suite,
  options: CiOptions,
  signal: AbortSignal,
): Promise<{ readonly outcome: Outcome; readonly sources: readonly RunSource[] }> {
  const { file, reporters, workers, isQuiet, isPlain } = options;
  const start = performance.now();
  const expected = await recall(suite.runs, options, signal);
  const due = suite.runs.filter((_, i) => expected[i]!.run === undefined);
  const clock = startClock({ maxSeconds: file.config.budget?.seconds });
  const ending = AbortSignal.any([signal, clock.signal]);
  const answers = options.isMerging
    ? readParts(options.parts, await digestsOf(suite)).values()
    : pipeline(runsIn({ ...suite, runs: due }), {
        workers,
        isQuiet,
        signal,
        budget: file.config.budget ?? {},
      });
  const next = async (): Promise<Run> => (await answers.next()).value!;
  const paint = painter(hasColor(isPlain));
  const say = (text: string): void => {
    if (reporters.isText) print(text);
  };
  const tool = readTool();
  const runs: Run[] = [];
  const mutants: TriedMutant[] = [];
  const failures: GateFailure[] = [];
  const known: Certificate[] = [];
  const certified: string[] = [];
  const sources: RunSource[] = [];
  for (const [i, { plan, budget, demands, certifiedAs }] of suite.runs.entries()) {
    const answer = expected[i]!.run ?? (await next());
    const standing = options.isCertifying
      ? undefined
      : options.certificates?.of(certifiedRunOf(plan, certifiedAs));
    const digest = expected[i]!.digest ?? (await digestOf(plan, signal, standing));
    const judge = (answer: Run) => {
      const { run, failures: found } = applyGates(answer, demands);
      const own = found.map((failure): GateFailure => ({ ...failure, run: runs.length }));
      const bare = digest === undefined ? undefined : certify(run, { target: certifiedAs, digest, tool });
      const certificate = bare && canBeSealed(demands) ? sealed(bare) : bare;
      if (certificate === undefined || run.verdict !== "holds") return { run, own, certificate };
      const { written, message } = settle(plan, certificate, options, own.length === 0);
      if (message !== undefined) own.push({ gate: "certificate", run: runs.length, message });
      return { run, own, certificate, written };
    };
    let judged = judge(answer);
    // Figures may be of a version that left out fewer steps: then they are those of a search with all.
    const kept = judged.certificate && options.certificates?.of(judged.certificate);
    const isOfModel = kept !== undefined && kept.digest === judged.certificate?.digest;
    const isCountedOtherwise = judged.own.some(
      ({ gate }) => gate === "counts" || (gate === "certificate" && isOfModel),
    );
    const whole = isCountedOtherwise && !options.isCertifying ? wholePlan(plan) : undefined;
    if (whole !== undefined) {
      const settings = { workers, isQuiet, signal, budget: file.config.budget ?? {} };
      const { value } = await pipeline([{ plan: whole, budget }], settings).next();
      const again = judge(value as Run);
      if (again.own.length === 0) judged = again;
    }
    const { run, own, certificate, written } = judged;
    if (certificate !== undefined) known.push(certificate);
    if (written !== undefined) certified.push(written);
    runs.push(run);
    failures.push(...own);
    sources.push(await sourceOf(plan, run, tool, ending));
    say(runText(run, { width: terminalWidth(), paint, hasCoverage: false }) + gateText(own, paint));
  }
  for (const log of suite.logs) {
    const answer = await runLog(log, { signal: ending, isQuiet });
    const { run, failures: found } = applyGates(answer.run, {});
    const own = found.map((failure): GateFailure => ({ ...failure, run: runs.length }));
    runs.push(run);
    failures.push(...own);
    sources.push({ ...answer.place, file: fromRoot(answer.place.file), actions: {}, traces: [] });
    say(runText(run, { width: terminalWidth(), paint, hasCoverage: false }) + gateText(own, paint));
  }
  for (const { mutant, plans } of suite.mutants) {
    const runsAt = [];
    for (const { at } of plans) runsAt.push({ at, run: await next() });
    const tried: TriedMutant = { mutant, runs: runsAt };
    mutants.push(tried);
    failures.push(
      ...unexpectedResults(tried).map((message): GateFailure => ({ gate: "mutants", run: null, message })),
    );
    say(matrixText(tried, paint));
  }
  clock.stop();
  const orphans = signal.aborted ? [] : (options.certificates?.leftOver(known) ?? []);
  failures.push(...orphans.map((message): GateFailure => ({ gate: "certificate", run: null, message })));

  const parts = { runs, mutants, failures };
  const isInterrupted = runsOf(parts).some(({ limit }) => limit === "interrupted");
  const exitCode = isInterrupted ? INTERRUPTED : outcomeCode(parts);
  const outcome: Outcome = { tool, verdict: outcomeVerdict(parts), exitCode, ...parts, certified };
  say(outcomeText(outcome, (performance.now() - start) / 1000, paint));
  return { outcome, sources };
}

/** What is known of a run before it begins. */
interface Expected {
  readonly digest?: string | undefined;
  /** What it comes to, if its certificate stands for the search. */
  readonly run?: Run;
}

/** Looks which runs need no search. */
async function recall(
  runs: Suite["runs"],
  { certificates, isFresh, isMerging }: CiOptions,
  signal: AbortSignal,
): Promise<readonly Expected[]> {
  const all: Expected[] = [];
  for (const { plan, demands, certifiedAs } of runs) {
    const kept = isFresh || isMerging ? undefined : certificates?.of(certifiedRunOf(plan, certifiedAs));
    if (kept === undefined || !canBeSealed(demands) || !isSealed(kept)) {
      all.push({});
      continue;
    }
    const digest = await digestOf(plan, signal);
    const isSame = digest === kept.digest && !(await reachesBeyondDigest(plan.origin));
    all.push(isSame ? { digest, run: recalled(plan, kept) } : { digest });
  }
  return all;
}

/**
 * The digest of a run's model; none after an interrupt, which ends the program that bundles a model's code as well.
 * A `standing` certificate of the first release keeps its own, weaker digest. It has no seal, so it never replaces a search.
 */
async function digestOf(
  { origin, instance }: PlannedRun,
  signal: AbortSignal,
  standing?: Certificate,
): Promise<string | undefined> {
  try {
    if (signal.aborted) return undefined;
    const digest = `sha256:${await modelDigest(origin, instance)}`;
    if (standing === undefined || standing.seal !== undefined || standing.digest === digest) return digest;
    return (await isReleasedDigest(origin, standing.digest.replace("sha256:", "")))
      ? standing.digest
      : digest;
  } catch (error) {
    // It may have ended before this one hears of the interrupt.
    await wait(INTERRUPT_MILLISECONDS);
    if (signal.aborted) return undefined;
    throw error;
  }
}

/** Holds a run that holds against the certificate that is kept of it, or writes that if the run passes the other gates. */
function settle(
  plan: PlannedRun,
  certificate: Certificate,
  { certificates, isCertifying }: CiOptions,
  passes: boolean,
): { readonly written?: string; readonly message?: string } {
  if (certificates === undefined) return {};
  const kept = certificates.of(certificate);
  const isDue = isCertifying && certificate.seal !== undefined && kept !== undefined && !isSealed(kept);
  const objection = certificates.objection(certificate) ?? (isDue ? "it is of another build" : undefined);
  if (objection === undefined) return {};
  if (isCertifying && passes) {
    try {
      return { written: certificates.write(certificate) };
    } catch (error) {
      return { message: `${objection}; it cannot be written (${(error as Error).message})` };
    }
  }
  const mayBeReleased = kept?.digest === certificate.digest && kept.seal === undefined;
  const change = mayBeReleased ? changeSinceRelease(plan) : undefined;
  const remedy = `${change === undefined ? "" : `${change}; `}\`muchado ci --certify\` writes it`;
  return { message: `${objection}; ${remedy}${passes ? "" : " once the run passes the other gates"}` };
}

/** Where a run's model stands, and its counterexamples, if there is something to point at. */
async function sourceOf(
  plan: PlannedRun,
  run: Run,
  tool: Outcome["tool"],
  signal: AbortSignal,
): Promise<RunSource> {
  const violations = findingsOf(run.properties).filter(({ verdict }) => verdict === "violated");
  const origin = { tool, target: run.target, repeat: run.repeat };
  const patience = withGrace(signal);
  const traces: TraceDocument[] = [];
  for (const finding of violations) {
    const trace = await unlessBrokenOff(documenting(plan.instance, finding, origin), patience);
    if (trace !== undefined) traces.push(trace);
  }
  return { file: fileOf(plan), actions: violations.length > 0 ? placesOfActions(plan.instance) : {}, traces };
}
