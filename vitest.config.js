import { readdirSync } from "node:fs";
import { defineConfig } from "vitest/config";
import { BaseSequencer } from "vitest/node";

/** The compiled tests, by their sources: what was compiled from a file that is gone is left out. */
const tests = ["src", "models", "properties", "bench"].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".test.ts"))
    .map((file) => `dist/${folder}/${file.replaceAll("\\", "/").replace(/\.ts$/, ".js")}`),
);
const isSlow = (file) => file.endsWith(".slow.test.js");
/** Folders whose tests start processes. One that has searched may have reserved too much memory for that. */
const STARTING = ["bench", "models/test/implementations", "src/cli", "src/compiled", "src/embed"];
const startsProcesses = (file) => STARTING.some((folder) => file.startsWith(`dist/${folder}/`));

// No test opens a TLS connection, and each of their many processes would parse these certificates first.
delete process.env.NODE_EXTRA_CA_CERTS;

// Tests run on the compiled output, so what is tested is what ships and worker threads load the same files.
// Only the test files go through the runner's module transform; the project's own modules are loaded natively.
const shared = {
  server: { deps: { external: [/\/dist\/(?!.*\.test\.js)/] } },
  pool: "forks",
  // The flags that the command runs under, and fewer collections: two files at a time leave no core for V8's own threads.
  execArgv: ["--require", "./bin/engine-flags.js", "--min-semi-space-size=32", "--single-threaded-gc"],
  globalSetup: "dist/src/test/fixtures/folder.js",
  setupFiles: "dist/src/test/fixtures/seed.js",
  // Far more than any takes alone: a busy machine is no defect.
  hookTimeout: 300_000,
};

/** Files that take minutes. Without earlier timings, vitest takes short files for quick ones, and would end on one core. */
const LONGEST =
  /(?:language\/test\/agreement|client-names|order|order-catalog|paxos-family|symmetry|simulation|soundness|traces)\.slow/;

class LongestFirst extends BaseSequencer {
  async sort(files) {
    return (await super.sort(files)).sort((a, b) => LONGEST.test(b.moduleId) - LONGEST.test(a.moduleId));
  }
}

export default defineConfig({
  test: {
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        test: {
          ...shared,
          name: "fast",
          include: tests.filter((file) => !isSlow(file) && !startsProcesses(file)),
          testTimeout: 300_000,
          maxWorkers: 2,
          // They load and compile the engine once.
          isolate: false,
        },
      },
      {
        test: {
          ...shared,
          name: "fast with processes",
          include: tests.filter((file) => !isSlow(file) && startsProcesses(file)),
          testTimeout: 300_000,
          maxWorkers: 2,
        },
      },
      {
        test: {
          ...shared,
          name: "slow",
          include: tests.filter(isSlow),
          testTimeout: 1_800_000,
          maxWorkers: 2,
          expect: { poll: { timeout: 300_000 } },
        },
      },
    ],
  },
});
