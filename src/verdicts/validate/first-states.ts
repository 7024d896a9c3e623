/** The states in which the run of a log may begin. */

import type { Instance } from "../../modelling/model/instance.ts";
import { initialStates, ReusableDraft } from "../../modelling/model/plain.ts";
import { invokeLogMapping } from "./call-mapping.ts";
import type { LoggedEvent, Mapping } from "./mapping.ts";

/** The first states of the model, as the mapping's `first` changes them.  @throws MappingError */
export function initialStatesForLog(
  instance: Instance,
  mapping: Mapping,
  log: Iterable<LoggedEvent>,
): object[] {
  const states = initialStates(instance);
  if (mapping.first === undefined) return states;
  const stage = new ReusableDraft(instance);
  // A mistake is reported at the event that was read last.
  const latest: { value: unknown; place: string } = { value: {}, place: "the beginning of the log" };
  const events = {
    *[Symbol.iterator]() {
      for (const event of log) yield Object.assign(latest, event).value;
    },
  };
  return states.map((state) => {
    invokeLogMapping(latest, "first", () => mapping.first!(stage.show(state), events));
    return stage.state;
  });
}
