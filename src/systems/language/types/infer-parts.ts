/** Infers the types of record literals, field accesses and indexing. */

import { didYouMean } from "../../../base/suggestion.ts";
import type { Expression, IdentifierWithSpan } from "../syntax/ast.ts";
import { builtInClientFlags } from "../syntax/names.ts";
import { countPhrase, type TypeCheckerState } from "./checker-state.ts";
import { otherLanguageMemberHint } from "./foreign-names.ts";
import { pushResultTupleType } from "./push-answers.ts";
import type { InferSubexpression, NameScope } from "./scope.ts";
import { boolType, intType, type Type, typeName } from "./types.ts";

/** `Tx { ts: 1, decision: COMMIT }`: every field, each once. */
export function inferRecordLiteralType(
  checking: TypeCheckerState,
  record: Expression & { kind: "record" },
  inferPart: InferSubexpression,
): Type {
  const declared = checking.records.get(record.name.text);
  if (declared === undefined) {
    const hint = "declare it: `record Name { field : type; }`";
    checking.unknown(record.name.span, "record", record.name.text, checking.names.records.keys(), hint);
    for (const field of record.fields) inferPart(field.value);
    return checking.unifier.fresh();
  }
  const types = new Map(declared);
  const missing = new Set(types.keys());
  for (const { name, value } of record.fields) {
    const type = types.get(name.text);
    if (type === undefined) {
      checking.unknown(name.span, "field", name.text, missing);
      inferPart(value);
    } else {
      checking.expect(value.span, inferPart(value), type, `the field \`${name.text}\``);
      if (!missing.delete(name.text)) checking.error(name.span, `\`${name.text}\` is given twice`);
    }
  }
  if (missing.size > 0) {
    const list = [...missing].map((name) => `\`${name}\``).join(", ");
    checking.error(record.span, `this ${record.name.text} lacks ${list}`, "give every field a value");
  }
  return { kind: "record", name: record.name.text };
}

/** `tx.decision` of a record; `s.owner` of a pulled state; in a predicate also `lk.owner` of an object and `c.ts` of a
 *  client. */
export function inferFieldAccessType(
  checking: TypeCheckerState,
  scope: NameScope,
  field: Expression & { kind: "field" },
  inferPart: InferSubexpression,
): Type {
  if (field.of.kind === "name" && !field.of.isOwn && scope.clients.has(field.of.name)) {
    return inferClientField(checking, scope, field.name);
  }
  const errorCount = checking.errors.length;
  const of = inferPart(field.of, "object");
  const result = checking.unifier.fresh();
  // The expression before it already has an error.
  if (checking.errors.length > errorCount) return result;
  checking.postpone((isLast) => settleField(checking, scope, of, field.name, result, isLast));
  return result;
}

function inferClientField(checking: TypeCheckerState, scope: NameScope, name: IdentifierWithSpan): Type {
  const variable = scope.clientVariables.get(name.text);
  if (variable !== undefined) return variable;
  if (builtInClientFlags.includes(name.text)) return boolType;
  const candidates = [...scope.clientVariables.keys(), ...builtInClientFlags];
  const hint = "a client has its `var`s, `crashed` and `idle`";
  checking.unknown(name.span, "variable of a client", name.text, candidates, hint);
  return checking.unifier.fresh();
}

/** Whether it is known what `name` is a field of; then `result` has its type, or the error is reported. */
function settleField(
  checking: TypeCheckerState,
  scope: NameScope,
  of: Type,
  name: IdentifierWithSpan,
  result: Type,
  isLast = true,
): boolean {
  const known = checking.unifier.look(of);
  switch (known.kind) {
    case "variable": {
      const owners = ownersOfField(checking, name, isLast);
      if (owners.length !== 1) return owners.length === 0 || isLast;
      checking.unifier.unify(of, { kind: "record", name: owners[0]! });
      return settleField(checking, scope, of, name, result);
    }
    case "record": {
      const fields = new Map(checking.records.get(known.name));
      const type = fields.get(name.text);
      if (type !== undefined) checking.expectPart(name.span, type, result, `the field \`${name.text}\``);
      else checking.unknown(name.span, `field of ${known.name}`, name.text, fields.keys());
      return true;
    }
    case "object":
    case "state":
      settleState(checking, scope, known, name, result);
      return true;
    default:
      checking.error(
        name.span,
        `${typeName(checking.unifier, known)} has no fields`,
        fieldHint(known, name.text),
      );
      return true;
  }
}

