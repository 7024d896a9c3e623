/** Validates a configuration or a file of known violations against its JSON schema, and words the first error. */

import { Ajv2020, type ErrorObject, type ValidateFunction } from "ajv/dist/2020.js";
import { getOrCreate } from "../../base/get-or-create.ts";
import { mostRelevantSchemaError } from "../../base/schema-error.ts";
import { didYouMean } from "../../base/suggestion.ts";
import configSchema from "./config.schema.json" with { type: "json" };
import knownSchema from "./known.schema.json" with { type: "json" };

export interface SchemaProblem {
  /** Names and indices from the outermost value to the one that is wrong. */
  readonly path: readonly string[];
  /** What was expected, and what was found. */
  readonly message: string;
}

/** Each schema is compiled on first use. */
const validators = new Map<object, ValidateFunction>();

/** The first error in a configuration; `undefined` if it matches the schema. */
export const findConfigProblem = (value: unknown): SchemaProblem | undefined =>
  problemAgainst(configSchema, value);

/** The first error in a file of known violations, with its place; `undefined` if it matches the schema. */
export function findKnownViolationsProblem(value: unknown): string | undefined {
  const problem = problemAgainst(knownSchema, value);
  return problem && [jsonPathText(problem.path), problem.message].filter(Boolean).join(": ");
}

function problemAgainst(schema: object, value: unknown): SchemaProblem | undefined {
  const isValid = getOrCreate(validators, schema, () =>
    new Ajv2020({ verbose: true, allowUnionTypes: true, strictTypes: false }).compile(schema),
  );
  if (isValid(value)) return undefined;
  const first = mostRelevantSchemaError(isValid.errors!);
  return { path: pathOf(first), message: explain(first) };
}

/** `runs[2].bounds.nodes`; empty for the root. */
export function jsonPathText(path: readonly string[]): string {
  return path.map((part, i) => (/^\d+$/.test(part) ? `[${part}]` : `${i === 0 ? "" : "."}${part}`)).join("");
}

function pathOf({ instancePath, keyword, params }: ErrorObject): string[] {
  const path = instancePath
    .split("/")
    .slice(1)
    .map((part) => part.replaceAll("~1", "/").replaceAll("~0", "~"));
  return keyword === "additionalProperties" ? [...path, String(params.additionalProperty)] : path;
}

function explain({ keyword, params, data, parentSchema, message }: ErrorObject): string {
  const { title, properties = {} } = parentSchema as { title?: string; properties?: object };
  const found = describeGiven(data);
  switch (keyword) {
    case "additionalProperties": {
      const known = Object.keys(properties);
      const suggestion = didYouMean(String(params.additionalProperty), known);
      return `there is no such field; ${suggestion ?? `the fields are ${known.join(", ")}`}`;
    }
    case "required":
      return `the field ${params.missingProperty} is missing`;
    case "type":
      return `expected ${NOUNS[String(params.type)] ?? params.type}, found ${found}`;
    case "enum":
      return `expected ${(params.allowedValues as unknown[]).map(describeGiven).join(" or ")}, found ${found}`;
    case "const":
      return `expected ${describeGiven(params.allowedValue)}, found ${found}`;
    case "anyOf":
      return `expected ${title}, found ${found}`;
    case "pattern":
      return `expected ${title ?? `what matches ${params.pattern}`}, found ${found}`;
    case "minItems":
    case "minLength":
      return "it is empty";
    default:
      return `it ${message}, and is ${found}`;
  }
}

const NOUNS: { readonly [type: string]: string } = {
  string: "text",
  integer: "a whole number",
  number: "a number",
  array: "a list",
  object: "an object",
  boolean: "true or false",
};

const MAX_SHOWN = 60;

function describeGiven(value: unknown): string {
  if (Array.isArray(value)) return "a list";
  if (value === null) return "null";
  if (typeof value === "object") return "an object";
  if (typeof value === "function") return "a function";
  const text = typeof value === "string" ? JSON.stringify(value) : String(value);
  return text.length > MAX_SHOWN ? `${text.slice(0, MAX_SHOWN)}…` : text;
}
