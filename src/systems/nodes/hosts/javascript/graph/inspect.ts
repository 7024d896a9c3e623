/** Asks the inspector what neither reflection nor inserted code can tell. Each answer takes long. */

import type { Runtime } from "node:inspector";
import {
  inspectorObjectGroup,
  postToInspector,
  resolveRemoteObjects,
  withRemoteObject,
} from "../../../../../search/explore/calls/own-inspector.ts";

/** All functions that exist. It collects garbage first. */
export function allHeapFunctions(): readonly object[] {
  return withRemoteObject(Function.prototype, (prototypeObjectId) => {
    const found = postToInspector<Runtime.QueryObjectsReturnType>("Runtime.queryObjects", {
      prototypeObjectId,
      objectGroup: inspectorObjectGroup,
    });
    return resolveRemoteObjects([found.objects])[0] as object[];
  });
}

/** The private fields of an object of Node's own classes, or the parts of a proxy, a bound function, a weak reference or a promise. */
export function inspectInternalSlots(object: object): unknown[] {
  type Found = {
    readonly [kind in "privateProperties" | "internalProperties"]?: Runtime.InternalPropertyDescriptor[];
  };
  return withRemoteObject(object, (objectId) => {
    const found = postToInspector<Found>("Runtime.getProperties", { objectId, ownProperties: true });
    const parts = found.internalProperties?.filter(({ name }) => /Target|Handler|Bound|Result/.test(name));
    return resolveRemoteObjects(
      [...(found.privateProperties ?? []), ...(parts ?? [])].flatMap(({ value }) => value ?? []),
    );
  });
}
