/**
 * Finds where C code can behave differently on a 64-bit machine, by an interval analysis of its syntax tree. A `long` that
 * wraps has the same low 32 bits on both machines, so only a use that sees the other bits counts: a comparison, a division, a
 * wider type or a store. The analysis ignores conditions and aliases, so it gives hints and proves nothing.
 */

import { hasPlatformDependentWidth, IntegerTypeResolver } from "./integer-types.ts";
import {
  applyIntervalOperator,
  extrapolateInterval,
  intervalSpanning,
  isDisjoint,
  isSubinterval,
} from "./intervals.ts";
import {
  type AbstractValue,
  ASCII_RANGE,
  type EvaluatedOperand,
  type PortabilityFinding,
  PortabilityObserver,
} from "./portability-observer.ts";
import { type ClangNode, clangChildrenOf, unwrapExpression } from "./syntax-tree.ts";

/** How far arguments and results are followed from function to function. */
const PASSES = 4;
/** The analysis assumes at most this many iterations of a loop, and bytes of a struct. */
const ROUNDS = 4096;
const ANY_SIZE = intervalSpanning(1, 4096);
const COPIES = /^(?:(?:__builtin_)?mem(?:cpy|move|set|cmp)|persist)$/;

const join = (a: AbstractValue | undefined, b: AbstractValue): AbstractValue =>
  a
    ? {
        ...intervalSpanning(a.low, a.high, b.low, b.high),
        size: a.size ?? b.size,
        isHighChar: a.isHighChar || b.isHighChar,
      }
    : b;

/**
 * @param files the declarations of each file
 * @param largestInput bounds the fields and arguments that the model provides
 */
export function findPortabilityIssues(
  files: readonly (readonly ClangNode[])[],
  largestInput: number,
): PortabilityFinding[] {
  const analysis = new WidthAnalysis(largestInput);
  const typed = files.map((declarations) => ({ declarations, types: new IntegerTypeResolver(declarations) }));
  for (let pass = 0; pass < PASSES; pass++)
    for (const { declarations, types } of typed) analysis.read(declarations, types);
  return [...analysis.observer.findings.values()];
}

class WidthAnalysis {
  readonly observer = new PortabilityObserver();
  readonly #largestInput: number;
  /** The arguments and results of functions, by name. */
  readonly #passed = new Map<string, AbstractValue>();
  /** Variables and fields, by their declarations. */
  #values = new Map<string | undefined, AbstractValue>();
  #types!: IntegerTypeResolver;
  #function = "";

  constructor(largestInput: number) {
    this.#largestInput = largestInput;
  }

  read(declarations: readonly ClangNode[], types: IntegerTypeResolver): void {
    this.#types = types;
    const globals = new Map<string | undefined, AbstractValue>();
    for (const declaration of declarations.filter(({ place }) => place !== undefined)) {
      const isFunction = declaration.kind === "FunctionDecl";
      this.#values = isFunction ? new Map(globals) : globals;
      this.#function = declaration.name ?? "";
      const parameters = isFunction
        ? clangChildrenOf(declaration).filter(({ kind }) => kind === "ParmVarDecl")
        : [];
      for (const [i, one] of parameters.entries())
        this.#values.set(one.id, join(this.#passed.get(`${this.#function} ${i}`), this.#input(one)));
      this.#evaluate(declaration);
    }
  }

