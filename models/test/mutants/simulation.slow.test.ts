import { test } from "vitest";
import type { Mutant } from "../../../src/index.ts";
import { isLong, sampleOf } from "../../../src/test/fixtures/tiers.ts";
import { mutants as ofCasPaxos } from "../../mutants/cas-paxos.ts";
import { mutants as ofChainReplication } from "../../mutants/chain-replication.ts";
import { mutants as ofMultiPaxos } from "../../mutants/multi-paxos.ts";
import { mutants as ofRaft } from "../../mutants/raft.ts";
import { mutants as ofSinglePaxos } from "../../mutants/single-paxos.ts";
import { mutants as ofVerticalPaxos } from "../../mutants/vertical-paxos.ts";
import { expectFound } from "../fixtures/simulation.ts";

const mutants: readonly Mutant[] = [
  ...ofSinglePaxos,
  ...ofMultiPaxos,
  ...ofCasPaxos,
  ...ofVerticalPaxos,
  ...ofChainReplication,
  ...ofRaft,
].filter(({ survives }) => survives === undefined);

/** Random runs seldom come upon a log merged slot by slot. */
const isRare = ({ model }: Mutant): boolean => model.name === "multi-paxos/merges-slot-by-slot";

const common = mutants.filter((mutant) => !isRare(mutant));

test.each(sampleOf(common, 5))(
  "random runs find $model.name at larger bounds than a search needs",
  async (mutant) => {
    await expectFound(mutant, 1);
  },
);

test.runIf(isLong)("long random runs find the mutant that merges logs slot by slot", async () => {
  await expectFound(mutants.find(isRare)!, 1, 200_000);
});
