import { expect, test, vi } from "vitest";
import { attachForeignCodeDigest, registerLegacyDigests } from "../../../../modelling/model/foreign-code.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { loadModel } from "../../../../modelling/model/load.ts";
import { theoremsOf } from "../../../../systems/language/load.ts";
import type { Certificate } from "../../../../verdicts/gate/certificate.ts";
import type { SearchIdentity } from "../../files/checkpoint-format.ts";
import { recognizeFormat4Checkpoint } from "../../old-formats/checkpoint-4.ts";
import { legacyFormatAdapterOf } from "../../old-formats/old-formats.ts";
import type { PlannedRun } from "../../plan/plan.ts";
import { modelDigest } from "../../targets/model-digest.ts";

const PROGRAM = `ADO R { shared v : int := 0; method set(n) { this.v := n; } }
theorem few: never R v == 2 given clients = 1, each set(1), times = 2;`;

test("stored files that carry a host's former digest still match the model, and other digests do not", async () => {
  const read = theoremsOf("a.ado", PROGRAM);
  if ("errors" in read) throw new Error("the program has errors");
  const { origin } = read.entries[0]!;
  const instance = instantiate(await loadModel(origin));
  const digestWith = (code: string): Promise<string> => {
    attachForeignCodeDigest(instance.root, code);
    return modelDigest(origin, instance);
  };
  const stored = [await digestWith("former"), await digestWith("other")];
  const compute = vi.fn(() => ["former"]);
  registerLegacyDigests("today", compute);
  const now = { code: await digestWith("today"), version: "0.2.0" } as SearchIdentity;
  const plan = { origin, instance } as PlannedRun;
  await recognizeFormat4Checkpoint(plan, now, now);
  expect(compute).not.toHaveBeenCalled();

  const judged = stored.map(async (digest) => [
    await legacyFormatAdapterOf(plan).ownsCertificate({ digest: `sha256:${digest}` } as Certificate),
    (await recognizeFormat4Checkpoint(plan, { ...now, code: digest }, now)).identity.code === now.code,
    (await legacyFormatAdapterOf(plan).partKeys()).some((key) => key.digest === digest),
  ]);
  expect(await Promise.all(judged)).toEqual([
    [true, true, true],
    [false, false, false],
  ]);
});
