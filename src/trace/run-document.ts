/** Runs that are there to be followed: they explain a log, or are to drive a test. */

import type { Path } from "../explore/trace.ts";
import type { Instance } from "../model/instance.ts";
import { describePath } from "./describe-path.ts";
import { ANY_STATE, documentTrace, type Origin } from "./document-trace.ts";
import type { TraceDocument } from "./trace-document.ts";

/**
 * A run as a trace, seen through the property that it violates, or else through the one that shows most, which takes too long of
 * states that have seen thousands of steps.
 */
export function documentRun(
  instance: Instance,
  run: Path & { readonly forgotten?: number },
  origin: Origin,
  violation?: { readonly property: string; readonly why: string },
): TraceDocument {
  const { properties } = instance;
  const [name, property] =
    properties.find(([other]) => other === violation?.property) ??
    properties.find(([, { kind }]) => kind === "refines" && !run.forgotten) ??
    properties.find(([, { kind }]) => kind === "always" || kind === "step") ??
    ANY_STATE;
  const finding = {
    ...{ name, kind: property.kind, why: violation?.why ?? null },
    verdict: violation === undefined ? ("holds" as const) : ("violated" as const),
    trace: describePath(instance, run, property),
  };
  return documentTrace(instance, finding, origin);
}
