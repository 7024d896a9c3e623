/**
 * Refuses code that may write to what was there before the proof. Such a line need not run to do harm: once
 * `options.quorum ??= …` has run at some bounds it is dead, and a proof and its check would both take that value for the one of
 * all sizes. So this follows objects through all lines of the model's functions and of those that they call, dead or not.
 */

import type { AnyNode, CallExpression, Function as FunctionNode, NewExpression, Pattern } from "acorn";
import { system, vocabulary } from "../../model/model.ts";
import { entry } from "../../schema/plain/entry.ts";
import { childrenOf } from "../../schema/plain/function-source.ts";
import { CHANGES_OUTSIDE, Unprovable } from "../values/execution.ts";
import { Aliases, fieldsOf, isCollection, type Key, Made, PRIVATE } from "./aliases.ts";
import type { RealFunction, Reflection } from "./reflection.ts";
import { namesIn } from "./scope.ts";

/** The variables at some line, within a real function. */
interface Context {
  readonly reflection: Reflection;
  readonly variables: ReadonlyMap<string, Aliases>;
  readonly result: Aliases;
}

/** What goes into all calls of a function, and what comes out. */
interface Signature {
  readonly parameters: readonly Aliases[];
  /** Gets the arguments as items. */
  readonly rest: Made;
  readonly result: Aliases;
}

interface Call {
  readonly self: Aliases;
  readonly given: readonly Aliases[];
  /** Whether any argument may be at any position, as after a spread. */
  readonly isShuffled?: boolean;
}

interface Site {
  readonly node: AnyNode;
  readonly context: Context;
}

const words = (text: string): ReadonlySet<string> => new Set(text.split(" "));

const METHODS = new Set([Array, Map, Set].flatMap(({ prototype }) => Object.getOwnPropertyNames(prototype)));
const CHANGING = words("add clear copyWithin delete fill pop push reverse set shift sort splice unshift");
const PICKING = words("at find findLast get pop shift");
/** They change their first argument. */
const ASSIGNING = new Set<unknown>([
  Object.assign,
  Object.defineProperties,
  Object.defineProperty,
  Reflect.defineProperty,
  Reflect.set,
]);
/** They copy what is in their first argument. */
const COPYING = new Set<unknown>([Array.from, Map, Object.fromEntries, Set]);

/** Its methods throw Unprovable. */
export class OuterWrites {
  readonly #reflect: (code: RealFunction) => Reflection | undefined;
  readonly #signatures = new Map<object, Signature | null>();
  readonly #selves = new Map<object, Aliases>();
  readonly #fields = new Map<object, Map<Key, Aliases>>();

  constructor(reflect: (code: RealFunction) => Reflection | undefined) {
    this.#reflect = reflect;
  }

