/** Turns the real functions and objects of a running program into symbolic values. The prover reads the very code that a search runs. */

import type { Function as FunctionNode } from "acorn";
import type { Substitution } from "../logic/quantifiers.ts";
import { literal, type Term } from "../logic/term.ts";
import { Callable } from "../values/callable.ts";
import { execution, refuse, Unprovable } from "../values/execution.ts";
import { ANCIENT, Cell, Journal } from "../values/journal.ts";
import { List } from "../values/list.ts";
import { numberValue } from "../values/numbers.ts";
import { Fields } from "../values/record.ts";
import { Thing, type Value } from "../values/value.ts";
import { slice } from "./array-methods.ts";
import { declare, evaluate } from "./expressions.ts";
import { globalNamed } from "./globals.ts";
import { type RealFunction, reflect } from "./reflection.ts";
import { Scope, type Surroundings } from "./scope.ts";
import { runBody } from "./statements.ts";

export class Program {
  readonly #values = new Map<unknown, Value>();
  readonly #known: (real: object) => Value;

  /** @param known gives the values of the engine's own functions and objects, and `undefined` for any other */
  constructor(known: (real: object) => Value) {
    this.#known = known;
  }

  valueOf(real: unknown): Value {
    if (real === undefined || real === null) return real;
    if (typeof real === "boolean" || typeof real === "string") return literal(real);
    if (typeof real === "number" && (Number.isSafeInteger(real) || Math.abs(real) === Infinity))
      return numberValue(real);
    if (Object(real) !== real) return new Opaque(`the ${typeof real} ${String(real)}`, typeof real);
    if (!this.#values.has(real)) {
      this.#values.set(real, new Opaque("an object that contains itself"));
      this.#values.set(real, this.#known(real as object) ?? this.#objectValue(real as object));
    }
    return this.#values.get(real);
  }

  #objectValue(real: object): Value {
    if (typeof real === "function") return new Closure(() => this.#open(real as RealFunction), false);
    if (Array.isArray(real)) return List.of(Array.from(real, (item) => this.valueOf(item))).frozen();
    const prototype: unknown = Object.getPrototypeOf(real);
    const isPlain =
      prototype !== null &&
      Object.getPrototypeOf(prototype) === null &&
      Object.values(Object.getOwnPropertyDescriptors(real)).every(
        (field) => "value" in field && field.enumerable,
      );
    if (!isPlain) return new Instance(real, this);
    return new Fields(Object.entries(real).map(([name, field]) => [name, this.valueOf(field)])).frozen();
  }

  #open(real: RealFunction): Definition {
    const reflection =
      reflect(real) ??
      refuse(`a proof cannot follow ${real.name || "this function"}, which has no source in JavaScript`);
    const surroundings: Surroundings = {
      find: (name) => {
        const scope = reflection.scopes.find((one) => Object.hasOwn(one, name));
        return new Cell(
          scope ? this.valueOf(scope[name]) : name === real.name ? this.valueOf(real) : globalNamed(name),
          ANCIENT,
        );
      },
      locate: reflection.locate,
      close: (syntax, scope) => new Closure(() => ({ syntax, scope }), Journal.current !== undefined),
    };
    return { syntax: reflection.syntax, scope: new Scope(surroundings) };
  }
}

/** Something that a proof can pass around, but not use. */
export class Opaque extends Thing {
  readonly noun: string;
  override readonly type: string;

  constructor(noun: string, type = "object") {
    super();
    this.noun = noun;
    this.type = type;
  }

  override truth(): Term {
    return this.type === "object" ? super.truth() : refuse(`a proof cannot use ${this.noun}`);
  }
}

/** A module or an instance of a class. Its fields are read when they are needed. */
class Instance extends Thing {
  readonly noun: string;
  readonly #real: object;
  readonly #program: Program;

  constructor(real: object, program: Program) {
    super();
    this.noun = `an instance of ${real.constructor?.name ?? "a module"}`;
    this.#real = real;
    this.#program = program;
  }

  override read(key: Term): Value {
    return key.literal === undefined
      ? super.read(key)
      : this.#program.valueOf(Reflect.get(this.#real, String(key.literal)));
  }
}

interface Definition {
  readonly syntax: FunctionNode;
  readonly scope: Scope;
}

const MOST_NESTED_CALLS = 12;

class Closure extends Callable {
  readonly #define: () => Definition;
  #definition: Definition | undefined;
  /** Whether it may close over the variables of a loop that is being summarized. */
  readonly #isOfIteration: boolean;
  #depth = 0;

  constructor(define: () => Definition, isOfIteration: boolean) {
    super();
    this.#isOfIteration = isOfIteration;
    this.#define = define;
  }

  get #defined(): Definition {
    this.#definition ??= this.#define();
    return this.#definition;
  }

  get arity(): number {
    const { params } = this.#defined.syntax;
    return params.at(-1)?.type === "RestElement" ? Infinity : params.length;
  }

  override replaced(_replace: Substitution): Thing {
    return this.#isOfIteration ? refuse("a proof cannot keep a function that was made in a loop") : this;
  }

  call(self: Value, given: List): Value {
    const [{ place }, { syntax, scope: outer }] = [execution, this.#defined];
    const scope = new Scope(outer);
    if (syntax.async || syntax.generator) refuse("a proof cannot follow an async function or a generator");
    if (this.#depth >= MOST_NESTED_CALLS)
      refuse("a proof cannot follow recursion of unknown depth: write a loop over an array");
    if (syntax.type === "FunctionExpression" && syntax.id) scope.declare(syntax.id.name, this);
    if (syntax.type !== "ArrowFunctionExpression") scope.declare("this", self);
    this.#depth++;
    try {
      for (const [i, parameter] of syntax.params.entries())
        declare(
          parameter,
          parameter.type === "RestElement" ? slice(given, literal(i)) : given.at(literal(i)),
          scope,
        );
      return syntax.body.type === "BlockStatement"
        ? runBody(syntax.body.body, scope)
        : evaluate(syntax.body, scope);
    } catch (error) {
      if (!(error instanceof Unprovable) || error.hasPlace || place() === undefined) throw error;
      throw new Unprovable(place, `in this function of Muchado, ${error.message}`);
    } finally {
      this.#depth--;
    }
  }
}
