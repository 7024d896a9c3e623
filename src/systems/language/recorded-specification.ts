/** Turns an ADO in a user's program into a specification for recorded histories. */

import { didYouMean } from "../../base/suggestion.ts";
import type { Specification } from "../../specifications/history/objects/specifications.ts";
import type { History } from "../../specifications/history/operations/history.ts";
import { type RecordedMethodFormat, recordingOf } from "../../specifications/history/operations/recording.ts";
import type { SequentialObject } from "../../specifications/history/operations/sequential-object.ts";
import {
  canonicalText,
  type Value as HistoryValue,
  isList,
} from "../../specifications/history/operations/value.ts";
import { allConstants, type CompiledAdo, compileAdo } from "./compile/flow.ts";
import { adoAsSequentialObject, encodeSpecificationCall } from "./compile/specification.ts";
import type { Value } from "./compile/values.ts";
import { parseWithImports, type ReadFile } from "./parser/join-imports.ts";
import { parseAndCheckProgram } from "./read-program.ts";
import {
  type HistoryValueCodec,
  historyValueCodecOf,
  type MethodHistoryCodecs,
  methodHistoryCodecsOf,
} from "./recorded-value.ts";
import type { AdoDeclaration } from "./syntax/ast.ts";
import { fileContainingSpan, formatErrors } from "./syntax/errors.ts";
import type { TypedProgram } from "./types/typed.ts";
import type { Type } from "./types/types.ts";

/** A program, or an object of it, that cannot be a specification: why, for a user to read. */
export class NoSpecification extends Error {
  override readonly name = "NoSpecification";
}

/** The texts of the files that a program imports, by their paths, as far as they can be read. */
export function readImportedSources(
  file: string,
  source: string,
  readFile: ReadFile,
): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  parseWithImports(source, file, (path) => {
    const text = readFile(path);
    texts.set(path, text);
    return text;
  });
  return texts;
}

/** An ADO that is called from outside its program, with the forms in which its values are written there. */
export interface RecordedAdo {
  readonly ado: CompiledAdo;
  readonly forms: ReadonlyMap<string, MethodHistoryCodecs>;
  /** In the order of the ADO's fields. */
  readonly fieldForms: readonly (readonly [string, HistoryValueCodec])[];
}

export interface RecordedAdoOptions {
  readonly file: string;
  readonly source: string;
  /** If no name is given, the program must have one ADO. */
  readonly name: string | undefined;
  /** What errors say that the ADO is needed as. */
  readonly role: "specification" | "service";
  readonly readFile?: ReadFile | undefined;
}

/** Compiles an ADO of a program for calls from outside.  @throws NoSpecification */
export function loadRecordedAdo({ file, source, name, role, readFile }: RecordedAdoOptions): RecordedAdo {
  const read = parseAndCheckProgram(source, file, readFile);
  if (!("typed" in read) || read.errors.length > 0) throw new NoSpecification(formatErrors(read.errors));
  // The calls come from outside, so those of the program tell nothing about types.
  const typed = { ...read.typed, uses: [] };
  const chosen = chosenAdo(typed, { file, name, role });
  const { declaration, methods, open, fields } = typed.ados.get(chosen)!;
  refuseMismatches(typed, declaration);
  const anyField = declaration.fields.find((field) => field.initial.kind === "any");
  if (anyField !== undefined) {
    const { line, column } = anyField.initial.span;
    throw new NoSpecification(
      `${fileContainingSpan(typed.program, anyField.initial.span)}:${line}:${column}: a ${role} begins in one state, and \`${anyField.name.text}\` of ${chosen} may begin as anything; give it a value`,
    );
  }
  const substitution = new Map(open.map((key) => [key, typed.unifier.fresh()]));
  return {
    ado: compileAdo(typed, { ado: chosen, substitution }, allConstants(typed, new Map())),
    forms: new Map(
      [...methods].map(([method, signature]) => [method, methodHistoryCodecsOf(typed, signature)]),
    ),
    fieldForms: [...fields].map(([field, type]) => [field, historyValueCodecOf(typed, type)] as const),
  };
}

/** The ADO `name` of a program as something to compare recorded histories with; if no name is given, the only one.
 *  @throws NoSpecification */
export function loadAdoSpecification(
  file: string,
  source: string,
  name: string | undefined,
  readFile?: ReadFile,
): Specification {
  const { ado, forms, fieldForms } = loadRecordedAdo({ file, source, name, role: "specification", readFile });
  const object = recordedObject(ado, forms);
  return {
    name: `${file}:${ado.name}`,
    about: `the object ${ado.name}, its methods run one at a time`,
    object,
    startingAt: (value) => ({ ...object, initial: stateWith(object.initial, fieldForms, value) }),
    recording: recordingOf(
      "instance",
      Object.fromEntries([...forms].map(([method, form]) => [method, { shape: shapeOf(form) }])),
    ),
    callsOf: (history) => withCallers(ado, history),
  };
}

/** Answers and states are recorded by their types, and only numbers, truth values and strings are recorded alike. */
function refuseMismatches({ mismatches, unifier }: TypedProgram, ado: AdoDeclaration): void {
  const isScalar = (type: Type): boolean => ["int", "bool", "string"].includes(unifier.look(type).kind);
  const wrong = mismatches.filter(
    ({ found, wanted, span }) =>
      span.start >= ado.span.start && span.end <= ado.span.end && !(isScalar(found) && isScalar(wanted)),
  );
  if (wrong.length > 0) throw new NoSpecification(formatErrors(wrong.map(({ warning }) => warning)));
}

