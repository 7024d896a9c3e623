/** Asks the inspector of this thread what reflection cannot tell. Each answer takes long. */

import { type Debugger, type Runtime, Session } from "node:inspector";
import { runInThisContext } from "node:vm";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { SourceMappedScript } from "./source-position.ts";

/** The remote objects of this group are released after each question. */
export const inspectorObjectGroup = "muchado";
/** Values pass to and from the inspector through it. */
const slot: { value?: unknown } = {};
let connection: { readonly session: Session; readonly slotId: string } | undefined;

/** Calls `use` with the inspector's name for `value`. Only `use` may call {@link postToInspector} and {@link resolveRemoteObjects}. */
export function withRemoteObject<T>(value: object, use: (objectId: string) => T): T {
  connection ??= connect();
  slot.value = value;
  try {
    return use(callOnSlot("function () { return this.value; }", []).objectId!);
  } finally {
    slot.value = undefined;
    postToInspector("Runtime.releaseObjectGroup", { objectGroup: inspectorObjectGroup });
  }
}

function connect(): NonNullable<typeof connection> {
  const session = new Session();
  session.connect();
  // The inspector sees the global object of the main context, which a test runner may hide.
  const scope: object = runInThisContext("globalThis");
  Reflect.set(scope, "$slot", slot);
  const { result } = postToInspector<Runtime.EvaluateReturnType>(
    "Runtime.evaluate",
    { expression: "$slot" },
    session,
  );
  Reflect.deleteProperty(scope, "$slot");
  return { session, slotId: result.objectId! };
}

/** The values that remote objects stand for. */
export function resolveRemoteObjects(remote: readonly Runtime.RemoteObject[]): unknown[] {
  const given = remote.map(({ objectId, value, unserializableValue }) => ({
    objectId,
    value,
    unserializableValue,
  }));
  callOnSlot("function (...values) { this.value = values; }", given);
  return slot.value as unknown[];
}

function callOnSlot(functionDeclaration: string, given: readonly object[]): Runtime.RemoteObject {
  const call = {
    objectId: connection!.slotId,
    functionDeclaration,
    arguments: given,
    objectGroup: inspectorObjectGroup,
  };
  return postToInspector<Runtime.CallFunctionOnReturnType>("Runtime.callFunctionOn", call).result;
}

/** A session on its own thread answers at once. */
export function postToInspector<Answer>(
  method: string,
  params: object = {},
  session = connection!.session,
): Answer {
  let [failure, answer]: [Error | null, unknown] = [null, undefined];
  session.post(method, params, (...given) => {
    [failure, answer] = given;
  });
  if (failure !== null) throw failure;
  return answer as Answer;
}

/** What V8 knows of a function. */
export interface V8FunctionInternals {
  /** Where an arrow function starts, or the parameters of any other function. */
  readonly start: (Debugger.Location & { readonly columnNumber: number }) | undefined;
  /** The enclosing scopes, innermost first, without the global one. */
  readonly scopes: readonly { readonly [name: string]: unknown }[];
  /** Whether it stands in a `with` statement, whose scope lacks the names that its object inherits. */
  readonly isInWith: boolean;
}

export function inspectV8Function(code: object): V8FunctionInternals {
  type Scope = { readonly description: string; readonly object: V8FunctionInternals["scopes"][number] };
  return withRemoteObject(code, (objectId) => {
    const asked = { objectId, ownProperties: true };
    const { internalProperties = [] } = postToInspector<Runtime.GetPropertiesReturnType>(
      "Runtime.getProperties",
      asked,
    );
    const [list, location] = ["[[Scopes]]", "[[FunctionLocation]]"].map(
      (name) => internalProperties.find((one) => one.name === name)?.value,
    );
    const scopes = list ? Array.from(resolveRemoteObjects([list])[0] as ArrayLike<Scope>) : [];
    return {
      start: location?.value,
      scopes: scopes
        .filter(({ description }) => description !== "Global")
        .map(({ object }) => variablesOf(object)),
      isInWith: scopes.some(({ description }) => description.startsWith("With Block")),
    };
  });
}

/** V8 throws on a read of a variable that is not initialised. In this copy, it is `undefined`. */
function variablesOf(scope: object): V8FunctionInternals["scopes"][number] {
  const variables = Object.create(null);
  for (const name of Object.getOwnPropertyNames(scope)) {
    try {
      variables[name] = Reflect.get(scope, name);
    } catch {
      variables[name] = undefined;
    }
  }
  return variables;
}

const scripts = new Map<string, SourceMappedScript | null>();

/** The script in which a function starts, unless it has no name. The debugger only tells of all at once, so they are kept. */
export function scriptContainingFunction(
  start: V8FunctionInternals["start"],
): SourceMappedScript | undefined {
  if (start === undefined) return undefined;
  if (!scripts.has(start.scriptId)) {
    const { session } = connection!;
    session.on("Debugger.scriptParsed", ({ params: { scriptId, url, sourceMapURL = "" } }) => {
      const isNamed = url !== "" && URL.canParse(url, "file:///");
      getOrCreate(scripts, scriptId, () =>
        isNamed ? new SourceMappedScript(new URL(url, "file:///"), sourceMapURL) : null,
      );
    });
    // A watching debugger may pause this thread here. V8 resumes it only once no debugger accepts the pause.
    postToInspector("Debugger.setSkipAllPauses", { skip: true });
    postToInspector("Debugger.enable");
    postToInspector("Debugger.disable");
    session.removeAllListeners();
  }
  return scripts.get(start.scriptId) ?? undefined;
}
