/**
 * Formats the outcome of `muchado ci` as JUnit XML: a suite for each run, with a case for the search, each property and each
 * failed gate.
 */

import { DEFAULT_VIOLATION_MESSAGE } from "../../modelling/model/violation.ts";
import type { GateFailure } from "../../verdicts/gate/gates.ts";
import {
  type MutantWithRuns,
  mutantResultOf,
  unexpectedMutantRunMessages,
} from "../../verdicts/gate/mutants.ts";
import { incompleteProofReason } from "../../verdicts/judge/proof.ts";
import {
  isRunUndecided,
  type PropertyResult,
  type Run,
  searchStopReasonText,
  unconfirmedViolationTexts,
} from "../../verdicts/judge/run.ts";
import { configurationText, runReportText } from "../runs/run-text.ts";
import { sweepSummaryUnlessViolated } from "../runs/sweep-text.ts";
import { createTerminalStyler } from "../text/paint.ts";
import { type XmlElement, xmlDocument, xmlElement } from "../text/xml.ts";
import { type CiReport, runTitle } from "./pipeline-report.ts";

/** How a case ended, unless it passed. */
type End = { readonly kind: "skipped" | "error" | "failure"; readonly type: string; readonly text: string };

interface Case {
  readonly name: string;
  readonly classname: string;
  readonly seconds: number;
  readonly end: End | undefined;
}

interface Suite {
  readonly name: string;
  readonly cases: readonly Case[];
  readonly seconds: number;
  readonly properties: { readonly [name: string]: string | number };
  /** The run's text report. */
  readonly output: string | undefined;
}

/** One document that the schema of Jenkins' JUnit reader accepts. */
export function junitXml({ outcome, startedAt }: CiReport): string {
  const { runs, mutants, failures } = outcome;
  const ofMutants = mutants.flatMap(unexpectedMutantRunMessages);
  const suites = [
    ...runs.map((run, i) =>
      suiteOfRun(
        run,
        failures.filter((failure) => failure.run === i),
      ),
    ),
    ...(mutants.length > 0 ? [suiteOfMutants(mutants)] : []),
    ...suiteOfGates(failures.filter(({ run, message }) => run === null && !ofMutants.includes(message))),
  ];
  const all = suites.flatMap(({ cases }) => cases);
  const nameOf = uniqueCaseNamer();
  const totals = {
    name: "muchado",
    tests: all.length,
    failures: numberOf(all, "failure"),
    errors: numberOf(all, "error"),
    time: seconds(suites.reduce((sum, suite) => sum + suite.seconds, 0)),
  };
  const timestamp = startedAt.toISOString().slice(0, 19);
  return xmlDocument(
    xmlElement("testsuites", totals, ...suites.map((suite, i) => print(suite, { id: i, timestamp, nameOf }))),
  );
}

/** Makes the names of cases unique. JUnit readers identify a case by its class and name, so a repeated pair gets a number. */
function uniqueCaseNamer(): (one: Case) => string {
  const seen = new Map<string, number>();
  return ({ classname, name }) => {
    const key = JSON.stringify([classname, name]);
    const number = (seen.get(key) ?? 0) + 1;
    seen.set(key, number);
    return number === 1 ? name : `${name} #${number}`;
  };
}

/**
 * The class name of a target: `models/lease.ts` becomes `models.lease`. Readers take everything before the last dot for a
 * package, so dots within a name are replaced.
 */
function classOf(target: string): string {
  const parts = target
    .replace(/\.(?:[cm]?[jt]s|ado)(?=:|$)/, "")
    .split(/[/\\]/)
    .filter((part) => !["", ".", ".."].includes(part));
  return parts.map((part) => part.replaceAll(".", "_")).join(".");
}

function suiteOfRun(run: Run, failures: readonly GateFailure[]): Suite {
  const name = runTitle(run);
  const { bounds, faults, states, transitions, depth, workers } = run;
  const classname = classOf(run.target) + configurationText(run);
  // The properties of a sweep are undecided unless one is violated.
  const results = sweepSummaryUnlessViolated(run) ? [] : run.properties;
  const asked = results.map((property): Case => {
    return { name: property.name, classname, seconds: 0, end: endOf(property, run) };
  });
  const skipped = (run.skipped ?? []).map((name): Case => {
    return { name, classname, seconds: 0, end: { kind: "skipped", type: "skip", text: "not checked" } };
  });
  const gates = [...new Set(failures.map(({ gate }) => gate))].map((gate): Case => {
    const text = failures.filter((failure) => failure.gate === gate).map(({ message }) => message);
    const end: End = { kind: "failure", type: gate, text: text.join("\n") };
    return { name: `gate: ${gate}`, classname, seconds: 0, end };
  });
  return {
    name,
    cases: [
      {
        name: run.proof
          ? "the proof is complete"
          : run.sweep
            ? "the sweep has an answer"
            : "the search was not cut short",
        classname,
        seconds: run.seconds,
        end: endOfSearch(run),
      },
      ...asked,
      ...skipped,
      ...gates,
    ],
    seconds: run.seconds,
    properties: {
      ...prefixKeys("bound", bounds),
      ...prefixKeys("fault", faults),
      states,
      transitions,
      depth,
      workers,
      repeat: run.repeat,
    },
    output: runReportText(run, {
      width: undefined,
      paint: createTerminalStyler(false),
      hasCoverage: false,
      isVerbose: true,
    }),
  };
}

