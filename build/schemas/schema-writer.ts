/** Describes a TypeScript type as a JSON Schema: the values that `JSON.stringify` makes of it. */

import {
  type Checker,
  type JSDocTagInfo,
  SymbolFlags,
  type Type,
  TypeFlags,
  type Symbol as TypeSymbol,
} from "typescript/sync";

export interface Schema {
  [keyword: string]: unknown;
}

export interface SchemaRules {
  /** The schemas of integers and of strings. */
  readonly integer: Schema;
  readonly string: Schema;
  /** Schemas by the name of a field. They replace that of an integer, which a `number` is otherwise taken for. */
  readonly numbers: { readonly [field: string]: Schema };
  /** References to the types that other schemas define, by the ids of those types. */
  readonly known: ReadonlyMap<number, string>;
}

/** A definition is named after its type. Users may refer to one, so it keeps its name when the type gets another. */
const RELEASED_NAMES: { readonly [type: string]: string } = {
  AdoCacheDrawing: "drawnCache",
  AdoCacheTree: "cacheTree",
  AdoObjectDrawing: "drawnObject",
  BlameSubject: "subject",
  ComposedTheorem: "composed",
  FailedLinearization: "attempt",
  FailureBlame: "blame",
  GrowingField: "growing",
  KnownViolationsSummary: "knownSummary",
  LassoLoop: "loop",
  MeasuredRun: "measured",
  MutantKillingCheck: "catch",
  PassedSweepPoint: "heldChoice",
  PatchedTraceDocument: "longTrace",
  ProgramProofCounterexample: "failedSteps",
  QualityGate: "gate",
  RaisedBound: "raised",
  RunAssumption: "assumed",
  StateMismatchRefusal: "otherState",
  StateShape: "shape",
  StateSpaceCounts: "counts",
  SweepRange: "range",
  SweepRanges: "ranges",
  SweepSummary: "sweep",
  ToolOrModelFailure: "failure",
  UndecidedMutantSearch: "cutOffSearch",
  UnmutatedCode: "unchangedCode",
  ViolationSignature: "signature",
};

/** The keywords that the doc comment of a field can add, as in `@minimum 1`. `@optional` marks a field that earlier versions left out. */
const NUMERIC_TAGS = ["minimum", "exclusiveMinimum", "maximum", "minItems"];
const TEXT_TAGS = ["pattern", "title"];

export class SchemaWriter {
  readonly definitions: { [name: string]: Schema } = {};
  /** The references to {@link definitions}, by the ids of their types. */
  readonly references = new Map<number, string>();
  readonly #checker: Checker;
  readonly #rules: SchemaRules;

  constructor(checker: Checker, rules: SchemaRules) {
    this.#checker = checker;
    this.#rules = rules;
  }

  /** The schema of a type. A type with a name is defined once, and referred to. */
  of(type: Type, field = ""): Schema {
    const known = this.#rules.known.get(type.id) ?? this.references.get(type.id);
    if (known !== undefined) return { $ref: known };
    const symbol = nameOf(type);
    if (symbol === undefined) return this.spelledOut(type, field);
    const name =
      RELEASED_NAMES[symbol.name] ??
      symbol.name.replace(/^./, (first) => first.toLowerCase()).replace(/Json$/, "");
    if (name in this.definitions) throw new Error(`two types would be defined as ${name}`);
    const $ref = `#/$defs/${name}`;
    this.references.set(type.id, $ref);
    this.definitions[name] = this.#description(symbol);
    Object.assign(this.definitions[name], this.spelledOut(type));
    return { $ref };
  }

