/**
 * For tests: whether some fair run violates a property, on plain data and by another way than the engine's. After Kesten, Pnueli
 * and Raviv (1998): from the states in which the property can still fail, what no fair run can stay in is taken away until nothing
 * changes; what remains is where it fails.
 */

import { look, searchPlainly } from "../explore/test-plain-search.ts";
import type { Instance } from "../model/instance.ts";
import { stepsOf } from "../model/plain.ts";
import type { RunProperty } from "../model/property.ts";

interface Edge {
  readonly to: number;
  /** The action, with the values it is fair for; empty where it is not fair. */
  readonly meets: string;
}

interface PlainGraph {
  readonly states: readonly object[];
  readonly firsts: ReadonlySet<number>;
  /** By the number of the state that they lead out of. */
  readonly edges: readonly (readonly Edge[])[];
}

export function plainGraph(instance: Instance): PlainGraph {
  const { states } = searchPlainly(instance);
  const numbers = new Map(states.map(({ state }, i) => [JSON.stringify(state), i]));
  const edges = states.map(({ state }, from) =>
    instance.transitions.flatMap((transition): Edge[] =>
      [...stepsOf(instance, transition, state)].flatMap(({ label, after }) => {
        const to = numbers.get(JSON.stringify(after))!;
        const { name, fairness } = transition;
        const values = fairness?.per.map((parameter) => label.choice[parameter]);
        return to === from ? [] : [{ to, meets: fairness ? JSON.stringify([name, values]) : "" }];
      }),
    ),
  );
  return {
    states: states.map(({ state }) => state),
    firsts: new Set(states.flatMap(({ depth }, i) => (depth === 0 ? [i] : []))),
    edges,
  };
}

/** Whether a fair run violates the property. */
export function isViolatedPlainly(
  instance: Instance,
  { states, firsts, edges }: PlainGraph,
  property: RunProperty<unknown>,
): boolean {
  const fails = (i: number): boolean => property.test(look(instance, states[i]!)) !== true;
  const all = states.map((_, i) => i);
  const inside = new Set(property.kind === "stable" ? all : all.filter(fails));
  const starts = all.filter((i) => {
    if (property.kind === "eventually") return firsts.has(i);
    return property.kind !== "leadsTo" || property.from(look(instance, states[i]!)) === true;
  });
  const reach = (from: Iterable<number>, within: ReadonlySet<number>): Set<number> => {
    const reached = new Set([...from].filter((i) => within.has(i)));
    for (const i of reached) for (const { to } of edges[i]!) if (within.has(to)) reached.add(to);
    return reached;
  };
  let left = reach(starts, inside);
  const isWanted = (i: number): boolean => property.kind !== "stable" || fails(i);
  const isEnabled = (meets: string, i: number): boolean => edges[i]!.some((edge) => edge.meets === meets);
  const canRest = (i: number): boolean => edges[i]!.every(({ meets }) => meets === "");
  if ([...left].some((i) => canRest(i) && isWanted(i))) return true;
  const constraints = [...new Set(edges.flat().map(({ meets }) => meets))].filter((meets) => meets !== "");
  const kindOf = (meets: string): string =>
    instance.transitions.find(({ name }) => name === JSON.parse(meets)[0])!.fairness!.kind;
  for (let size = -1; size !== left.size; ) {
    size = left.size;
    for (let before = -1; before !== left.size; ) {
      before = left.size;
      const now = left;
      left = new Set([...now].flatMap((i) => edges[i]!.flatMap(({ to }) => (now.has(to) ? [to] : []))));
    }
    left = reach([...left].filter(isWanted), left);
    for (const meets of constraints) {
      const now = left;
      const ends = [...now].flatMap((i) =>
        edges[i]!.flatMap((edge) => (edge.meets === meets && now.has(edge.to) ? [edge.to] : [])),
      );
      if (kindOf(meets) === "weak") {
        left = reach([...ends, ...[...now].filter((i) => !isEnabled(meets, i))], now);
      } else {
        const after = reach(ends, now);
        left = new Set([...now].filter((i) => after.has(i) || !isEnabled(meets, i)));
      }
    }
  }
  return left.size > 0;
}
