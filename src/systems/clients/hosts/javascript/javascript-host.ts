/**
 * Runs clients that are JavaScript or TypeScript, in a child process. The checker itself never loads their code.
 *
 * `build-main.ts` bundles the code and its packages, apart from the SDKs, into one function. `child-main.ts` evaluates that for each
 * client, so that clients share no module-level state. There, `running-client.ts` gives a client its inputs, the files named
 * `*-transport.ts` take its requests from below the SDKs' retries, and `client-world.ts` has its clock and random numbers. Real I/O
 * is refused, as for nodes. `loops` notices when a client that polls is back where it was.
 */

import { mkdtempSync, realpathSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { writeAtomically } from "../../../../base/atomic-write.ts";
import { assumptionText } from "../../../../base/explanations/assumptions.ts";
import { temporaryFolder } from "../../../../base/toolchain/temporary-folder.ts";
import { WriteError } from "../../../../base/write-error.ts";
import { HostError } from "../../../nodes/hosts/host.ts";
import type { BuiltProgram } from "../../../nodes/hosts/process/program-host.ts";
import { oncePerRun, runTool } from "../../../nodes/hosts/process/toolchain.ts";
import { type ClientCodeOptions, ClientHost } from "../client-host.ts";
import { installLockedPackages } from "../install-packages.ts";
import type { ClientBuildOutput, ClientProcessSetup } from "./setup.ts";

/** Preloaded modules would run before the guards, and parsing extra certificates takes longer than Node's own start. */
const ENVIRONMENT = { NODE_OPTIONS: undefined, NODE_EXTRA_CA_CERTS: undefined, TZ: "UTC" };

export function javascriptClientHost(options: ClientCodeOptions): ClientHost {
  return new ClientHost(() => oncePerRun(["clients", options], () => build(options)), options.callSeconds);
}

let parent: string | undefined;

function build(options: ClientCodeOptions): BuiltProgram {
  parent ??= realpathSync(temporaryFolder());
  const folder = mkdtempSync(join(parent, "clients-"));
  const installed = options.packages && installLockedPackages(options.packages);
  const setupFile = join(folder, "setup.json");
  writeAtomically(setupFile, JSON.stringify({ ...options, folder, installed } satisfies ClientProcessSetup));
  const call = (script: URL) => ({
    command: [process.execPath, fileURLToPath(script), setupFile],
    folder: process.cwd(),
    env: ENVIRONMENT,
  });
  const built: ClientBuildOutput = JSON.parse(runTool(call(new URL("./build-main.js", import.meta.url))));
  if ("problem" in built) throw new HostError(built.problem);
  if ("unwritten" in built) throw new WriteError(built.unwritten);
  return {
    ...call(new URL("./child-main.js", import.meta.url)),
    ...built,
    name: basename(options.code),
    assumptions: [assumptionText("client-sdk"), assumptionText("client-microtasks")],
  };
}
