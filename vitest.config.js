import { readdirSync } from "node:fs";
import { defineConfig } from "vitest/config";

/** The compiled tests, by their sources: what was compiled from a file that is gone is left out. */
const tests = ["src", "models", "properties", "bench", "build"].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".test.ts"))
    .map((file) => `dist/${folder}/${file.replaceAll("\\", "/").replace(/\.ts$/, ".js")}`),
);
const isSlow = (file) => file.endsWith(".slow.test.js");
/**
 * Folders whose tests start processes, by project. The command's modules start a thread that watches all later model code in
 * their process, so their tests have processes of their own.
 */
const STARTING = {
  "fast with commands": ["src/app/cli", "src/app/runner"],
  "fast with processes": [
    "bench",
    "build",
    "models/test/implementations",
    "src/systems/compiled",
    "src/app/embed",
    "src/systems/nodes",
    "src/systems/clients",
    "src/base/toolchain",
  ],
};
const isBelow = (folders, file) => folders.some((folder) => file.startsWith(`dist/${folder}/`));

// No test opens a TLS connection, and each of their many processes would parse these certificates first.
delete process.env.NODE_EXTRA_CA_CERTS;

// Tests run on the compiled output, so what is tested is what ships and worker threads load the same files.
// Node loads all of it natively.
const shared = {
  pool: "forks",
  experimental: { viteModuleRunner: false, nodeLoader: false },
  // The flags that the command runs under, and fewer collections: several files at a time leave no core for V8's own threads.
  execArgv: ["--require", "./bin/engine-flags.js", "--min-semi-space-size=32", "--single-threaded-gc"],
  globalSetup: "dist/src/test/fixtures/folder.js",
  setupFiles: "dist/src/test/fixtures/seed.js",
  // Far more than any takes alone: a busy machine is no defect.
  hookTimeout: 300_000,
};

const freeing = {
  execArgv: [...shared.execArgv, "--expose-gc"],
  setupFiles: [shared.setupFiles, "dist/src/app/cli/test/fixtures/free-memory.js"],
};

// The files of a project share their processes, which load and compile the engine once.
const fast = { ...shared, testTimeout: 300_000, maxWorkers: 2, isolate: false };

/** The slow tests, in the parts that `npm run test:long` names. A file belongs to the first part with a prefix of its path. */
const PARTS = {
  proofs: [
    "src/proofs/prove/",
    "src/proofs/infer/",
    "src/app/cli/test/commands/prove",
    "src/app/embed/test/many-proofs",
  ],
  libraries: [
    "models/test/libraries/",
    "src/systems/nodes/",
    "src/systems/clients/",
    "src/systems/compiled/",
    "src/base/toolchain/",
  ],
  models: ["models/", "properties/"],
  commands: ["src/app/cli/", "src/app/runner/", "src/app/embed/", "src/reports/page/", "bench/", "build/"],
  searches: ["src/"],
};
const partOf = (file) =>
  Object.keys(PARTS).find((part) => PARTS[part].some((prefix) => file.startsWith(`dist/${prefix}`)));

export default defineConfig({
  test: {
    projects: [
      {
        test: {
          ...fast,
          name: "fast",
          include: tests.filter((file) => !isSlow(file) && !isBelow(Object.values(STARTING).flat(), file)),
        },
      },
      ...Object.entries(STARTING).map(([name, folders]) => ({
        test: {
          ...fast,
          name,
          include: tests.filter((file) => !isSlow(file) && isBelow(folders, file)),
          ...freeing,
        },
      })),
      ...Object.keys(PARTS).map((part) => ({
        test: {
          ...shared,
          ...freeing,
          name: `slow ${part}`,
          include: tests.filter((file) => isSlow(file) && partOf(file) === part),
          testTimeout: 1_800_000,
          // Many of these wait for a time limit or a silent process. A third file keeps two cores busy meanwhile.
          maxWorkers: 3,
          sequence: { groupOrder: 1 },
          expect: { poll: { timeout: 300_000 } },
        },
      })),
    ],
  },
});
