import { expect, test } from "vitest";
import multiPaxos from "../../../../../models/protocols/multi-paxos.ts";
import paxos from "../../../../../models/protocols/paxos.ts";
import raft from "../../../../../models/protocols/raft.ts";
import raftReconfiguration from "../../../../../models/protocols/raft-reconfiguration.ts";
import singlePaxos from "../../../../../models/protocols/single-paxos.ts";
import twoPhaseCommit from "../../../../../models/protocols/two-phase-commit.ts";
import { getOrCreate } from "../../../../base/get-or-create.ts";
import { type Instance, instantiate } from "../../../../modelling/model/instance.ts";
import type { Model } from "../../../../modelling/model/model.ts";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { findDeadValues } from "../../dead/find-dead-values.ts";
import { explore } from "../../explore.ts";
import { isIdGroupInterchangeable } from "../../reduce/interchangeable.ts";
import { findRoles } from "../../reduce/roles.ts";
import type { IdGroup } from "../../reduce/symmetry.ts";
import { EFFECTS, Planter, SHAPES } from "./fixtures/planted.ts";

interface Setting {
  readonly model: Model;
  readonly bounds: { readonly [name: string]: number };
  readonly resetsDead?: true;
}

const SETTINGS: readonly Setting[] = [
  { model: paxos, bounds: { ballots: 3 } },
  { model: twoPhaseCommit, bounds: { participants: 7 } },
  { model: raft, bounds: {} },
  { model: raftReconfiguration, bounds: {} },
  { model: multiPaxos, bounds: {} },
  { model: multiPaxos, bounds: { nodes: 5 } },
  { model: singlePaxos, bounds: {} },
  { model: multiPaxos, bounds: { ballots: 3 } },
  { model: paxos, bounds: { ballots: 3 }, resetsDead: true },
  { model: raft, bounds: {}, resetsDead: true },
];

/** Whether a search with these interchangeable ids says "holds". */
function passes(instance: Instance, groups: readonly IdGroup[], { resetsDead }: Setting): boolean {
  if (!groups.every((group) => isIdGroupInterchangeable(instance, instance.defaultProperties, group)))
    return false;
  const dead = resetsDead && findDeadValues(instance, instance.defaultProperties, groups);
  return explore(instance, { groups, dead, auditWork: 0, maxBytes: 2 ** 28 }).ending === "complete";
}

test("symmetry accepts none of 50 rare asymmetries that are planted in the bundled models", () => {
  const planters = new Map<Setting, { readonly groups: readonly IdGroup[]; readonly planter: Planter }>();
  const seeds = Array.from({ length: 50 }, (_, seed) => seed);
  // Each setting takes seconds to prepare, so only the long tier has more than one.
  const tried = seeds.filter((seed) => isLong || seed % (3 * SETTINGS.length) === 0);
  const passed = tried.filter((seed) => {
    const setting = SETTINGS[seed % SETTINGS.length]!;
    const { groups, planter } = getOrCreate(planters, setting, () => {
      const instance = instantiate(setting.model, setting.bounds);
      const groups = findRoles(instance);
      return { groups, planter: new Planter(instance, groups) };
    });
    const shape = SHAPES[(seed + Math.floor(seed / SETTINGS.length)) % SHAPES.length]!;
    return passes(planter.plant({ seed, shape, effect: EFFECTS[seed % EFFECTS.length]! }), groups, setting);
  });
  expect(passed).toEqual([]);
});
