/** Runs nodes that are JavaScript objects, in a child process whose clocks, randomness and I/O belong to the host. */

import { existsSync, mkdtempSync, readFileSync, realpathSync, writeSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { requireOptions } from "../../../schema/arguments.ts";
import { temporaryFolder } from "../../../toolchain/temporary-folder.ts";
import { DUMP_IS_WHOLE, type Host, HostError, type Input, type Outcome } from "../host.ts";
import { type Built, ProgramHost } from "../process/program-host.ts";
import { oncePerRun, runTool } from "../process/toolchain.ts";
import { type Building, bundleOf, type Describing, HIDDEN, type Setup } from "./setup.ts";

/** The options of `javascript`. */
export interface JavaScriptOptions {
  /** How much processor time a call may take before it counts as endless; 5 unless given. */
  readonly callSeconds?: number;
  /** What `Math.random()` always returns. If nodes draw only their timeouts from it, this saves many states. */
  readonly random?: number;
}

interface BuiltHarness extends Built {
  /** Whether any thread has told the user of hidden state. */
  readonly hasTold: Int32Array;
}

/** The child's watchdog finds the place of an endless call. The time after which the child is killed leaves room for that. */
const SPARE_SECONDS = 5;

/** Nodes open no connections, and parsing these certificates would take longer than Node's own start. */
const ENVIRONMENT = { NODE_EXTRA_CA_CERTS: undefined };

/** What a bundle has of CommonJS, `require` and `import()`. */
const LOADS_BY_CALLS = /__commonJS\(|__require\(|[^$]createRequire\d*\(|\bimport\(/;
const BEARS_BUNDLING =
  "the files outside node_modules do the same in a bundle, where a file that is loaded by a computed path gets its own copies of those that it loads";

const UNSHARED = "nodes change no module-level or global object";
const NONE_UNSEEN =
  "keep no state where a dump cannot see it, as in native or generated code, an async context, a function's name, a buffer's greatest size, a weak map keyed by a setting, or which of two equal objects outside them they hold";

/**
 * The host for the harness that a JavaScript or TypeScript file exports as `node`.
 * @param file usually `import.meta.url`
 */
export function javascript(file: string | URL, options: JavaScriptOptions = {}): Host {
  const { callSeconds = 5, random } = requireOptions("javascript", options, ["callSeconds", "random"]);
  if (typeof file !== "string" && !(file instanceof URL))
    throw new TypeError("javascript takes the file that exports `node`, such as `import.meta.url`");
  if (!(callSeconds > 0)) throw new RangeError(`callSeconds is ${callSeconds}, and must be above 0`);
  if (random !== undefined && !(random >= 0 && random < 1))
    throw new RangeError(`random is ${random}, and must be at least 0 and below 1`);
  let built: BuiltHarness;
  const host = new ProgramHost(
    () => {
      built = oncePerRun(["javascript", file, callSeconds, random], () =>
        build({ harness: harnessAt(file), folder: harnessFolder(), callSeconds, random }),
      );
      return built;
    },
    2 * callSeconds + SPARE_SECONDS,
  );
  return {
    isDeterministic: true,
    prepare: () => host.prepare(),
    endProcess: () => host.endProcess(),
    succeedsAlone: (inputs) => host.succeedsAlone(inputs),
    describe(inputs, part = "dump") {
      const asked: Describing = { kind: "describe", part };
      const outcome = runOn(host, [...inputs, asked as never]);
      return "dump" in outcome ? outcome.dump : undefined;
    },
    run(inputs) {
      const outcome = runOn(host, inputs);
      if (!("dump" in outcome) || !outcome.dump?.startsWith(HIDDEN)) return outcome;
      const { dump, ...rest } = outcome;
      if (Atomics.exchange(built.hasTold, 0, 1) === 0) writeSync(2, noteOf(dump.slice(HIDDEN.length)));
      return rest;
    },
  };
}

/** The command of the child would mean nothing to the user, so errors leave it out. */
function runOn(host: Host, inputs: readonly Input[]): Outcome {
  try {
    return host.run(inputs);
  } catch (error) {
    if (!(error instanceof HostError)) throw error;
    throw new HostError(
      error.message.replace(/^the harness `.*?\}` (reports: )?/, (_, reports) =>
        reports ? "" : "the harness ",
      ),
    );
  }
}

const noteOf = (hidden: string): string =>
  `muchado: some state of a node is hidden behind ${hidden}. Such a node is known by its inputs so far, which is exact but makes more states. A \`dump\` of plain data in the harness avoids that.\n`;

/** As in an import, `node.js` may stand for `node.ts`. */
function harnessAt(file: string | URL): string {
  const path = String(file).startsWith("file:") ? fileURLToPath(file) : resolve(String(file));
  const found = [path, path.replace(/js$/, "ts")].find(existsSync);
  if (found === undefined) throw new HostError(`the harness ${path} does not exist`);
  return realpathSync(found);
}

let parent: string | undefined;

/** It is removed when the process ends. The path is the real one, as in stack traces. */
function harnessFolder(): string {
  parent ??= realpathSync(temporaryFolder());
  return mkdtempSync(join(parent, "harness-"));
}

function build(setup: Setup): BuiltHarness {
  const builder = fileURLToPath(new URL("./build-main.js", import.meta.url));
  const printed = runTool({
    command: [process.execPath, builder, JSON.stringify(setup)],
    folder: process.cwd(),
    env: ENVIRONMENT,
  });
  if (!printed.endsWith("}"))
    throw new HostError(
      `${basename(setup.harness)} does not finish loading; it must neither exit nor await a timer`,
    );
  const building: Building = JSON.parse(printed.slice(printed.lastIndexOf("\n")));
  if ("problem" in building) throw new HostError(building.problem);
  const { hasDump, ...code } = building;
  const child = fileURLToPath(new URL("./child-main.js", import.meta.url));
  return {
    command: [process.execPath, child, JSON.stringify(setup)],
    folder: process.cwd(),
    env: ENVIRONMENT,
    ...code,
    assumptions: [
      hasDump ? `${DUMP_IS_WHOLE}, and ${UNSHARED}` : `${UNSHARED}, and ${NONE_UNSEEN}`,
      "no behaviour depends on when or how often a file loads, or on a change to a variable that a file makes as it loads, unless that is at the top level of your own ES module, imported by a plain path: some of the others cannot be kept apart for each node",
      "other random numbers, process ids and clock readings than the host's lead to no other behaviour: a node's clock stands still until it first reads it, and neither garbage collection, free memory nor load has a say",
      "ticks, promises, immediates and timers without a delay run before a node's next input, and it does not matter which of these kinds comes first",
      "no time passes between two inputs unless the harness advances the clock, so a short timer fires before a longer one that an earlier input has set",
      "other timers run only when the harness fires them, their order within a millisecond and the drift of intervals do not matter, nor that no promise runs between two `env.fire` of one handler, no timer matters that a module sets as it loads, nor any immediate after the first 1,000 of these, and native code calls nothing back later",
      "the code does the same in plain Node, where packages need not load before the files outside node_modules, a script among those need not be in strict mode, an ES module lacks `require` and `__dirname`, the console formats its arguments, clocks and random functions check all theirs and their `this`, Buffers are pooled and not zeroed, timers keep their async context, `refresh` revives no cleared timer, `clearTimeout` and `clearImmediate` cancel only their own kind, listeners on `process` run, an immediate has no `refresh`, a function shows its own source, a top-level `const` throws before its declaration, imports resolve and run by Node's rules, and no bundler renames a class or function or picks a package's `module` export",
      "storage that a node awaits answers before its next input, unless the harness makes it wait for `env.storeLater` or a timer; storage and the network copy a value at once, and an object that it holds twice becomes two",
      "it is no defect by itself if a handler awaits for ever, as on an `env.call`, which never fails, or if observed values differ only in their class, in the order of their keys, in what a weak map holds for them or in a field that is `undefined`",
      ...(LOADS_BY_CALLS.test(readFileSync(bundleOf(setup), "utf8")) ? [BEARS_BUNDLING] : []),
    ],
    hasTold: new Int32Array(new SharedArrayBuffer(4)),
  };
}
