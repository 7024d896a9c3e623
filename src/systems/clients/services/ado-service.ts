/** Offers an `ADO` of an `.ado` file to clients: as a service, or as the object that their calls must be linearizable for. */

import { readFileSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { sourcePathOf } from "../../../base/toolchain/sources.ts";
import { displayPath } from "../../../modelling/model/stack.ts";
import type { SequentialObject } from "../../../specifications/history/operations/sequential-object.ts";
import { readsTerm } from "../../language/compile/specification.ts";
import { printValue, type Value } from "../../language/compile/values.ts";
import {
  loadRecordedAdo,
  NoSpecification,
  type RecordedAdo,
  type RecordedAdoOptions,
  recordedObject,
} from "../../language/recorded-specification.ts";
import { ProgramError } from "../../language/syntax/errors.ts";
import { printJson } from "../../nodes/calls/print-json.ts";
import { HostError, type Json } from "../../nodes/hosts/host.ts";
import { METHOD_CALL_PARTS, unknownMethodError } from "./own-service.ts";
import { type MethodCall, type MethodReply, type Service, UnsupportedRequestError } from "./service.ts";

/** The values of an ADO's fields, in their order. */
type FieldValues = readonly Value[];

/**
 * The ADO `name` of an `.ado` file as a service, whose methods a client calls as in `await client.service("lock").tryAcquire()`.
 * Properties see its fields. Values are JSON: `None` is `null`, `Some(x)` is `x`, a tuple is a list, a record or a map is an object,
 * and a member of an enumeration is its name. `me` is the number of the client.
 * @throws TypeError if the file has no such ADO, or has a mistake
 */
export function adoService<Fields = { readonly [field: string]: Json }>(
  file: URL | string,
  name: string,
): Service<{ fields: FieldValues }, NoInfer<Fields>, MethodCall, MethodReply> {
  const { files, ...recorded } = readAdo(file, name, "service");
  const { ado, forms, fieldForms } = recorded;
  const object = recordedObject(ado, forms);
  return {
    ...METHOD_CALL_PARTS,
    files,
    initial: { fields: object.initial },
    needsCaller: ({ method }) => ado.methods.has(method) && readsTerm(ado.methods.get(method)!, "me"),
    isReadOnly: ({ method }) => object.isReadOnly!({ method } as never),
    serve(state, call) {
      requireFittingCall(recorded, call);
      const [fields, value] = applyCall(object, state.fields, call);
      state.fields = fields;
      return { value };
    },
    view: ({ fields }) =>
      Object.fromEntries(fieldForms.map(([field, form], i) => [field, form.write(fields[i]!)])) as Fields,
    parts: ({ fields }) => Object.fromEntries(ado.fields.map((field, i) => [field, printValue(fields[i]!)])),
  };
}

/**
 * The ADO `name` of an `.ado` file as the `object` of a model of clients. Each operation of the workload must be one of its methods.
 * Values are written as for {@link adoService}.
 * @throws TypeError if the file has no such ADO, or has a mistake
 */
export function adoObject(file: URL | string, name: string): SequentialObject<unknown> {
  const { files, ...recorded } = readAdo(file, name, "specification");
  const object = recordedObject(recorded.ado, recorded.forms);
  const called: SequentialObject<FieldValues> & Pick<Service, "files"> = {
    ...object,
    files,
    apply(fields, method, args) {
      const call = { method, args: args as readonly Json[] };
      try {
        requireFittingCall(recorded, call);
        return applyCall(object, fields, call);
      } catch (error) {
        throw error instanceof UnsupportedRequestError ? new HostError(`object: ${error.message}`) : error;
      }
    },
  };
  return called;
}

function readAdo(
  file: URL | string,
  name: string,
  role: RecordedAdoOptions["role"],
): RecordedAdo & { readonly files: readonly string[] } {
  if (typeof name !== "string" || (typeof file !== "string" && !(file instanceof URL)))
    throw new TypeError(
      'an ADO is named by its file and its name, as in (new URL("./lock.ado", import.meta.url), "Lock")',
    );
  const files: string[] = [];
  const readFile = (path: string): string => {
    if (!statSync(path, { throwIfNoEntry: false })?.isFile())
      throw new TypeError(
        `there is no file ${path}; for one beside the model, write new URL("./NAME", import.meta.url)`,
      );
    files.push(resolve(path));
    return new TextDecoder().decode(readFileSync(path));
  };
  const path = displayPath(sourcePathOf(file));
  try {
    return { ...loadRecordedAdo({ file: path, source: readFile(path), name, role, readFile }), files };
  } catch (error) {
    throw error instanceof NoSpecification ? new TypeError(error.message) : error;
  }
}

type AdoCall = Pick<MethodCall, "method" | "args" | "caller">;

/** @throws UnsupportedRequestError unless the ADO has such a method, and can run it with these arguments */
function requireFittingCall({ ado, forms }: RecordedAdo, { method, args, caller }: AdoCall): void {
  const code = ado.methods.get(method);
  if (code === undefined) throw unknownMethodError(method, [...ado.methods.keys()]);
  const refuse = (why: string): never => {
    throw new UnsupportedRequestError(
      `a client calls ${method}(${args.map(printJson).join(", ")}), but ${why}`,
    );
  };
  const title = `${ado.name}.${method}`;
  if (readsTerm(code, "request"))
    refuse(
      `${title} reads \`request\`, and only your code knows which calls are retries of one: pass an id as an argument`,
    );
  if (readsTerm(code, "me") && caller === undefined)
    refuse(
      `${title} reads \`me\`, which an \`object\` does not know: pass the client's number as an argument`,
    );
  const { parameters } = forms.get(method)!;
  if (args.length !== parameters.length)
    refuse(`${title} takes ${parameters.length} ${parameters.length === 1 ? "argument" : "arguments"}`);
  for (const [i, { read, words }] of parameters.entries())
    if (read(args[i]!) === undefined) refuse(`argument ${i + 1} of ${title} must be ${words}`);
}

/** @throws UnsupportedRequestError if the method fails, as by `the(None)` */
function applyCall(
  object: SequentialObject<FieldValues>,
  fields: FieldValues,
  { method, args, caller }: AdoCall,
): readonly [FieldValues, Json] {
  try {
    return object.apply(fields, method, [caller ?? null, null, ...args]) as readonly [FieldValues, Json];
  } catch (error) {
    throw error instanceof ProgramError ? new UnsupportedRequestError(error.message) : error;
  }
}
