// Starts a process of Muchado: sets the flags of V8, loads a module of the engine, and calls its `main`.

// Node's own modules come precompiled, but only for unchanged flags: so those that every command needs are loaded first.
for (const name of [
  "assert",
  "fs/promises",
  "module",
  "net",
  "os",
  "perf_hooks",
  "timers/promises",
  "vm",
  "worker_threads",
])
  require(`node:${name}`);
import("node:os"); // brings in the loader of ES modules
require("./engine-flags.js");
const { statSync } = require("node:fs");
const { join } = require("node:path");
const { pathToFileURL } = require("node:url");

// Node 21 and others of its age lack this.
if (process.availableMemory === undefined) {
  process.stderr.write(`muchado: it needs Node 20.19, or 22.12 or later; this is ${process.version}\n`);
}

const built = (file) => join(__dirname, "..", file);
const timeOf = (file) => statSync(built(file), { throwIfNoEntry: false })?.mtimeMs;
const load = (file) => import(pathToFileURL(built(file)).href);

/** @param entry the path of the module in `src` */
module.exports = async function start(entry) {
  // What was compiled after the modules were joined is newer than they are.
  const [joined, compiled] = [timeOf("lib/src/engine.cjs"), timeOf("dist/.tsbuildinfo")];
  const isJoined = joined !== undefined && !(compiled > joined);
  if (!isJoined && timeOf(`dist/src/${entry}`) === undefined) {
    process.stderr.write("muchado: it is not built yet: run `npm run build` in its folder\n");
    process.exitCode = 70;
    return;
  }
  const { main } = isJoined ? require("./load-engine.js")[entry]() : await load(`dist/src/${entry}`);
  await main(process.argv.slice(2), async (...wanted) => {
    const { loadCatalog } = await load(`${isJoined ? "lib" : "dist"}/models/all.js`);
    return loadCatalog(...wanted);
  });
};
