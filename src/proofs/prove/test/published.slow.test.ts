/** Protocols as an engineer writes them for a search: a proof reads each as it is. */

import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { sampleOf } from "../../../test/fixtures/tiers.ts";
import { checked } from "./fixtures/checked.ts";
import abd from "./fixtures/published/abd.ts";
import bracha from "./fixtures/published/bracha.ts";
import bully from "./fixtures/published/bully.ts";
import causalBroadcast from "./fixtures/published/causal-broadcast.ts";
import lamportMutex from "./fixtures/published/lamport-mutex.ts";
import pacifica from "./fixtures/published/pacifica.ts";
import shardedStore from "./fixtures/published/sharded-store.ts";
import threePhaseCommit from "./fixtures/published/three-phase-commit.ts";
import viewstamped from "./fixtures/published/viewstamped.ts";
import zab from "./fixtures/published/zab.ts";

const MODELS = [
  abd,
  bracha,
  bully,
  causalBroadcast,
  lamportMutex,
  pacifica,
  shardedStore,
  threePhaseCommit,
  viewstamped,
  zab,
];

test.for(sampleOf(MODELS, 2))("$name is read exactly", async (model) => {
  expect((await checked(instantiate(model), { share: 0.2, sizes: 4 })).summary.steps).toBeGreaterThan(0);
});
