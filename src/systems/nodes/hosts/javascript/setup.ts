/** What the host and its processes tell each other besides the protocol. */

import { join } from "node:path";
import type { WriteFailure } from "../../../../base/write-error.ts";

/** The argument of each process. */
export interface HarnessProcessSetup {
  /** The path of the harness. */
  readonly harness: string;
  /** A temporary folder with its bundle, and with the files of packages as `insert-introspection.ts` has rewritten them. */
  readonly folder: string;
  readonly callSeconds: number;
  readonly random: number | undefined;
}

/** Its source map is beside it. */
export const harnessBundlePath = ({ folder }: Pick<HarnessProcessSetup, "folder">): string =>
  join(folder, "harness.mjs");

/** The id of the bundle among the files that `insert-introspection.ts` rewrites. */
export const HARNESS_BUNDLE_ID = "harness";

/** What the process that builds a harness prints. */
export type HarnessBuildResult =
  | { readonly problem: string }
  | { readonly unwritten: WriteFailure }
  | {
      readonly digest: string;
      /** That of the releases, which depended on line endings and on the order of paths. */
      readonly formerDigest: string;
      /** Of the bytes of the installed files that it loads, if there are any. */
      readonly executableDigest?: string;
      readonly files: readonly string[];
      readonly hasDump: boolean;
    };

/** Asks a child, as the last of a line's inputs, to reply with a description in place of the dump. */
export interface NodeDescriptionRequest {
  readonly kind: "describe";
  readonly part: "dump" | "node";
}

/** A dump that begins like this is none: the rest says what hides the state. */
export const UNREADABLE_STATE_DUMP_PREFIX = "hidden: ";
