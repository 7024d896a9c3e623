/** What all kinds of expression share: tokens, paths, and the placeholders `#name` and `:value`. */

import { type AttributeValue, type Item, MAX_DEPTH } from "./attribute-value.ts";
import { type Path, requireDisjointPaths } from "./document-path.ts";
import type { RequestParameters } from "./parameters.ts";
import { type Named, ownValue } from "./records.ts";
import { rejectAsInvalid } from "./refusal.ts";

const MAX_EXPRESSION_BYTES = 4096;
/** DynamoDB allows this many operators in an expression, so no valid one is nested more deeply. */
const MAX_NESTING = 300;
const KEYWORDS = /^(?:ADD|AND|BETWEEN|DELETE|IN|NOT|OR|SET)$/i;

/** The expressions of one request, which share its placeholders. */
export class Expressions {
  readonly #parameters: RequestParameters;
  readonly #names: Named<unknown>;
  readonly #values: Item;
  readonly #used = new Set<string>();

  constructor(parameters: RequestParameters) {
    for (const name of ["ExpressionAttributeNames", "ExpressionAttributeValues"]) {
      const placeholders = parameters.record(name);
      if (placeholders && Object.keys(placeholders).length === 0)
        rejectAsInvalid(`${name} must not be empty`);
    }
    this.#parameters = parameters;
    this.#names = parameters.record("ExpressionAttributeNames") ?? {};
    this.#values = parameters.item("ExpressionAttributeValues") ?? {};
  }

  /** Parses the whole of the expression in a parameter; `undefined` if the request has none. */
  parse<T>(parameter: string, parse: (reader: ExpressionReader) => T): T | undefined {
    const text = this.#parameters.text(parameter);
    if (text === undefined) return undefined;
    const reader = new ExpressionReader(parameter, text, this);
    const parsed = parse(reader);
    if (reader.peek() !== undefined) reader.rejectToken();
    return parsed;
  }

  useName(placeholder: string): unknown {
    this.#used.add(`name ${placeholder}`);
    return ownValue(this.#names, placeholder);
  }

  useValue(placeholder: string): AttributeValue | undefined {
    this.#used.add(`value ${placeholder}`);
    return ownValue(this.#values, placeholder);
  }

  /** To be called after all expressions have been parsed. */
  requireAllPlaceholdersUsed(): void {
    const unused = [
      ...Object.keys(this.#names).map((placeholder) => `name ${placeholder}`),
      ...Object.keys(this.#values).map((placeholder) => `value ${placeholder}`),
    ].find((placeholder) => !this.#used.has(placeholder));
    if (unused !== undefined) rejectAsInvalid(`The ${unused} is unused in the expressions`);
  }
}

/** A cursor in the tokens of one expression. Its methods throw a `Refusal` where the expression is malformed. */
export class ExpressionReader {
  readonly #parameter: string;
  readonly #expressions: Expressions;
  readonly #tokens: readonly string[];
  #position = 0;
  #nesting = 0;

  constructor(parameter: string, text: string, expressions: Expressions) {
    this.#parameter = parameter;
    this.#expressions = expressions;
    if (Buffer.byteLength(text) > MAX_EXPRESSION_BYTES) this.reject("it is longer than 4 KB");
    this.#tokens = text.match(/[#:]?\w+|<>|<=|>=|[^ \t\r\n]/g) ?? [];
  }

  reject(problem: string): never {
    return rejectAsInvalid(`Invalid ${this.#parameter}: ${problem}`);
  }

  rejectToken(): never {
    const token = this.peek();
    return this.reject(token === undefined ? "it ends too early" : `syntax error at "${token}"`);
  }

  peek(ahead = 0): string | undefined {
    return this.#tokens[this.#position + ahead];
  }

  /** Moves past the next token if it is one of `words`, in any case, and returns that word. */
  take<const T extends string>(...words: readonly T[]): T | undefined {
    const token = this.peek()?.toUpperCase();
    const word = words.find((one) => one === token);
    if (word !== undefined) this.#position++;
    return word;
  }

  expect<const T extends string>(...words: readonly T[]): T {
    return this.take(...words) ?? this.rejectToken();
  }

  /** Moves past the name of a function, if a call of one of `names` comes next. Unlike keywords, these must be in lower case. */
  takeFunction<const T extends string>(...names: readonly T[]): T | undefined {
    const name = this.peek(1) === "(" ? names.find((one) => one === this.peek()) : undefined;
    if (name !== undefined) this.#position++;
    return name;
  }

  /** Moves past a placeholder for a value, if one comes next, and returns the value. */
  takeValue(): AttributeValue | undefined {
    const token = this.peek();
    if (token === undefined || !/^:\w/.test(token)) return undefined;
    this.#position++;
    return this.#expressions.useValue(token) ?? this.reject(`the value ${token} is not defined`);
  }

  /** How many tokens ahead the parenthesis at `ahead` is closed; `Infinity` if it never is. */
  closingOf(ahead: number): number {
    let open = 0;
    for (let at = ahead; this.peek(at) !== undefined; at++) {
      open += Number(this.peek(at) === "(") - Number(this.peek(at) === ")");
      if (open === 0) return at;
    }
    return Number.POSITIVE_INFINITY;
  }

  parenthesized<T>(read: () => T): T {
    this.expect("(");
    if (this.peek() === "(" && this.peek(this.closingOf(0) + 1) === ")")
      this.reject("it has redundant parentheses");
    if (++this.#nesting > MAX_NESTING) this.reject("it is nested too deeply");
    const inside = read();
    this.#nesting--;
    this.expect(")");
    return inside;
  }

  commaSeparated<T>(read: () => T): T[] {
    const elements = [read()];
    while (this.take(",")) elements.push(read());
    return elements;
  }

  path(): Path {
    const path: (string | number)[] = [this.#name()];
    for (let sign = this.take(".", "["); sign !== undefined; sign = this.take(".", "[")) {
      path.push(sign === "." ? this.#name() : this.#listPosition());
    }
    if (path.length > MAX_DEPTH) this.reject(`a path has more than ${MAX_DEPTH} levels`);
    return path;
  }

  #name(): string {
    const token = this.peek() ?? "";
    if (!/^(?:#\w|[a-z])/i.test(token) || KEYWORDS.test(token)) this.rejectToken();
    if (this.peek(1) === "(") this.reject(`the function ${token} is unknown or not allowed here`);
    this.#position++;
    const name = token.startsWith("#") ? this.#expressions.useName(token) : token;
    return typeof name === "string" && name !== "" ? name : this.reject(`the name ${token} is not defined`);
  }

  #listPosition(): number {
    const token = this.peek() ?? "";
    if (!/^\d{1,10}$/.test(token)) this.rejectToken();
    this.#position++;
    this.expect("]");
    return Number(token);
  }
}

export function parseProjection(reader: ExpressionReader): Path[] {
  const paths = reader.commaSeparated(() => reader.path());
  requireDisjointPaths(paths);
  return paths;
}