function prefixKeys(prefix: string, values: { readonly [name: string]: number }): { [name: string]: number } {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [`${prefix} ${name}`, value]));
}

/** The result of the search itself. A search that stops at a counterexample passes. */
function endOfSearch(run: Run): End | undefined {
  const { failure, limit, proof } = run;
  if (failure !== null) {
    const text = failure.step === null ? failure.message : `${failure.message}\nat the step ${failure.step}`;
    return { kind: "error", type: "failure", text };
  }
  if (!isRunUndecided(run)) return undefined;
  if (proof !== undefined && limit === null)
    return { kind: "failure", type: proof.verdict, text: incompleteProofReason(proof) };
  return {
    kind: "skipped",
    type: "inconclusive",
    text: `inconclusive: ${unconfirmedViolationTexts(run)[0] ?? searchStopReasonText(limit)}`,
  };
}

function endOf({ verdict, why, trace, isKnown }: PropertyResult, { expected }: Run): End | undefined {
  switch (verdict) {
    case "holds":
      return undefined;
    case "violated": {
      if (expected === "violated") return undefined;
      if (isKnown)
        return {
          kind: "skipped",
          type: "known",
          text: `violated in known ways: ${why ?? DEFAULT_VIOLATION_MESSAGE}`,
        };
      const steps = trace?.steps.map(({ label }, i) => `${i + 1}  ${label}`) ?? [];
      const text = [why ?? DEFAULT_VIOLATION_MESSAGE, ...steps].join("\n");
      return { kind: "failure", type: "violated", text };
    }
    case "inconclusive":
      return {
        kind: "skipped",
        type: "inconclusive",
        text: "inconclusive: the search ended before it was known",
      };
    case "vacuous":
      return { kind: "skipped", type: "vacuous", text: why ?? "never witnessed" };
  }
}

function suiteOfMutants(mutants: readonly MutantWithRuns[]): Suite {
  const cases = mutants.map((tried): Case => {
    const { mutant, runs } = tried;
    const seconds = runs.reduce((sum, { run }) => sum + run.seconds, 0);
    return {
      name: mutant.model.name,
      classname: `mutants of ${classOf(mutant.of)}`,
      seconds,
      end: endOfMutant(tried),
    };
  });
  const all = cases.reduce((sum, one) => sum + one.seconds, 0);
  return { name: "mutants", cases, seconds: all, properties: {}, output: undefined };
}

function endOfMutant(tried: MutantWithRuns): End | undefined {
  const fates = tried.runs.map(({ run }) => mutantResultOf(run));
  const text = unexpectedMutantRunMessages(tried).join("\n");
  if (fates.includes("failed")) {
    const failures = tried.runs.flatMap(({ run }) => run.failure?.message ?? []);
    return { kind: "error", type: "failure", text: failures.join("\n") };
  }
  if (fates.includes("inconclusive")) {
    const text = "inconclusive: a search ended before it was known whether the mutant is caught";
    return { kind: "skipped", type: "inconclusive", text };
  }
  return text === "" ? undefined : { kind: "failure", type: "mutants", text };
}

function suiteOfGates(failures: readonly GateFailure[]): Suite[] {
  if (failures.length === 0) return [];
  const cases = failures.map(({ gate, message }): Case => {
    const end: End = { kind: "failure", type: gate, text: message };
    return { name: `gate: ${gate}`, classname: "muchado ci", seconds: 0, end };
  });
  return [{ name: "gates", cases, seconds: 0, properties: {}, output: undefined }];
}

function print(
  { name, cases, seconds: time, properties, output }: Suite,
  {
    id,
    timestamp,
    nameOf,
  }: { readonly id: number; readonly timestamp: string; readonly nameOf: (one: Case) => string },
): XmlElement {
  const counts = {
    tests: cases.length,
    failures: numberOf(cases, "failure"),
    errors: numberOf(cases, "error"),
    skipped: numberOf(cases, "skipped"),
  };
  const pairs = Object.entries(properties).map(([key, value]) =>
    xmlElement("property", { name: key, value }),
  );
  return xmlElement(
    "testsuite",
    { name, ...counts, time: seconds(time), timestamp, id },
    ...(pairs.length > 0 ? [xmlElement("properties", {}, ...pairs)] : []),
    ...cases.map((one) => printCase({ ...one, name: nameOf(one) })),
    ...(output === undefined ? [] : [xmlElement("system-out", {}, output)]),
  );
}

function printCase({ name, classname, seconds: time, end }: Case): XmlElement {
  const attributes = { name, classname, time: seconds(time) };
  if (end === undefined) return xmlElement("testcase", attributes);
  const { kind, type, text } = end;
  const [message = ""] = text.split("\n");
  const details = kind === "skipped" ? {} : { type, message };
  return xmlElement("testcase", attributes, xmlElement(kind, details, text));
}

function numberOf(cases: readonly Case[], kind: End["kind"]): number {
  return cases.filter(({ end }) => end?.kind === kind).length;
}

const seconds = (value: number): string => value.toFixed(3);