  /** The schema of a type, whether or not it has a name. */
  spelledOut(type: Type, field = ""): Schema {
    const { flags } = type;
    if (flags & (TypeFlags.Any | TypeFlags.Unknown)) return {};
    if (flags & (TypeFlags.Null | TypeFlags.Undefined)) return { type: "null" };
    if (flags & TypeFlags.Boolean) return { type: "boolean" };
    if (flags & TypeFlags.Number) return this.#rules.numbers[field] ?? this.#rules.integer;
    if (flags & TypeFlags.String) return this.#rules.string;
    if (flags & TypeFlags.NonPrimitive) return { type: "object" };
    if (flags & TypeFlags.Never) return { not: {} };
    if (type.isLiteralType()) return { const: type.value };
    if (type.isUnionType()) return this.#union(type.getTypes(), field);
    if (type.isTypeReference() && this.#checker.isArrayType(type))
      return { type: "array", items: this.of(this.#checker.getTypeArguments(type)[0]!, field) };
    if (this.#checker.isArrayLikeType(type) || !(type.isObjectType() || type.isIntersectionType()))
      throw new Error(`${field}: there is no schema for ${this.#checker.typeToString(type)}`);
    return this.#object(type, field);
  }

  #union(types: readonly Type[], field: string): Schema {
    // What can be a bigint is a user's value, of which nothing is known.
    if (types.some(({ flags }) => flags & TypeFlags.BigInt)) return {};
    const isBoolean = types.filter((type) => type.isBooleanLiteralType()).length === 2;
    const all = types.map((type) =>
      isBoolean && type.isBooleanLiteralType() ? { type: "boolean" } : this.of(type, field),
    );
    const members = [...new Map(all.map((member) => [JSON.stringify(member), member])).values()];
    if (members.length === 1) return members[0]!;
    const constants = members.map((member) => (member.type === "null" ? null : member.const));
    if (!constants.includes(undefined)) return { enum: constants };
    const isPlain = members.every((member) => Object.keys(member).join() === "type");
    return isPlain ? { type: members.map(({ type }) => type) } : { anyOf: members };
  }

  #object(type: Type, field: string): Schema {
    const [index] = this.#checker.getIndexInfosOfType(type);
    const additionalProperties = index === undefined ? false : this.of(index.valueType, field);
    const required: string[] = [];
    const properties: { [name: string]: Schema } = {};
    for (const property of this.#checker.getPropertiesOfType(type)) {
      const own = this.#checker.getTypeOfSymbol(property)!;
      const members = own.isUnionType() ? own.getTypes() : [own];
      // JSON leaves out a field that is undefined.
      const written = members.filter(({ flags }) => !(flags & (TypeFlags.Undefined | TypeFlags.Never)));
      if (written.length === 0) continue;
      const isWhole = written.length === members.length;
      const tags = this.#checker.getJsDocTagsOfSymbol(property);
      const isOptional =
        property.flags & SymbolFlags.Optional || tags.some(({ name }) => name === "optional");
      if (isWhole && !isOptional) required.push(property.name);
      const schema = isWhole ? this.of(own, property.name) : this.#union(written, property.name);
      properties[property.name] = { ...this.#description(property), ...schema, ...keywordsOf(tags) };
    }
    const fields = Object.keys(properties).length > 0 && { properties };
    return { type: "object", ...(required.length > 0 && { required }), ...fields, additionalProperties };
  }

  #description(symbol: TypeSymbol): Schema {
    const comment = this.#checker.getDocumentationCommentOfSymbol(symbol);
    return comment === "" ? {} : { description: comment.replaceAll(/\s+/g, " ") };
  }
}

function keywordsOf(tags: readonly JSDocTagInfo[]): Schema {
  const keywords: Schema = {};
  for (const { name, text = "" } of tags) {
    if (NUMERIC_TAGS.includes(name)) keywords[name] = Number(text);
    if (TEXT_TAGS.includes(name)) keywords[name] = text.trim();
  }
  return keywords;
}

/** The interface or alias that declares a type, unless it has type arguments. */
function nameOf(type: Type): TypeSymbol | undefined {
  if (type.isClassOrInterface()) return type.getSymbol();
  return type.getAliasTypeArguments().length === 0 ? type.getAliasSymbol() : undefined;
}
