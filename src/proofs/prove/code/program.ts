/** Turns the real functions and objects of a running program into symbolic values. The prover reads the very code that a search runs. */

import { types } from "node:util";
import type { AnyNode, Function as FunctionNode, TryStatement } from "acorn";
import { findOuterVariableWrite } from "../../../base/javascript/outer-writes.ts";
import { allSyntaxNodesIn } from "../../../base/javascript/syntax-tree.ts";
import { type AnySchemaType, MutablePartType, Scalar } from "../../../modelling/schema/drafts/type.ts";
import { literal, type Term, TRUE } from "../logic/term.ts";
import { callSymbolicWithThis, type ModelFunctionDescription, SymbolicFunction } from "../values/callable.ts";
import {
  NON_STATE_MUTATION_MESSAGE,
  noteBranchWatchpoint,
  refuseToProve,
  symbolicExecution,
  Unprovable,
} from "../values/execution.ts";
import { ALLOCATED_BEFORE_PROOF, LoopEffectJournal, MutableCell } from "../values/journal.ts";
import { SymbolicArray } from "../values/list.ts";
import { numberValue } from "../values/numbers.ts";
import { SymbolicRecord } from "../values/record.ts";
import { OpaqueValue, type Value } from "../values/value.ts";
import { SymbolicLocalMap } from "./collections/local-map.ts";
import { SymbolicLocalSet } from "./collections/local-set.ts";
import { declarePatternVariables, evaluateExpression } from "./expressions.ts";
import { symbolicGlobalNamed } from "./globals.ts";
import { sliceList } from "./lists.ts";
import { type ConcreteFunction, reflectFunction } from "./reflection.ts";
import { type EnclosingFunction, LexicalScope } from "./scope.ts";
import { executeFunctionBody } from "./statements.ts";

