import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { explore } from "../../../../search/explore/explore.ts";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { judge } from "../../../../verdicts/judge/judge.ts";
import { goProgram } from "../../hosts/go/go-program.ts";
import { requireFolderPath } from "../../hosts/process/toolchain.ts";
import { nodeModel } from "../../node-model.ts";
import { lacksGo } from "./fixtures/go.ts";

const folder = requireFolderPath(new URL("fixtures/go-places", import.meta.url));
const [seen, unseen] = readFileSync(join(folder, "places.go"), "utf8")
  .split("// No dump sees these.")
  .map((text) => Array.from(text.matchAll(/^\t"([\w-]+)":/gm), ([, name]) => name!)) as [string[], string[]];

test("the Go fixture keeps a counter in more than 20 places", () => expect(seen.length).toBeGreaterThan(20));

describe.skipIf(lacksGo)("a counter of a node in Go", () => {
  const host = goProgram({ folder });

  /** The search alone, without the test of dumps that follows it. */
  function violatedWith(place: string, tick: number): string[] {
    const options = { host, nodes: 2, timers: { tick }, settings: () => ({ place }) };
    const instance = instantiate(nodeModel({ name: place, about: "a counter", ...options }), {}, {});
    const properties = ["no-trap", "one-leader"];
    const facts = { target: place, workers: 1, seconds: 0, repeat: "", properties };
    const run = judge(instance, explore(instance, { properties }), facts);
    expect(run.failure).toBeNull();
    return run.properties.flatMap(({ name, verdict }) => (verdict === "violated" ? name : []));
  }

  test.for(seen)("shows in the dump if it is in the place %s", (place) => {
    expect(violatedWith(place, 3)).toEqual(["one-leader"]);
    if (isLong) expect(violatedWith(place, 2)).toEqual([]);
  });

  test.for(unseen)("is covered by an assumption if it is in the place %s", (place) => {
    expect(host.prepare!().assumptions.join()).toContain(place.replace("-", " "));
  });
});
