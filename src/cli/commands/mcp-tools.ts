/** What assistants can ask for, as data: each tool is a command line, told by fields in place of options. */

import type { CheckFileOptions } from "../../embed/check.ts";
import { optionsTyped } from "../../embed/check-file.ts";

export interface Tool {
  readonly name: string;
  readonly description: string;
  /** A JSON Schema of the fields. */
  readonly inputSchema: object;
  /** The words of the command for fields that the schema allows; `folder` is for files that it leaves. */
  words(fields: never, folder: string): readonly string[];
}

interface CheckFields extends CheckFileOptions {
  readonly target: string;
}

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
const fields = (properties: object, ...required: string[]): object => ({
  type: "object",
  properties,
  required,
  additionalProperties: false,
});

const trace = text("the file of a counterexample, as `check` names it");

export const TOOLS: readonly Tool[] = [
  {
    name: "check",
    description:
      "Checks a model of a replicated system exhaustively within its bounds: every reachable state. Answers whether its properties hold, with the figures of the search, or a shortest counterexample step by step and the file that holds it.",
    inputSchema: fields(
      {
        target: text(
          "a name from `list`, or a model file (.ts, .js, .ado), perhaps with :export or :theorem",
        ),
        bounds: numbers("bounds of the model by name, such as nodes: 3; smaller ones are quicker"),
        faults: numbers("how often each fault can happen, by name"),
        properties: { type: "array", items: { type: "string" }, description: "check these only" },
        reduce: { enum: ["none", "symmetry", "order", "symmetry,order"], description: "search less" },
        all: { type: "boolean", description: "go on after a violation, until every property is decided" },
        maxSeconds: { type: "number", exclusiveMinimum: 0, description: "stop then; 60 unless given" },
      },
      "target",
    ),
    words: ({ target, maxSeconds = 60, ...options }: CheckFields, folder) => [
      ...["check", "--quiet", `--out=${folder}`, ...optionsTyped({ ...options, maxSeconds })],
      ...["--", target],
    ],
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
    words: ({ trace, from, to, only }: TraceFields) => [
      "show",
      ...(from === undefined ? [] : [`--from=${from}`]),
      ...(to === undefined ? [] : [`--to=${to}`]),
      ...(only === undefined ? [] : [`--only=${only}`]),
      ...["--", trace],
    ],
  },
  {
    name: "state",
    description: "Tells the whole state of a counterexample after a step.",
    inputSchema: fields({ trace, step: step("steps from the first state, which is 0") }, "trace", "step"),
    words: ({ trace, step }: TraceFields & { readonly step: number }) => [
      ...["show", "--full", `--from=${step}`, `--to=${step}`, "--", trace],
    ],
  },
  {
    name: "list",
    description: "Lists the models that can be checked by name, with their bounds.",
    inputSchema: fields({}),
    words: () => ["list"],
  },
];
