/**
 * Warns of a refinement that checks only its own view. A view that is built from history variables may obey the ADO while
 * the nodes hold other values, and only a log or an answer that is compared with it shows that.
 */

import { type Instance, propertiesNamed } from "../../modelling/model/instance.ts";
import { adoOptionsOf } from "./refines-ado.ts";

/** A warning for each refinement of the ADO among `checked`, for a run in which nothing was compared with a view. */
export function uncomparedViewWarnings(instance: Instance, checked: readonly string[]): string[] {
  return propertiesNamed(instance, checked).flatMap(([name, property]) => {
    const options = property.kind === "refines" ? adoOptionsOf(property.specification) : undefined;
    if (options === undefined || options.isAbstract) return [];
    return [
      `no node's log and no answer was compared with the view of ${name}, so the nodes may disagree with it: ` +
        "return `answers` in the view, or also check a property that compares each log with `matchesBranch`",
    ];
  });
}
