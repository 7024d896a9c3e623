/** Builds trace documents for runs that explain a log or drive a test. */

import type { Instance } from "../../modelling/model/instance.ts";
import type { PlainDataPath } from "../../search/explore/paths/find-paths.ts";
import { describePath } from "./describe-path.ts";
import { documentTrace, type Origin, TRIVIAL_PROPERTY } from "./document-trace.ts";
import type { TraceDocument } from "./trace-document.ts";

/**
 * Documents a run under the property that it violates, or else under the most informative one. It does not choose a
 * refinement for a run of thousands of steps, whose views would take too long.
 */
export function traceDocumentOfRun(
  instance: Instance,
  run: PlainDataPath & { readonly forgotten?: number; readonly isFirstLogged?: boolean },
  origin: Origin,
  violation?: { readonly property: string; readonly why: string; readonly explanation?: readonly string[] },
): TraceDocument {
  const { properties } = instance;
  const [name, property] =
    properties.find(([other]) => other === violation?.property) ??
    properties.find(([, { kind }]) => kind === "refines" && !run.forgotten) ??
    properties.find(([, { kind }]) => kind === "always" || kind === "step") ??
    TRIVIAL_PROPERTY;
  const trace = describePath(instance, run, property);
  const finding = {
    name,
    kind: property.kind,
    why: violation?.why ?? null,
    ...(violation?.explanation && { explanation: violation.explanation }),
    verdict: violation === undefined ? ("holds" as const) : ("violated" as const),
    trace: run.isFirstLogged ? { ...trace, first: { ...trace.first, isLogged: true as const } } : trace,
  };
  return documentTrace(instance, finding, origin);
}
