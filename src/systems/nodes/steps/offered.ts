/** The domain of a parameter whose values a cluster offers. Traces need to know the node and the network of each. */

import type { Domain } from "../../../modelling/schema/domain.ts";
import type { AnySchemaType } from "../../../modelling/schema/drafts/type.ts";
import { ComputedDomain } from "../../../modelling/schema/received.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";

export function clusterParameterDomain<D, V>(parts: {
  choose(state: D): readonly V[];
  print(value: V): string;
  nodeOf(value: V): number;
  /** The network, if the values are messages in it. */
  readonly within?: AnySchemaType;
}): Domain<V> {
  const chosen = new ComputedDomain(parts.choose, parts.print);
  return {
    within: parts.within,
    type: undefined,
    numbering: undefined,
    isComputed: true,
    loopSource: (...given) => chosen.loopSource(...given),
    choices: (current, draft) => chosen.choices(current, draft),
    print: parts.print,
    nodesIn: (value) => [roundOwnerText(parts.nodeOf(value))],
  };
}
