/** Changes Go's runtime for one build, so that Muchado decides when a node's goroutines and timers run. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { packageFolder } from "../../../../modelling/model/stack.ts";
import { HostError } from "../host.ts";
import { buildOnce, digestOfBuildInputs, runTool, sourceFilesBelow } from "../process/toolchain.ts";
import { type GoTool, writeGoBuildOverlay } from "./go-tool.ts";

/** The build tag that connects the package `muchado/node` to the changed runtime. */
export const GOROUTINES_TAG = "muchado_goroutines";

const OLDEST_MINOR = 26;
const OVERLAY = join(packageFolder, "harness", "go", "overlay");
const TEXTS = "texts.json";

/**
 * The new texts of the standard library's files, by path. They are made of the harness's own Go, and tested once for each.
 * @throws HostError if they do not work with that Go
 */
export function patchedGoRuntimeFiles(go: GoTool): Map<string, string> {
  const { root, version, target } = go.pinToolchain();
  if (Number(/go1\.(\d+)/.exec(version)?.[1]) < OLDEST_MINOR)
    throw new HostError(
      `goroutines need Go 1.${OLDEST_MINOR} or later, and this is ${version}: install it from https://go.dev/dl`,
    );
  const textsIn = (folder: string): Map<string, string> => {
    const texts: { [file: string]: string } = JSON.parse(readFileSync(join(folder, TEXTS), "utf8"));
    return new Map(Object.entries(texts).map(([file, text]) => [join(root, "src", file), text]));
  };
  const kept = buildOnce(
    digestOfBuildInputs(OVERLAY, sourceFilesBelow(OVERLAY), [root, version, target]),
    (folder) => {
      try {
        writeFileSync(join(folder, TEXTS), go.runAlone(OVERLAY, "run", "."));
        testRuntime(go, textsIn(folder), folder);
      } catch (error) {
        if (!(error instanceof HostError)) throw error;
        const why = error.message.replace(/^.*could not be built:/, "");
        throw new HostError(
          `Muchado cannot run goroutines with ${version}: choose another Go with GOTOOLCHAIN, such as go1.${OLDEST_MINOR}.0. Its self-test says:${why}`,
        );
      }
    },
  );
  return textsIn(kept);
}

function testRuntime(go: GoTool, texts: ReadonlyMap<string, string>, folder: string): void {
  const overlay = writeGoBuildOverlay([...texts], folder);
  const program = join(folder, "selftest.exe");
  go.runAlone(OVERLAY, "build", "-tags", GOROUTINES_TAG, "-overlay", overlay, "-o", program, "./selftest");
  const [one, other] = [1, 2].map(() => runTool({ command: [program], folder }));
  if (one !== other) throw new HostError(" two processes list a map in different orders");
}
