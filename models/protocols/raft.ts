/** Raft: a replicated log with at most one leader a term, which alone appends to it. */

import { type Model, model, system } from "../../src/index.ts";
import {
  type RaftBounds,
  type RaftRules,
  raftBounds,
  raftFields,
  raftParts,
  raftRules,
  withLongLogs,
} from "./raft-core.ts";

/** Raft by the rules that `vary` makes of the proper ones. */
export function raft(
  name: string,
  about: string,
  vary = (rules: RaftRules, _: RaftBounds): RaftRules => rules,
): Model {
  return withLongLogs((longest) =>
    model({
      name,
      about,
      theorem: "Raft refines the atomic distributed object",
      composes: "protocol",
      bounds: raftBounds,
      system(given) {
        const bounds = { ...given, longest };
        const fields = raftFields(bounds);
        const rules = vary(raftRules(bounds), bounds);
        return system(fields, (words) => raftParts(words, fields, { bounds, rules }));
      },
    }),
  );
}

export default raft("raft", "Raft: a replicated log with elected leaders, under crashes");
