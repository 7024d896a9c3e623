// Starts a process of Muchado: sets the flags of V8, loads a module of the engine, and calls its `main`.

const { statSync } = require("node:fs");
const { join } = require("node:path");
const { pathToFileURL } = require("node:url");
const { isMainThread } = require("node:worker_threads");

if (isMainThread && Number.parseInt(process.versions.node, 10) < 26) {
  process.stderr.write(`muchado: it needs Node 26 or later; this is v${process.versions.node}\n`);
  process.exit(70);
}

const built = (file) => join(__dirname, "..", file);
const timeOf = (file) => statSync(built(file), { throwIfNoEntry: false })?.mtimeMs;
const load = (file) => import(pathToFileURL(built(file)).href);

/** A user's script, also within the JSON of a request. */
const SCRIPT = /\.[cm]?[jt]s([:"]|$)/i;
/** The commands that may find a script in a configuration, a trace or a queue, or that always need one. */
const FINDING_SCRIPTS = ["ci", "replay", "worker", "validate"];

/** Other commands stay on the main thread: their models cannot loop, and a thread would add a quarter to the least check. */
const mayRunUserCode = (words) => words.some((word) => SCRIPT.test(word) || FINDING_SCRIPTS.includes(word));

function setFlags() {
  // Node's own modules come precompiled, but only for unchanged flags: so those that every command needs are loaded first.
  for (const name of [
    "assert",
    "fs/promises",
    "module",
    "net",
    "os",
    "perf_hooks",
    "timers/promises",
    "tty",
    "vm",
  ])
    require(`node:${name}`);
  import("node:os"); // brings in the loader of ES modules
  require("./engine-flags.js");
}

/**
 * @param entry the path of the module in `src`
 * @param script the caller, which a supervisor runs again on another thread
 */
module.exports = async function start(entry, script) {
  // What was compiled after the modules were joined is newer than they are.
  const [joined, compiled] = [timeOf("lib/src/engine.cjs"), timeOf("dist/.tsbuildinfo")];
  const isJoined = joined !== undefined && !(compiled > joined);
  if (!isJoined && timeOf(`dist/src/${entry}`) === undefined) {
    process.stderr.write("muchado: it is not built yet: run `npm run build` in its folder\n");
    process.exitCode = 70;
    return;
  }
  const folder = isJoined ? "lib" : "dist";
  const words = process.argv.slice(2);
  if (isMainThread && mayRunUserCode(words)) {
    const { canInspect, runScriptSupervised } = await load(`${folder}/src/app/runner/process/supervisor.js`);
    if (canInspect) return runScriptSupervised(script);
  }
  setFlags();
  const { main } = isJoined ? require("./load-engine.js")[entry]() : await load(`dist/src/${entry}`);
  await main(words, async (...wanted) => {
    const { loadCatalog } = await load(`${folder}/models/all.js`);
    return loadCatalog(...wanted);
  });
};
