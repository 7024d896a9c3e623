import { describe, expect, test } from "vitest";
import { loadCatalog } from "../../../../../models/catalog.ts";
import { noAccessPatterns } from "../../../../modelling/schema/drafts/replaced-parts.ts";
import { counting, expectRefused, folder } from "../../../cli/test/fixtures/command.ts";
import { readToolVersion } from "../../process/tool-version.ts";
import {
  type DistributedRunAnnouncement,
  planAnnouncedRun,
  readAnnouncement,
} from "../../queue/announcement.ts";
import { stranger } from "../fixtures/stranger.ts";

const cwd = folder({ "model.ts": counting() });

const placeOfStranger = stranger();

describe.concurrent("a queue", () => {
  test("needs a server that answers, and the error shows no password", async () => {
    const message = new RegExp(
      `^--queue: no Redis server answers at redis://${placeOfStranger()} \\(.+\\); \`redis-server\` starts one$`,
    );
    const words = ["--queue", `redis://:sesame@${placeOfStranger()}`];
    const commands = [["worker"], ["simulate", "model.ts"]];
    await Promise.all(commands.map((command) => expectRefused([...command, ...words], message, { cwd })));
  });

  test("is refused if its address is not a Redis URL", async () => {
    const message = `--queue: it takes the address of a Redis server, such as redis://127.0.0.1:6379, and not "${placeOfStranger()}"`;
    await expectRefused(["worker", "--queue", placeOfStranger()], message, { cwd });
  });
});

describe("a worker", () => {
  const announcement: DistributedRunAnnouncement = {
    id: "0-1",
    version: readToolVersion().version,
    target: "two-phase-commit",
    digest: "that of another model",
    bounds: {},
    faults: {},
    properties: [],
    seed: 1,
    strategy: "mixed",
    steps: 100,
    stepSeconds: 30,
  };

  test.each([
    ["another model", {}, /two-phase-commit is not the model of the simulation/],
    ["another version", { version: "0.0.1" }, /has version .*, and the simulation 0\.0\.1/],
    ["a strategy that there is not", { strategy: "none" as never }, /announcement .* is incomplete/],
    ["a file above its folder", { target: "../model.ts" }, /outside of the worker's folder/],
    [
      "checkpoints above its folder",
      { partitions: 2, shape: "", groups: [], habits: noAccessPatterns(), saveTo: "../run" },
      /checkpoints are outside/,
    ],
    ["a file anywhere", { target: "/model.ts" }, /outside of the worker's folder/],
    ["an installed package", { target: "node_modules/vitest/index.js" }, /outside of the worker's folder/],
  ])("refuses a simulation with %s", async (_, change, message) => {
    await expect(planAnnouncedRun({ ...announcement, ...change }, loadCatalog)).rejects.toThrow(message);
  });

  test("ignores a message that is not an announcement", () => {
    expect(readAnnouncement(announcement)).toBe(announcement);
    expect(readAnnouncement({ over: "0-1" })).toEqual({ over: "0-1" });
    for (const other of [null, 1, "over", {}, { over: 1 }, { ...announcement, id: "a:b" }])
      expect(readAnnouncement(other)).toBeUndefined();
  });
});
