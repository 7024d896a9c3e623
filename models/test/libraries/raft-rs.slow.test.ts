import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { muchado } from "../../../src/app/cli/test/fixtures/command.ts";
import { instantiate } from "../../../src/index.ts";
import { legacyDigestsOf } from "../../../src/modelling/model/foreign-code.ts";
import { lacksCargo } from "../../../src/systems/nodes/test/fixtures/cargo.ts";
import { searchDropping, searchWhole, sightsIn } from "../../../src/systems/nodes/test/fixtures/searches.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import raftRs, { basic } from "../../libraries/raft-rs/raft-rs.ts";

const libraries = new URL("../../../../models/libraries/", import.meta.url);

test("the harness of raft-rs and its model have at most 152 lines", () => {
  const files = ["raft-rs/raft-rs.ts", "raft-rs/src/main.rs"];
  const text = files.map((file) => readFileSync(new URL(file, libraries), "utf8")).join("");
  expect(text.match(/\n/g)!.length).toBeLessThanOrEqual(152);
});

// The harness takes minutes to build.
describe.skipIf(lacksCargo || !isLong)("raft-rs", () => {
  const check = async (...words: string[]): Promise<string> =>
    (await muchado(["check", "raft-rs", "--quiet", "--verbose", ...words], { cwd: process.cwd() })).stdout;

  test("holds at its default bounds, and answers a client", async () => {
    const printed = await check();
    expect(printed).toMatch(/^holds .*crash=1\): 411,362 states, 1,658,791 steps/);
    expect(printed).toContain("witnessed: answered");
  });

  test("still accepts the digest that released certificates name", () => {
    expect(legacyDigestsOf(basic.host.prepare!().digest)).toContain(
      "f41c12b980915ca1f90d668d581e637f6ca0165fc3c6d4f57ffd22bb868c9af8",
    );
  });

  test("holds with a snapshot", async () => {
    expect(await check("--bound", "election=1", "--bound", "snapshot=1")).toMatch(/^holds .*: 80,418 states/);
  });

  test("reaches the same local states and views with and without dropping", () => {
    const instance = () => instantiate(raftRs, { election: 1 }, { crash: 1 });
    const [one, other] = [instance(), instance()];
    expect(sightsIn(one, searchDropping(one))).toEqual(sightsIn(other, searchWhole(other)));
  });
});
