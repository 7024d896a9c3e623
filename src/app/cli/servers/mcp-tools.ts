/** The tools that the MCP server offers to assistants. */

import { createTerminalStyler } from "../../../reports/text/paint.ts";
import { EXIT_USAGE } from "../../../verdicts/judge/exit-codes.ts";
import type { SweepRanges } from "../../../verdicts/sweep/summary.ts";
import { type ChildOptions, checkInChild } from "../../runner/check-in-child.ts";
import type { CheckRequest, ProveOptions } from "../../runner/plan/request.ts";
import { type LaunchOptions, launchChild } from "../../runner/process/launch.ts";
import { noticeLine } from "../../runner/process/notices.ts";
import { formatMultiRunSummary, formatSingleRunReport } from "../output/print-runs.ts";

type ToolContext = LaunchOptions & { readonly folder: string };

export interface McpTool {
  readonly name: string;
  readonly description: string;
  /** A JSON Schema of the fields. */
  readonly inputSchema: object;
  /** Runs the tool on fields that match the schema. It writes its files to `folder`. */
  call(fields: never, context: ToolContext): Promise<McpToolResult>;
}

export interface McpToolResult {
  readonly text: string;
  readonly isError: boolean;
  /** Set if the text is of no use in part. */
  readonly isWhole?: boolean;
}

/** Clients give up on a call after 60 seconds. A search stops well before, and the whole check a little later. */
const STANDARD_LIMITS = { maxSeconds: 45, wholeSeconds: 50 };

interface TraceFields {
  readonly trace: string;
  readonly from?: number;
  readonly to?: number;
  readonly only?: string;
}

const text = (description: string): object => ({ type: "string", description });
const step = (description: string): object => ({ type: "integer", minimum: 0, description });
const numbers = (description: string): object => ({
  type: "object",
  additionalProperties: { type: "integer", minimum: 0 },
  description,
});
const fields = (named: object, ...required: string[]): object => ({
  type: "object",
  properties: named,
  required,
  additionalProperties: false,
});

const target = text("a name from `list`, or a model file (.ts, .js, .ado), perhaps with :export or :theorem");
const properties = { type: "array", items: { type: "string" }, description: "check these only" };
const maxSeconds = {
  type: "number",
  exclusiveMinimum: 0,
  description: `stop then; ${STANDARD_LIMITS.maxSeconds} unless given. More needs a longer timeout in the client`,
};
const verbose = {
  type: "boolean",
  description: "tell every assumption of a pass, and every field of a trace",
};
const trace = text("the file of a counterexample, as `check` or `prove` names it");