/** The records that have the field. Reports it if none has, and with `isLast` also if several have. */
function ownersOfField(checking: TypeCheckerState, name: IdentifierWithSpan, isLast: boolean): string[] {
  const owners = [...checking.records].filter(([, fields]) => fields.some(([field]) => field === name.text));
  if (owners.length === 0) {
    const fields = [...checking.records.values()].flatMap((record) => record.map(([field]) => field));
    const hint = didYouMean(name.text, fields) ?? "declare it: `record Name { field : type; }`";
    checking.error(name.span, `no record has a field \`${name.text}\``, hint);
  } else if (owners.length > 1 && isLast) {
    const list = owners.map(([record]) => record).join(" and ");
    const hint = `say which is meant at the parameter: \`x : ${owners[0]![0]}\``;
    checking.error(name.span, `the field \`${name.text}\` is one of ${list}`, hint);
  }
  return owners.map(([record]) => record);
}

function settleState(
  checking: TypeCheckerState,
  scope: NameScope,
  known: Type & { kind: "object" | "state" },
  name: IdentifierWithSpan,
  result: Type,
): void {
  if (known.kind === "object" && scope.place !== "predicate") {
    const hint = "a client learns of an object by `s := o.pull()` and `s.field`, or by calling a method";
    checking.error(name.span, "the fields of an object cannot be read from outside", hint);
    return;
  }
  const ado = checking.ados.get(known.instance.ado)!;
  const field = ado.fields.get(name.text);
  if (field !== undefined) {
    const type = checking.unifier.substitute(field, known.instance.substitution);
    checking.expectPart(name.span, type, result, `the field \`${name.text}\``);
  } else checking.unknown(name.span, `field of ${known.instance.ado}`, name.text, ado.fields.keys());
}

function fieldHint({ kind }: Type, name: string): string | undefined {
  if (kind === "option") return "take its value with `the(…)`";
  return kind === "map" || kind === "string" ? otherLanguageMemberHint(name) : undefined;
}

/** `pair[0]` of a tuple by a number, `kv[k]` of a map by a key. */
export function inferIndexAccessType(
  checking: TypeCheckerState,
  index: Expression & { kind: "index" },
  inferPart: InferSubexpression,
): Type {
  const of = inferPart(index.of);
  const key = inferPart(index.key);
  const result = checking.unifier.fresh();
  checking.postpone((isLast) => settleIndex(checking, index, of, key, result, isLast));
  return result;
}

function settleIndex(
  checking: TypeCheckerState,
  index: Expression & { kind: "index" },
  of: Type,
  key: Type,
  result: Type,
  isLast: boolean,
): boolean {
  const known = checking.unifier.look(of);
  switch (known.kind) {
    case "variable": {
      if (!isLast) return false;
      const tuple = pushResultTupleType(checking, known.id);
      if (tuple !== undefined && checking.unifier.unify(known, tuple))
        return settleIndex(checking, index, of, key, result, isLast);
      const isTyped = checking.unifier.unify(known, { kind: "map", key, value: result });
      // A map that contains its own type runs, but nothing tracks the clients in it.
      if (!isTyped && checking.client !== intType)
        checking.error(index.span, "this map contains its own type");
      return true;
    }
    case "tuple": {
      const position = index.key.kind === "integer" ? index.key.value : undefined;
      const element = position === undefined ? undefined : known.elements[position];
      if (element !== undefined) checking.expectPart(index.span, element, result, "this element");
      else {
        const last = known.elements.length - 1;
        const message = `a tuple of ${countPhrase(known.elements.length, "element")} is indexed by 0 to ${last}`;
        checking.error(index.key.span, message, "write the number itself: `pair[0]`");
      }
      return true;
    }
    case "map":
      checking.expect(index.key.span, key, known.key, "this key", "the keys of a map have one type");
      checking.expectPart(index.span, known.value, result, "this entry");
      return true;
    default:
      checking.error(
        index.span,
        `${typeName(checking.unifier, known)} cannot be indexed`,
        known.kind === "option" ? "take its value with `the(…)` first" : "only tuples and `[T]` can",
      );
      return true;
  }
}