  /** The `this` of a function. */
  selfOf(code: object): Aliases {
    return entry(this.#selves, code, () => new Aliases());
  }

  /** Follows a function.  @returns `null` for one of the engine or without source, and for any other object */
  follow(code: object): Signature | null {
    if (typeof code === "function" && !this.#signatures.has(code)) {
      const reflection = this.#reflect(code as RealFunction);
      this.#signatures.set(code, null);
      if (reflection?.placeOf(reflection.syntax).isOfModel())
        this.#define(code, reflection.syntax, { reflection, variables: new Map(), result: new Aliases() });
    }
    return this.#signatures.get(code) ?? null;
  }

  #define(code: object, syntax: FunctionNode, outer: Context): void {
    const { id, params, body } = syntax;
    const [parameters, rest, result] = [params.map(() => new Aliases()), new Made(), new Aliases()];
    this.#signatures.set(code, { parameters, rest, result });
    const variables = new Map(outer.variables);
    if (id && !variables.has(id.name)) variables.set(id.name, Aliases.of(code));
    if (syntax.type !== "ArrowFunctionExpression")
      variables.set("this", this.selfOf(code)).set("arguments", Aliases.of(rest));
    const context = within({ ...outer, variables, result }, [...params.flatMap(namesIn), ...hoistedIn(body)]);
    for (const [i, one] of params.entries())
      this.#assign(one, one.type === "RestElement" ? Aliases.of(rest) : parameters[i]!, context);
    result.include(this.#evaluate(body, context));
  }

  #evaluate(node: AnyNode, outer: Context): Aliases {
    const context = within(outer, declaredIn(node));
    const part = (inner: AnyNode | null | undefined): Aliases =>
      inner ? this.#evaluate(inner, context) : new Aliases();
    const assigned = (target: AnyNode, value: Aliases): Aliases => {
      this.#assign(target, value, context);
      return value;
    };
    switch (node.type) {
      case "Identifier":
        return variable(node.name, context);
      case "ThisExpression":
        return variable("this", context);
      case "MemberExpression":
        return this.#read(part(node.object), this.#keyOf(node.property, node.computed, context));
      case "ArrayExpression":
      case "ObjectExpression": {
        const made = new Made();
        for (const one of childrenOf(node)) {
          if (one.type === "SpreadElement") made.originals.include(part(one.argument));
          else if (one.type !== "Property") made.store(undefined, part(one));
          else made.store(this.#keyOf(one.key, one.computed, context), part(one.value));
        }
        return Aliases.of(made);
      }
      case "ArrowFunctionExpression":
      case "FunctionExpression":
      case "FunctionDeclaration": {
        const made = new Made();
        this.#define(made, node, context);
        return node.type === "FunctionDeclaration" ? assigned(node.id!, Aliases.of(made)) : Aliases.of(made);
      }
      case "CallExpression":
      case "NewExpression":
        return this.#evaluateCall(node, context);
      case "VariableDeclarator":
        return assigned(node.id, part(node.init));
      case "AssignmentExpression":
        return new Aliases().include(
          assigned(node.left, part(node.right)),
          ...(node.operator === "=" ? [] : [part(node.left)]),
        );
      case "UpdateExpression":
        return assigned(node.argument, new Aliases());
      case "UnaryExpression":
        if (node.operator === "delete" && node.argument.type === "MemberExpression")
          part(node.argument.object).each((object) => changed(object, node, context));
        part(node.argument);
        return new Aliases();
      case "ForInStatement":
      case "ForOfStatement": {
        const { left, right, body } = node;
        const items = this.#read(part(right), undefined);
        assigned(left.type === "VariableDeclaration" ? left.declarations[0]!.id : left, items);
        part(body);
        return new Aliases();
      }
      case "ReturnStatement":
        context.result.include(part(node.argument));
        return new Aliases();
      case "SpreadElement":
        return this.#read(part(node.argument), undefined);
      case "ConditionalExpression":
        part(node.test);
        return new Aliases().include(part(node.consequent), part(node.alternate));
      case "ChainExpression":
      case "LogicalExpression":
      case "SequenceExpression":
        return new Aliases().include(...childrenOf(node).map(part));
      default:
        childrenOf(node).forEach(part);
        return new Aliases();
    }
  }

  #keyOf(key: AnyNode, isComputed: boolean, context: Context): Key {
    if (key.type === "PrivateIdentifier") return PRIVATE;
    if (!isComputed && key.type === "Identifier") return key.name;
    this.#evaluate(key, context);
    return undefined;
  }