export class SymbolicValueLifter {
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
    if (Object(real) !== real) return new OpaqueValue(`the ${typeof real} ${String(real)}`, typeof real);
    if (!this.#values.has(real)) {
      this.#values.set(real, new OpaqueValue("an object that contains itself"));
      this.#values.set(
        real,
        LoopEffectJournal.outside(() => this.#known(real as object) ?? this.#objectValue(real as object)),
      );
    }
    return this.#values.get(real);
  }

  /** The real types that the code has named so far. */
  get namedTypes(): AnySchemaType[] {
    return [...this.#values.keys()].filter(
      (real) => real instanceof Scalar || real instanceof MutablePartType,
    );
  }

  /** Whether the code has named an object without a prototype, which is read as a plain one. */
  get hasBareObject(): boolean {
    return [...this.#values].some(
      ([real, value]) => value instanceof SymbolicRecord && Object.getPrototypeOf(real) === null,
    );
  }

  /**
   * The getter of a module's export, without the `try` that test runners put around it. That catches the error of a variable that is not
   * yet set, and all are set by now.
   */
  exportOf(getter: ConcreteFunction): Value {
    return new Closure(() => {
      const { syntax, ...rest } = this.#readFunction(getter);
      const [first, ...others] = syntax.body.type === "BlockStatement" ? syntax.body.body : [];
      const isGuarded = first?.type === "TryStatement" && others.length === 0 && isPlainExport(first);
      return { ...rest, syntax: isGuarded ? { ...syntax, body: first.block } : syntax };
    });
  }

  #objectValue(real: object): Value {
    if (hasProxy(real)) return new OpaqueValue("a proxy", typeof real);
    if (Symbol.isConcatSpreadable in real)
      refuseToProve("a proof cannot follow an object with Symbol.isConcatSpreadable");
    if (types.isBoxedPrimitive(real)) return new OpaqueValue("a boxed value");
    if (typeof real === "function") return new Closure(() => this.#readFunction(real as ConcreteFunction));
    const fields = Object.getOwnPropertyDescriptors(real);
    const names = Reflect.ownKeys(fields).filter((name) => !(Array.isArray(real) && name === "length"));
    const isData = names.every(
      (name) => typeof name === "string" && "value" in fields[name]! && fields[name].enumerable,
    );
    const kind = builtInClassOf(real);
    if (Array.isArray(real)) {
      const isDense = names.length === real.length && names.every((name, i) => name === String(i));
      if (!isData || !isDense || kind !== "Array") return new OpaqueValue("an array with holes or fields");
      return SymbolicArray.of(real.map((item) => this.valueOf(item)))
        .noted()
        .frozen();
    }
    const listOf = (items: Value[]): SymbolicArray => SymbolicArray.of(items).frozen();
    if (names.length === 0 && kind === "Set" && types.isSet(real))
      return new SymbolicLocalSet(listOf([...real].map((item) => this.valueOf(item))));
    if (names.length === 0 && kind === "Map" && types.isMap(real))
      return new SymbolicLocalMap(
        listOf(
          [...real].map(([key, value]) => SymbolicLocalMap.entry(this.valueOf(key), this.valueOf(value))),
        ),
      );
    if (!isData || kind !== "Object") return new Instance(real, this);
    return new SymbolicRecord(
      Object.entries(real).map(([name, field]) => [name, this.valueOf(field)]),
    ).frozen();
  }

  /** Reads the syntax and the closure of a real function.  @throws Unprovable if the interpreter cannot follow it */
  #readFunction(real: ConcreteFunction): Definition {
    const reflection =
      reflectFunction(real) ??
      refuseToProve(
        `a proof cannot follow ${real.name || "this function"}, which has no source in JavaScript`,
      );
    if (reflection.isInWith)
      refuseToProve(`a proof cannot follow ${real.name || "a function"} within a with statement`);
    // Such a line need not run to do harm: after `sizes ??= …` has run at the first bounds, a proof and its check would both
    // take that value for the one of all sizes.
    const write = findOuterVariableWrite(reflection.syntax);
    if (write !== undefined) throw new Unprovable(reflection.placeOf(write), NON_STATE_MUTATION_MESSAGE);
    const scopeOf = (name: string) => reflection.scopes.find((one) => Object.hasOwn(one, name));
    const surroundings: EnclosingFunction = {
      find: (name) => {
        const scope = scopeOf(name);
        if (name === reflection.syntax.id?.name)
          refuseToProve(`a proof cannot follow ${name}, which is another value outside this function`);
        if (reflection.isOfEval())
          refuseToProve(`a proof cannot tell what ${name} means in a function that eval has made`);
        if (reflection.isHidden(name))
          refuseToProve(`a proof cannot tell whether ${name} is the function around this one: rename that`);
        if (scope && scope[name] === undefined && reflection.mayBeUnset(name))
          symbolicExecution.doubts.add("unset");
        return new MutableCell(
          scope ? this.valueOf(scope[name]) : symbolicGlobalNamed(name),
          ALLOCATED_BEFORE_PROOF,
        );
      },
      placeOf: reflection.placeOf,
      close: (syntax, scope) => new Closure(() => ({ syntax, scope })),
    };
    const name = reflection.syntax.id?.name ?? "";
    // In a declaration the name means the outer variable, in an expression the function itself, and both have the same text.
    const isAmbiguous = (scopeOf(name) ?? { [name]: real })[name] !== real;
    return { syntax: reflection.syntax, scope: new LexicalScope(surroundings), isAmbiguous };
  }
}

/** A module or an instance of a class. Its fields are read when they are needed. */
class Instance extends OpaqueValue {
  override readonly isExact = true;
  readonly #real: object;
  readonly #program: SymbolicValueLifter;

  constructor(real: object, program: SymbolicValueLifter) {
    super(`an instance of ${real.constructor?.name ?? "a module"}`);
    this.#real = real;
    this.#program = program;
  }

