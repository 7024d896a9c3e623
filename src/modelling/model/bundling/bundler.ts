/** Calls esbuild, which works in a child process. Ctrl-C in a terminal ends that process too, so a call then starts it again. */

import type { BuildOptions, BuildResult, SameShape, TransformOptions, TransformResult } from "esbuild";

type Esbuild = typeof import("esbuild");

/** The syntax to which users' code is compiled. The digests in stored certificates and checkpoints depend on it. */
export const USER_CODE_TARGET = "node20";

export const buildWithEsbuild = <T extends BuildOptions>(
  options: SameShape<BuildOptions, T>,
): Promise<BuildResult<T>> => withRestart((esbuild) => esbuild.build<T>(options));

export const transformWithEsbuild = (text: string, options: TransformOptions): Promise<TransformResult> =>
  withRestart((esbuild) => esbuild.transform(text, options));

const HAS_ENDED = /The service (was stopped|is no longer running)/;

let restarts = 0;

/** An interrupted command still needs the bundler, to compute the digest for a checkpoint for instance. */
async function withRestart<T>(call: (esbuild: Esbuild) => Promise<T>): Promise<T> {
  const esbuild = await import("esbuild");
  const earlierRestarts = restarts;
  try {
    return await call(esbuild);
  } catch (error) {
    if (!(error instanceof Error && HAS_ENDED.test(error.message))) throw error;
    // Of calls that fail together, only the first may stop the process: the others would stop its successor.
    if (restarts === earlierRestarts) {
      restarts++;
      await esbuild.stop();
    }
    return call(esbuild);
  }
}