  /** The interval of a value from outside the code. A `long` is assumed to use its whole range. */
  #input(syntax: ClangNode): AbstractValue {
    const type = this.#types.of(syntax.type);
    if (type === undefined) return intervalSpanning(0);
    if (type.family === "char") return ASCII_RANGE;
    if (type.family === "long") return type.room;
    return intervalSpanning(
      Math.max(type.room.low, -this.#largestInput),
      Math.min(type.room.high, this.#largestInput),
    );
  }

  #operand(syntax: ClangNode): EvaluatedOperand {
    return { syntax, type: this.#types.of(syntax.type), value: this.#evaluate(syntax) };
  }

  #evaluate(syntax: ClangNode): AbstractValue {
    const parts = clangChildrenOf(syntax);
    switch (syntax.kind) {
      case "IntegerLiteral":
      case "CharacterLiteral":
        return this.#literal(syntax);
      case "ParenExpr":
      case "ConstantExpr":
      case "CompoundLiteralExpr":
        return this.#evaluate(parts[0]!);
      case "ImplicitCastExpr":
      case "CStyleCastExpr":
        if (syntax.castKind === "PointerToIntegral") this.observer.note(syntax, "a pointer becomes a number");
        return this.#convert(this.#operand(parts[0]!), syntax);
      case "UnaryExprOrTypeTraitExpr": {
        const type = syntax.argType ?? parts[0]?.type;
        return {
          ...ANY_SIZE,
          size: this.#types.hasVaryingSize(type) ? `sizeof(${type!.qualType})` : undefined,
        };
      }
      case "OffsetOfExpr":
        return ANY_SIZE;
      case "UnaryOperator":
        return this.#unary(syntax, this.#operand(parts[0]!));
      case "BinaryOperator":
      case "CompoundAssignOperator":
        return this.#binary(syntax, this.#operand(parts[0]!), this.#operand(parts[1]!));
      case "ConditionalOperator":
        this.observer.observe(this.#operand(parts[0]!));
        return join(this.#evaluate(parts[1]!), this.#evaluate(parts[2]!));
      case "CallExpr":
        return this.#call(syntax, parts);
      case "ForStmt":
        this.#evaluate(parts[0]!);
        return this.#loop(parts.slice(1));
      case "WhileStmt":
      case "DoStmt":
        return this.#loop(parts);
    }
    return this.#other(
      syntax,
      parts.map((part) => this.#operand(part)),
    );
  }

  #other(syntax: ClangNode, parts: readonly EvaluatedOperand[]): AbstractValue {
    if (
      /int_fast(?:16|32)_t/.test(syntax.type?.qualType ?? "") &&
      /^(?:Parm)?VarDecl|FieldDecl/.test(syntax.kind!)
    )
      this.observer.note(syntax, `${syntax.name ?? "a parameter"} has the type ${syntax.type!.qualType}`);
    switch (syntax.kind) {
      case "VarDecl":
      case "EnumConstantDecl": {
        const first = parts.find((part) => part.syntax.type !== undefined);
        if (first) this.#values.set(syntax.id, first.value);
        else this.#values.delete(syntax.id);
        break;
      }
      case "InitListExpr":
        for (const part of parts) this.observer.observe(part);
        return parts.reduce<AbstractValue>((all, { value }) => join(all, value), intervalSpanning(0));
      case "ReturnStmt":
        if (parts[0]) this.#pass(this.#function, parts[0].value);
        break;
      case "IfStmt":
      case "SwitchStmt":
      case "ArraySubscriptExpr":
        for (const part of parts) if (part.type) this.observer.observe(part);
    }
    const known = this.#values.get(keyOf(syntax));
    return known && syntax.kind === "DeclRefExpr" ? known : join(known, this.#input(syntax));
  }

  #literal(syntax: ClangNode): AbstractValue {
    const value = Number(syntax.value);
    const type = this.#types.of(syntax.type);
    if (!syntax.isFromLibrary || !hasPlatformDependentWidth(type) || value !== type.room.high)
      return intervalSpanning(value);
    // `SIZE_MAX` marks "none" on any machine.
    if (type.room.low === 0) return intervalSpanning(-1);
    this.observer.note(syntax, "the code uses a limit such as LONG_MAX");
    return intervalSpanning(value);
  }

  #pass(key: string, value: AbstractValue): void {
    this.#passed.set(key, join(this.#passed.get(key), value));
  }

  #call(syntax: ClangNode, [callee, ...given]: readonly ClangNode[]): AbstractValue {
    const name = unwrapExpression(callee!).referencedDecl?.name ?? "";
    const isChecked =
      /^__builtin_\w+_overflow$/.test(name) &&
      /^(?:(?:unsigned )?long|s?size_t) \*/.test(given[2]?.type?.qualType ?? "");
    if (isChecked || /^__builtin_(?:clz|clrsb)l$/.test(name))
      this.observer.note(syntax, `${name} works on a long`);
    for (const [i, argument] of given.map((one) => this.#operand(one)).entries()) {
      // A function gets the right `sizeof` on each machine, and no object that it copies is too large to count.
      if (!COPIES.test(name))
        this.observer.observe({ ...argument, value: { ...argument.value, size: undefined } });
      this.#pass(`${name} ${i}`, argument.value);
    }
    return this.#passed.get(name) ?? this.#input(syntax);
  }