  override read(key: Term): Value {
    if (key.literal === undefined) return super.read(key);
    const name = String(key.literal);
    const getter = getterOf(this.#real, name);
    if (getter === undefined || isBuiltIn(getter, name))
      return this.#program.valueOf(Reflect.get(this.#real, name));
    // The getter is interpreted, since it may count or read a clock, and one real call would then stand for all.
    const code = isModule(this.#real) ? this.#program.exportOf(getter) : this.#program.valueOf(getter);
    return callSymbolicWithThis(code, this, SymbolicArray.of([]));
  }
}

/** The name of the built-in class whose prototype `real` has. A test runner has its own `Array` and `Object`, so identity would not do. */
function builtInClassOf(real: object): string | undefined {
  const prototype: object = Object.getPrototypeOf(real) ?? Object.prototype;
  const owner: unknown = Object.getOwnPropertyDescriptor(prototype, "constructor")?.value;
  if (typeof owner !== "function" || owner.prototype !== prototype) return undefined;
  return /^function (\w+)\(\) \{ \[native code\] \}$/.exec(Function.prototype.toString.call(owner))?.[1];
}

const hasProxy = (real: object | null): boolean =>
  real !== null && (types.isProxy(real) || hasProxy(Object.getPrototypeOf(real)));

const isModule = (real: object): boolean =>
  Reflect.get(real, Symbol.toStringTag) === "Module" || "__esModule" in real;

/** Whether a statement is `try { return name; } catch {}`, or the same with `other.name`. */
function isPlainExport({ block, handler, finalizer }: TryStatement): boolean {
  const isSimple = ({ type }: AnyNode): boolean =>
    /^(BlockStatement|ReturnStatement|MemberExpression|Identifier|Literal)$/.test(type);
  return !finalizer && handler?.body.body.length === 0 && allSyntaxNodesIn(block).every(isSimple);
}

/** Whether a getter is built in, such as the `length` of a typed array. A bound function has no source either, but another name. */
const isBuiltIn = (getter: ConcreteFunction, name: string): boolean =>
  !types.isProxy(getter) && getter.name === `get ${name}` && reflectFunction(getter) === undefined;

function getterOf(real: object | null, name: string): ConcreteFunction | undefined {
  if (real === null) return undefined;
  const own = Object.getOwnPropertyDescriptor(real, name);
  return own === undefined ? getterOf(Object.getPrototypeOf(real), name) : own.get;
}

interface Definition {
  readonly syntax: FunctionNode;
  readonly scope: LexicalScope;
  /** Whether its name is another value outside it, so that the name may mean either. */
  readonly isAmbiguous?: boolean;
}

const MAX_NESTED_CALLS = 12;
const MAX_NOTED_CALLS = 8;

class Closure extends SymbolicFunction {
  readonly #define: () => Definition;
  #definition: Definition | undefined;
  #depth = 0;

  constructor(define: () => Definition) {
    super();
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

  override get source(): ModelFunctionDescription {
    const { syntax, scope } = this.#defined;
    const optional = syntax.params.findIndex(
      ({ type }) => type === "AssignmentPattern" || type === "RestElement",
    );
    return {
      key: scope.surroundings.placeOf(syntax).key,
      hasStatements: syntax.body.type === "BlockStatement",
      length: optional < 0 ? syntax.params.length : optional,
    };
  }

  call(self: Value, given: SymbolicArray): Value {
    const { place } = symbolicExecution;
    const { syntax, scope: outer, isAmbiguous } = this.#defined;
    const scope = new LexicalScope(outer);
    if (syntax.async || syntax.generator)
      refuseToProve("a proof cannot follow an async function or a generator");
    if (this.#depth >= MAX_NESTED_CALLS)
      refuseToProve("a proof cannot follow recursion of unknown depth: write a loop over an array");
    if (symbolicExecution.entered.length < MAX_NOTED_CALLS)
      symbolicExecution.entered.push(scope.surroundings.placeOf(syntax));
    // A conditional call counts as a branch of its own. If shared code makes the call, another caller may have covered that code's branch.
    if (symbolicExecution.path !== TRUE)
      noteBranchWatchpoint(
        "this function is called",
        () => TRUE,
        scope.surroundings.placeOf(syntax),
        "value",
      );
    if (syntax.type === "FunctionExpression" && syntax.id && !isAmbiguous)
      scope.declare(syntax.id.name, this, new MutableCell(this, ALLOCATED_BEFORE_PROOF));
    for (const parameter of syntax.params) scope.reserve(parameter);
    if (syntax.type !== "ArrowFunctionExpression") scope.declare("this", self);
    this.#depth++;
    try {
      for (const [i, parameter] of syntax.params.entries())
        declarePatternVariables(
          parameter,
          parameter.type === "RestElement" ? sliceList(given, literal(i)) : given.at(literal(i)),
          scope,
        );
      return syntax.body.type === "BlockStatement"
        ? executeFunctionBody(syntax.body, new LexicalScope(scope))
        : evaluateExpression(syntax.body, scope);
    } catch (error) {
      if (!(error instanceof Unprovable) || error.hasPlace || place.locate() === undefined) throw error;
      throw new Unprovable(
        place,
        `in this function${scope.surroundings.placeOf(syntax).isOfModel() ? "" : " of Muchado"}, ${error.message}`,
      );
    } finally {
      this.#depth--;
    }
  }
}