  #assign(target: AnyNode, value: Aliases, context: Context): void {
    switch (target.type) {
      case "Identifier":
        (context.variables.get(target.name) ?? refuseAt(target, context)).include(value);
        break;
      case "MemberExpression": {
        const key = this.#keyOf(target.property, target.computed, context);
        this.#evaluate(target.object, context).each((object) => {
          if (object instanceof Made) object.store(key, value);
          // A proof reads no field of a function. A field that is missing was never written, so its write is not dead.
          else if (typeof object !== "function" && (key === undefined || fieldsOf(object, key).length > 0))
            refuseAt(target, context);
        });
        break;
      }
      case "AssignmentPattern":
        this.#assign(target.left, this.#evaluate(target.right, context), context);
        this.#assign(target.left, value, context);
        break;
      case "RestElement":
        this.#assign(target.argument, Aliases.of(copyOf(value)), context);
        break;
      case "Property":
        this.#assign(
          target.value,
          this.#read(value, this.#keyOf(target.key, target.computed, context)),
          context,
        );
        break;
      default:
        for (const one of childrenOf(target)) {
          const isItem = one.type !== "Property" && one.type !== "RestElement";
          this.#assign(one, isItem ? this.#read(value, undefined) : value, context);
        }
    }
  }

  #read(objects: Aliases, key: Key): Aliases {
    const values = new Aliases();
    objects.each((object) => values.include(this.#field(object, key)));
    return values;
  }

  #field(object: object, key: Key): Aliases {
    const known = entry(this.#fields, object, () => new Map<Key, Aliases>());
    if (known.has(key)) return known.get(key)!;
    const [values, self] = [new Aliases(), Aliases.of(object)];
    known.set(key, values);
    if (object instanceof Made)
      return values.include(...object.stored(key), this.#read(object.originals, key));
    for (const { value, get } of fieldsOf(object, key))
      values.include(
        get === undefined ? Aliases.of(value) : this.#call(Aliases.of(get), { self, given: [] }),
      );
    return values;
  }

  #call(callee: Aliases, { self, given, isShuffled }: Call): Aliases {
    const [results, any] = [new Aliases(), new Aliases().include(...given)];
    callee.each((code) => {
      const signature = this.follow(code);
      if (signature === null) return;
      this.selfOf(code).include(self);
      signature.rest.store(undefined, any);
      for (const [i, one] of signature.parameters.entries())
        one.include(...(isShuffled ? [any] : given.slice(i, i + 1)));
      results.include(signature.result);
    });
    return results;
  }

  #evaluateCall(node: CallExpression | NewExpression, context: Context): Aliases {
    const member = node.callee.type === "MemberExpression" ? node.callee : undefined;
    const owner = this.#evaluate(member?.object ?? node.callee, context);
    const name = member && this.#keyOf(member.property, member.computed, context);
    const callee = member === undefined ? owner : this.#read(owner, name);
    const receiver = member === undefined ? new Aliases() : owner;
    const self =
      node.type === "NewExpression" ? Aliases.of(copyOf(this.#read(callee, "prototype"))) : receiver;
    const given = node.arguments.map((one) => this.#evaluate(one, context));
    const isShuffled = node.arguments.some(({ type }) => type === "SpreadElement");
    const [call, site] = [
      { self, given, isShuffled },
      { node, context },
    ];
    const results = this.#call(callee, call).include(this.#ofMethod(name ?? "", call, site));
    callee.each((code) =>
      results.include(this.#ofJavaScript(code, given, site), this.#ofEngine(code, given)),
    );
    return node.type === "NewExpression" ? results.include(self) : results;
  }

  /** What a method of JavaScript does. It is told by its name, since a part of the state or a type has no aliases. */
  #ofMethod(name: string, { self, given }: Call, { node, context }: Site): Aliases {
    const [first = new Aliases(), ...others] = given;
    const change = (objects: Aliases): void =>
      objects.each((object) => {
        if (object instanceof Made || isCollection(object))
          changed(object, node, context).store(undefined, new Aliases().include(...given));
      });
    if (CHANGING.has(name)) change(self);
    // Such a function cannot be followed.
    if (name === PRIVATE) self.each((object) => changed(object, node, context));
    if (name === "bind") self.each((code) => this.follow(code) && refuseAt(node, context));
    if (name !== "call" && name !== "apply")
      return METHODS.has(name) ? this.#ofArray(name, { self, given }) : new Aliases();
    self.each((code) => CHANGING.has(nameOf(code)) && change(first));
    const any = [...others, ...others.map((one) => this.#read(one, undefined))];
    return this.#call(self, { self: first, given: any, isShuffled: true });
  }

  /** What a global function does. */
  #ofJavaScript(code: object, given: readonly Aliases[], { node, context }: Site): Aliases {
    const [first = new Aliases(), ...others] = given;
    if (nameOf(code).startsWith("bound ")) refuseAt(node, context);
    if (COPYING.has(code))
      return this.#ofArray(others.length > 0 ? "map" : "slice", { self: first, given: others });
    if (ASSIGNING.has(code))
      first.each((object) => changed(object, node, context).originals.include(...others));
    return ASSIGNING.has(code) || code === Object.freeze ? first : new Aliases();
  }

  /** How the engine hands on what `chosen` offers. A domain stands for its values. */
  #ofEngine(code: object, [first = new Aliases(), second = new Aliases()]: readonly Aliases[]): Aliases {
    const none = new Aliases();
    if (code === system) return this.#call(second, { self: none, given: [Aliases.of(vocabulary)] });
    if (code === vocabulary.chosen)
      return this.#read(this.#call(first, { self: none, given: [] }), undefined);
    if (code === vocabulary.action || code === vocabulary.fault || code === vocabulary.where)
      this.#call(second, { self: none, given: [none, first] });
    return code === vocabulary.where ? first : none;
  }

  /** The result of a method of arrays, or of a function that makes a collection from another. */
  #ofArray(name: string, { self, given }: Call): Aliases {
    const [callback = new Aliases(), initial] = given;
    const [items, none] = [this.#read(self, undefined), new Aliases()];
    if (name.startsWith("reduce")) {
      const total = new Aliases().include(initial ?? items);
      return total.include(this.#call(callback, { self: none, given: [total, items, none, self] }));
    }
    const answers = this.#call(callback, { self: none, given: [items, none, self] });
    if (PICKING.has(name)) return items;
    if (name === "map") return Aliases.of(new Made().store(undefined, answers));
    const made = copyOf(name === "flatMap" ? answers : self, ...given, name === "flat" ? items : none);
    // It stands for the pairs within it too.
    return Aliases.of(made.store(undefined, new Aliases().include(Aliases.of(made), answers, ...given)));
  }
}

const nameOf = (code: object): string => (typeof code === "function" ? String(code.name) : "");

function copyOf(...originals: readonly Aliases[]): Made {
  const made = new Made();
  made.originals.include(...originals);
  return made;
}

/** @throws Unprovable unless the code has made the object */
const changed = (object: object, node: AnyNode, context: Context): Made =>
  object instanceof Made ? object : refuseAt(node, context);

function refuseAt(node: AnyNode, { reflection }: Context): never {
  throw new Unprovable(reflection.placeOf(node), `${CHANGES_OUTSIDE}; a line counts even if it does not run`);
}

function variable(name: string, { variables, reflection }: Context): Aliases {
  const scope = reflection.scopes.find((one) => Object.hasOwn(one, name));
  return variables.get(name) ?? Aliases.of(scope ? scope[name] : fieldsOf(globalThis, name)[0]?.value);
}

function within(outer: Context, names: readonly string[]): Context {
  if (names.length === 0) return outer;
  const own = names.map((name) => [name, new Aliases()] as const);
  return { ...outer, variables: new Map([...outer.variables, ...own]) };
}

/** The names whose scope is a block, a loop, a `switch` or a `catch`. */
function declaredIn(node: AnyNode): string[] {
  if (node.type === "CatchClause") return namesIn(node.param ?? null);
  if (!/^(Block|For|Switch).*Statement$/.test(node.type)) return [];
  const parts = childrenOf(node).flatMap((one) => (one.type === "SwitchCase" ? one.consequent : [one]));
  return parts.flatMap((one) => {
    if (one.type === "FunctionDeclaration" || one.type === "ClassDeclaration") return namesIn(one.id);
    return one.type === "VariableDeclaration" && one.kind !== "var" ? variablesIn(one.declarations) : [];
  });
}

/** The names that `var` declares for a whole function. */
function hoistedIn(node: AnyNode): string[] {
  if (node.type === "VariableDeclaration" && node.kind === "var") return variablesIn(node.declarations);
  return node.type.endsWith("Expression") || "params" in node ? [] : childrenOf(node).flatMap(hoistedIn);
}

const variablesIn = (declarations: readonly { readonly id: Pattern }[]): string[] =>
  declarations.flatMap(({ id }) => namesIn(id));