export const MCP_TOOLS: readonly McpTool[] = [
  {
    name: "check",
    description:
      "Checks a model of a replicated system exhaustively within its bounds: every reachable state. Answers whether its properties hold, with the figures of the search, or a shortest counterexample step by step and the file that holds it.",
    inputSchema: fields(
      {
        target,
        bounds: numbers("bounds of the model by name, such as nodes: 3; smaller ones are quicker"),
        faults: numbers("how often each fault can happen, by name"),
        properties,
        reduce: { enum: ["none", "all", "symmetry", "order", "symmetry,order"], description: "search less" },
        all: { type: "boolean", description: "go on after a violation, until every property is decided" },
        verbose,
        maxSeconds,
      },
      "target",
    ),
    call: checkInTime,
  },
  {
    name: "sweep",
    description:
      "Searches for a defect without being told its bounds: checks one choice of bounds and faults after another, cheapest first. Answers with a counterexample, or with the largest bounds that hold. Start here with a model that is new to you.",
    inputSchema: fields(
      {
        target,
        bounds: numbers("bounds to keep fixed; all others are varied"),
        faults: numbers("faults to keep fixed; all others are varied"),
        properties,
        maxSeconds,
      },
      "target",
    ),
    call: ({ bounds = {}, faults = {}, ...request }: CheckRequest, context) =>
      checkInTime(
        { ...request, sweeping: { bounds: bounds as SweepRanges, faults: faults as SweepRanges } },
        context,
      ),
  },
  {
    name: "prove",
    description:
      "Proves a model for all sizes by induction, from the conjuncts of its invariant. Answers proved; or with a step that breaks a conjunct from a state that satisfies them all, which a further conjunct must exclude; or with the open obligations and what to try. What is proved is kept, so call it again if the time is up.",
    inputSchema: fields(
      {
        target,
        bounds: numbers("bounds to fix; other sizes stand for any number"),
        faults: numbers("0 leaves a fault out; the others can happen any number of times"),
        properties: { ...properties, description: "prove these only, with all conjuncts" },
        infer: { type: "boolean", description: "look for the missing conjuncts; this needs a minute or two" },
        assumeInRange: {
          type: "boolean",
          description: "assume that no step gives a field a value outside its type",
        },
        verbose,
        maxSeconds,
      },
      "target",
    ),
    call: (
      { infer, assumeInRange, ...request }: CheckRequest & Pick<ProveOptions, "infer" | "assumeInRange">,
      context,
    ) => checkInTime({ ...request, proving: { infer, assumeInRange } }, context),
  },
  {
    name: "explain",
    description:
      "Tells a counterexample step by step: who did what, what changed, and the abstract object beside it. Long ones are best read in parts.",
    inputSchema: fields(
      {
        trace,
        from: step("begin at this step; 0 is the first state"),
        to: step("end at this step"),
        only: text("tell only what changes in this field of the state"),
      },
      "trace",
    ),
    call: ({ trace, from, to, only }: TraceFields, { signal }) =>
      command(signal, [
        "show",
        "--verbose",
        ...(from === undefined ? [] : [`--from=${from}`]),
        ...(to === undefined ? [] : [`--to=${to}`]),
        ...(only === undefined ? [] : [`--only=${only}`]),
        ...["--", trace],
      ]),
  },
  {
    name: "state",
    description: "Tells the whole state of a counterexample after a step.",
    inputSchema: fields({ trace, step: step("steps from the first state, which is 0") }, "trace", "step"),
    call: ({ trace, step }: TraceFields & { readonly step: number }, { signal }) =>
      command(signal, ["show", "--full", `--from=${step}`, `--to=${step}`, "--", trace]),
  },
  {
    name: "list",
    description: "Lists the models that can be checked by name, with their bounds.",
    inputSchema: fields({}),
    async call(_, { signal }) {
      return { ...(await command(signal, ["list", "--verbose"])), isWhole: true };
    },
  },
];

function checkInTime(
  { verbose = false, ...request }: CheckRequest & { readonly verbose?: boolean },
  { folder, ...options }: ToolContext,
): Promise<McpToolResult> {
  const { maxSeconds = STANDARD_LIMITS.maxSeconds } = request;
  const wholeSeconds = request.maxSeconds === undefined ? STANDARD_LIMITS.wholeSeconds : undefined;
  return check({ ...request, maxSeconds, out: folder }, { ...options, wholeSeconds }, verbose);
}

async function check(
  request: CheckRequest,
  options: ChildOptions,
  isVerbose: boolean,
): Promise<McpToolResult> {
  const reply = await checkInChild(request, options);
  if ("error" in reply) return { text: noticeLine(reply.error), isError: true };
  const { document, traceFiles, remarks, unwritten } = reply;
  const style = { width: undefined, paint: createTerminalStyler(false), isVerbose, hasCoverage: false };
  const runs = traceFiles.map((files, i) =>
    formatSingleRunReport(document.runs[i]!, files, document.runs.length, style),
  );
  const notices = unwritten === undefined ? remarks : remarks + noticeLine(unwritten);
  return {
    text: runs.join("") + formatMultiRunSummary(reply, style) + notices,
    isError: document.exitCode >= EXIT_USAGE,
  };
}

/** The output of a command that only shows something. */
async function command(signal: AbortSignal | undefined, words: readonly string[]): Promise<McpToolResult> {
  const { exitCode, stdout, stderr } = await launchChild("muchado.js", words, { signal });
  return { text: stdout + stderr, isError: exitCode === null || exitCode >= EXIT_USAGE };
}
