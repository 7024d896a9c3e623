/**
 * Runs nodes that are JavaScript objects, in a child process whose clocks, randomness and I/O belong to the host.
 *
 * `build-main.ts` bundles the harness, and `child-main.ts` serves its calls over the protocol of `../process`. In the child,
 * `running-node.ts` gives a node its inputs, `node-env.ts` collects its effects, `world` replaces the globals, and `graph` makes the
 * dump. A node with state that cannot be read gets no dump, and is known by its inputs.
 */

import { existsSync, mkdtempSync, readFileSync, realpathSync, writeSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { assumptionText } from "../../../../base/explanations/assumptions.ts";
import { temporaryFolder } from "../../../../base/toolchain/temporary-folder.ts";
import { WriteError } from "../../../../base/write-error.ts";
import { registerLegacyDigests } from "../../../../modelling/model/foreign-code.ts";
import { requireOptions } from "../../../../modelling/schema/arguments.ts";
import { type Host, HostError, type Input, type Outcome } from "../host.ts";
import { type BuiltProgram, ChildProcessHost, secondsBeyondWatchdog } from "../process/program-host.ts";
import { oncePerRun, runTool } from "../process/toolchain.ts";
import {
  type HarnessBuildResult,
  type HarnessProcessSetup,
  harnessBundlePath,
  type NodeDescriptionRequest,
  UNREADABLE_STATE_DUMP_PREFIX,
} from "./setup.ts";

/** The options of `javascript`. */
export interface JavaScriptOptions {
  /** How much processor time a call may take before it counts as endless; 5 unless given. */
  readonly callSeconds?: number;
  /** What `Math.random()` always returns. If nodes draw only their timeouts from it, this saves many states. */
  readonly random?: number;
}

interface BuiltHarness extends BuiltProgram {
  /** Whether any thread has told the user of hidden state. */
  readonly hasTold: Int32Array;
}

/** The child gets no extra certificates: nodes open no connections, and parsing them would take longer than Node's own start. */
const ENVIRONMENT = { NODE_EXTRA_CA_CERTS: undefined };

/** Matches the traces that CommonJS, `require` and `import()` leave in a bundle. */
const LOADS_BY_CALLS = /__commonJS\(|__require\(|[^$]createRequire\d*\(|\bimport\(/;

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
  const host = new ChildProcessHost(() => {
    built = oncePerRun(["javascript", file, callSeconds, random], () =>
      build({ harness: harnessAt(file), folder: harnessFolder(), callSeconds, random }),
    );
    return built;
  }, secondsBeyondWatchdog(callSeconds));
  return {
    isDeterministic: true,
    prepare: () => host.prepare(),
    endProcess: () => host.endProcess(),
    succeedsAlone: (inputs) => host.succeedsAlone(inputs),
    describe(inputs, part = "dump") {
      const asked: NodeDescriptionRequest = { kind: "describe", part };
      const outcome = runOn(host, [...inputs, asked as never]);
      return "dump" in outcome ? outcome.dump : undefined;
    },
    run(inputs) {
      const outcome = runOn(host, inputs);
      if (!("dump" in outcome) || !outcome.dump?.startsWith(UNREADABLE_STATE_DUMP_PREFIX)) return outcome;
      const { dump, ...rest } = outcome;
      if (Atomics.exchange(built.hasTold, 0, 1) === 0)
        writeSync(2, noteOf(dump.slice(UNREADABLE_STATE_DUMP_PREFIX.length)));
      return rest;
    },
  };
}

/** Runs the inputs, and removes the child's command from errors, since it would mean nothing to the user. */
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
  `muchado: some state of a node is hidden behind ${hidden}. Such a node is known by its inputs so far, which is exact but makes more states. A \`dump\` of plain data in the harness avoids that, as docs/how-to/javascript.md shows.\n`;

/** As in an import, `node.js` may stand for `node.ts`. */
function harnessAt(file: string | URL): string {
  const path = String(file).startsWith("file:") ? fileURLToPath(file) : resolve(String(file));
  const found = [path, path.replace(/js$/, "ts")].find(existsSync);
  if (found === undefined) throw new HostError(`the harness ${path} does not exist`);
  return realpathSync(found);
}

let parent: string | undefined;

/** A new folder for a bundle, which is removed when the process ends. Its path has no symbolic links, like those in stack traces. */
function harnessFolder(): string {
  parent ??= realpathSync(temporaryFolder());
  return mkdtempSync(join(parent, "harness-"));
}

function build(setup: HarnessProcessSetup): BuiltHarness {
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
  const building: HarnessBuildResult = JSON.parse(printed.slice(printed.lastIndexOf("\n")));
  if ("problem" in building) throw new HostError(building.problem);
  if ("unwritten" in building) throw new WriteError(building.unwritten);
  const { hasDump, formerDigest, ...code } = building;
  registerLegacyDigests(code.digest, () => [formerDigest]);
  const child = fileURLToPath(new URL("./child-main.js", import.meta.url));
  return {
    command: [process.execPath, child, JSON.stringify(setup)],
    folder: process.cwd(),
    env: ENVIRONMENT,
    ...code,
    assumptions: [
      assumptionText(hasDump ? "js-dump" : "js-state"),
      assumptionText("js-loading"),
      assumptionText("js-chance"),
      assumptionText("js-microtasks"),
      assumptionText("js-time"),
      assumptionText("js-timers"),
      assumptionText("js-runtime"),
      assumptionText("js-storage"),
      assumptionText("js-waiting"),
      ...(LOADS_BY_CALLS.test(readFileSync(harnessBundlePath(setup), "utf8"))
        ? [assumptionText("js-bundling")]
        : []),
    ],
    hasTold: new Int32Array(new SharedArrayBuffer(4)),
  };
}