  #loop(parts: readonly ClangNode[]): AbstractValue {
    const round = (): Map<string | undefined, AbstractValue> => {
      for (const part of parts.map((one) => this.#operand(one)))
        if (unwrapExpression(part.syntax).kind === "DeclRefExpr") this.observer.observe(part);
      return new Map(this.#values);
    };
    const first = round();
    const second = round();
    const third = round();
    for (const [key, value] of third) {
      const [a = value, b = value] = [first.get(key), second.get(key)];
      this.#values.set(key, { ...value, ...extrapolateInterval([a, b, value], ROUNDS) });
    }
    round();
    return intervalSpanning(0);
  }

  #convert(from: EvaluatedOperand, to: ClangNode): AbstractValue {
    const { value } = from;
    const type = this.#types.of(to.type);
    if (to.castKind === "IntegralToBoolean") this.observer.observe(from);
    else if (to.castKind === "IntegralToFloating" || (type && type.room.high > 2 ** 32))
      this.observer.observeTop(from);
    if (type === undefined || hasPlatformDependentWidth(type)) return value;
    if (to.castKind === "FloatingToIntegral") return this.#input(to);
    if (type.family === "char" && !isSubinterval(value, ASCII_RANGE)) {
      if (isDisjoint(value, ASCII_RANGE))
        this.observer.note(to, "a char gets a value outside 0..127", "sign");
      return { ...type.room, isHighChar: true };
    }
    const isHighChar = value.isHighChar && type.room.high > 255;
    if (isSubinterval(value, type.room)) return { ...value, isHighChar };
    // Assume that a counter never goes below 0, since the analysis does not see the condition that guards it.
    const isCounter = value.high >= 0 && value.high <= type.room.high && type.room.low === 0;
    return { ...(isCounter ? intervalSpanning(0, value.high) : type.room), size: value.size, isHighChar };
  }

  #unary(syntax: ClangNode, operand: EvaluatedOperand): AbstractValue {
    const constant = (value: number): EvaluatedOperand => ({ ...operand, value: intervalSpanning(value) });
    switch (syntax.opcode) {
      case "++":
      case "--":
        return this.#assign(operand, this.#compute(syntax, syntax.opcode[0]!, operand, constant(1)));
      case "-":
        return this.#compute(syntax, "-", constant(0), operand);
      case "~":
        return this.#compute(syntax, "-", constant(-1), operand);
      case "!":
        this.observer.observe(operand);
        return intervalSpanning(0, 1);
      case "*":
        return join(this.#values.get(keyOf(syntax)), this.#input(syntax));
    }
    return operand.value;
  }

  #binary(syntax: ClangNode, left: EvaluatedOperand, right: EvaluatedOperand): AbstractValue {
    const operator = syntax.opcode!;
    if (operator === ",") return right.value;
    if (operator === "=") return this.#assign(left, right.value);
    if (syntax.kind === "BinaryOperator") return this.#compute(syntax, operator, left, right);
    const computed = { ...syntax, type: syntax.computeResultType ?? syntax.type! };
    const value = this.#compute(
      computed,
      operator.slice(0, -1),
      { ...left, value: this.#convert(left, computed) },
      right,
    );
    return this.#assign(left, this.#convert({ ...left, value }, syntax));
  }

  #assign(target: EvaluatedOperand, value: AbstractValue): AbstractValue {
    if (target.type === undefined) return value;
    // The model or another call reads what is stored in a struct.
    if (unwrapExpression(target.syntax).kind !== "DeclRefExpr") this.observer.observe({ ...target, value });
    const key = keyOf(target.syntax);
    if (key) this.#values.set(key, join(this.#values.get(key), value));
    return value;
  }

  #compute(
    syntax: ClangNode,
    operator: string,
    left: EvaluatedOperand,
    right: EvaluatedOperand,
  ): AbstractValue {
    const type = this.#types.of(syntax.type);
    // The distance of two pointers is no larger than an object.
    if (left.type === undefined || right.type === undefined) return type ? ANY_SIZE : intervalSpanning(0);
    // `sizeof array / sizeof *array` is the same everywhere.
    if (operator === "/" && left.value.size && right.value.size) return ANY_SIZE;
    this.observer.inspect(syntax, operator, left, right, this.#types);
    const interval = applyIntervalOperator(operator, left.value, right.value);
    if (hasPlatformDependentWidth(type) && type.room.low < 0 && !isSubinterval(interval, type.room))
      this.observer.note(syntax, `a value of type ${type.name} may need more than 32 bits`);
    const value = {
      ...interval,
      size: left.value.size ?? right.value.size,
      isHighChar: interval.low < 0 && (left.value.isHighChar || right.value.isHighChar),
    };
    return this.#convert({ syntax, type, value }, syntax);
  }
}

/** The declaration behind a variable or a field. The items of an array share that of the array. */
function keyOf(syntax: ClangNode): string | undefined {
  const one = unwrapExpression(syntax);
  if (one.kind === "ArraySubscriptExpr" || (one.kind === "UnaryOperator" && one.opcode === "*"))
    return keyOf(clangChildrenOf(one)[0]!);
  return one.referencedMemberDecl ?? one.referencedDecl?.id;
}
