/** Asks the inspector what neither reflection nor inserted code can tell. Each answer takes long. */

import { type Runtime, Session } from "node:inspector";

const objectGroup = "muchado";
const slot: { value?: unknown } = {};
let connection: { readonly session: Session; readonly slotId: string } | undefined;

/** All functions that exist. It collects garbage first. */
export function allFunctions(): readonly object[] {
  return inspecting(Function.prototype, (prototypeObjectId) => {
    const found = post<Runtime.QueryObjectsReturnType>("Runtime.queryObjects", {
      prototypeObjectId,
      objectGroup,
    });
    return valuesOf([found.objects])[0] as object[];
  });
}

/** The private fields of an object of Node's own classes, or the parts of a proxy or of a bound function. */
export function innerValues(object: object): unknown[] {
  type Found = {
    readonly [kind in "privateProperties" | "internalProperties"]?: Runtime.InternalPropertyDescriptor[];
  };
  return inspecting(object, (objectId) => {
    const found = post<Found>("Runtime.getProperties", { objectId, ownProperties: true });
    const parts = found.internalProperties?.filter(({ name }) => /Target|Handler|Bound/.test(name));
    return valuesOf(
      [...(found.privateProperties ?? []), ...(parts ?? [])].flatMap(({ value }) => value ?? []),
    );
  });
}

function inspecting<T>(value: unknown, use: (objectId: string) => T): T {
  connection ??= connect();
  slot.value = value;
  try {
    return use(callOnSlot("function () { return this.value; }", []).objectId!);
  } finally {
    slot.value = undefined;
    post("Runtime.releaseObjectGroup", { objectGroup });
  }
}

function connect(): NonNullable<typeof connection> {
  const session = new Session();
  session.connect();
  Reflect.set(globalThis, "$slot", slot);
  const { result } = post<Runtime.EvaluateReturnType>("Runtime.evaluate", { expression: "$slot" }, session);
  Reflect.deleteProperty(globalThis, "$slot");
  return { session, slotId: result.objectId! };
}

function valuesOf(remote: readonly Runtime.RemoteObject[]): unknown[] {
  const given = remote.map(({ objectId, value, unserializableValue }) => ({
    objectId,
    value,
    unserializableValue,
  }));
  callOnSlot("function (...values) { this.value = values; }", given);
  return slot.value as unknown[];
}

function callOnSlot(functionDeclaration: string, given: readonly object[]): Runtime.RemoteObject {
  const call = { objectId: connection!.slotId, functionDeclaration, arguments: given, objectGroup };
  return post<Runtime.CallFunctionOnReturnType>("Runtime.callFunctionOn", call).result;
}

/** A session on its own thread answers at once. */
function post<Answer>(method: string, params: object, session = connection!.session): Answer {
  let [failure, answer]: [Error | null, unknown] = [null, undefined];
  session.post(method, params, (...given) => {
    [failure, answer] = given;
  });
  if (failure !== null) throw failure;
  return answer as Answer;
}