function chosenAdo(
  { ados, dapps }: TypedProgram,
  { file, name, role }: Omit<RecordedAdoOptions, "source">,
): string {
  const known = [...ados.keys()];
  if (known.length === 0) throw new NoSpecification(`${file}: it has no ADO, and a ${role} is one`);
  if (name === undefined) {
    if (known.length === 1) return known[0]!;
    throw new NoSpecification(
      `${file}: say which ADO is meant, such as ${file}:${known[0]}; it has ${list(known)}`,
    );
  }
  if (ados.has(name)) return name;
  if (dapps.has(name)) {
    throw new NoSpecification(
      `${file}: ${name} is an application, and a ${role} is an ADO; it has ${list(known)}`,
    );
  }
  const suggestion = didYouMean(name, known);
  throw new NoSpecification(
    `${file}: it has no ADO called ${name}; ${suggestion ? `${suggestion} It` : "it"} has ${list(known)}`,
  );
}

const list = (names: readonly string[]): string => names.join(", ");

/** Events have the only argument as it is or in a list, several in a list. */
function shapeOf({ parameters, result }: MethodHistoryCodecs): RecordedMethodFormat {
  const argsOfList = (args: readonly HistoryValue[]) =>
    args.length === parameters.length ? normalizeValues(parameters, args) : undefined;
  const words = parameters.map((parameter) => parameter.words);
  return {
    arity: parameters.length,
    takes: words.length === 0 ? "nothing" : words.length === 1 ? words[0]! : `[${words.join(", ")}]`,
    argsOf(value) {
      if (parameters.length === 1) {
        const alone = argsOfList([value]);
        if (alone !== undefined) return alone;
      }
      return argsOfList(isList(value) ? value : value === null ? [] : [value]);
    },
    argsOfList,
    returns: result.words,
    needsResult: result.words !== "nothing",
    mayBeSilent: result.isNullable,
    resultOf: (value) => normalizeValues([result], [value])?.[0],
  };
}

/** Each value in the one way in which the object's own are written; `undefined` if one cannot be. */
function normalizeValues(
  forms: readonly HistoryValueCodec[],
  recorded: readonly HistoryValue[],
): readonly HistoryValue[] | undefined {
  const values = forms.map((form, i) => form.read(recorded[i]!));
  return values.includes(undefined) ? undefined : forms.map((form, i) => form.write(values[i]!));
}

/** The object with arguments and results as they are recorded; the caller stands before the arguments. */
export function recordedObject(
  ado: CompiledAdo,
  forms: ReadonlyMap<string, MethodHistoryCodecs>,
): SequentialObject<readonly Value[]> {
  const object = adoAsSequentialObject(ado);
  return {
    ...object,
    apply(state, method, [me, request, ...given]) {
      const { parameters, result } = forms.get(method)!;
      const values = parameters.map((parameter, i) => parameter.read(given[i]!)!);
      const args = [me!, request!, ...(values as unknown as readonly HistoryValue[])];
      const [after, answer] = object.apply(state, method, args);
      // A search then sees without a key that nothing has changed.
      const isUnchanged = after.every((field, i) => field === state[i]);
      return [isUnchanged ? state : after, result.write(answer as unknown as Value)];
    },
  };
}

/** The state with what `value` says: the field, where there is one, or an object of some fields.  @throws RangeError */
function stateWith(
  state: readonly Value[],
  fields: readonly (readonly [string, HistoryValueCodec])[],
  value: HistoryValue,
): readonly Value[] {
  const alone = fields.length === 1 ? fields[0]![1].read(value) : undefined;
  if (alone !== undefined) return [alone];
  const given = typeof value === "object" && value !== null && !isList(value) ? value : undefined;
  const names = fields.map(([name]) => name);
  const stray = Object.keys(given ?? {}).find((name) => !names.includes(name));
  if (given === undefined || stray !== undefined) {
    const some = `write {"${names[0]}": ${fields[0]?.[1].words}}`;
    throw new RangeError(
      `${canonicalText(value)} does not say how its fields begin; ${some}; it has ${list(names)}`,
    );
  }
  return fields.map(([name, form], i) => {
    const own = given[name];
    if (own === undefined) return state[i]!;
    const read = form.read(own);
    if (read === undefined)
      throw new RangeError(`${name} cannot be ${canonicalText(own)}; write ${form.words}`);
    return read;
  });
}

/** The calls with their callers. A client that is a number is that one for `me`, if all are; else clients count from 1
 *  in the order in which they first call. */
function withCallers(ado: CompiledAdo, history: History): History {
  const clients = [...new Set(history.map(({ client }) => client))];
  const areNumbers = clients.every((client) => /^(0|[1-9]\d{0,14})$/.test(client));
  const numberOf = new Map(clients.map((client, i) => [client, areNumbers ? Number(client) : i + 1]));
  return history.map((operation, call) => {
    const { client, method, args } = operation;
    const caller = { me: numberOf.get(client)!, call };
    return {
      ...operation,
      ...encodeSpecificationCall(ado, method, args as unknown as readonly Value[], caller),
    };
  });
}
