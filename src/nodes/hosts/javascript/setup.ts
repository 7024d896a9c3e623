/** What the host and its processes tell each other besides the protocol. */

/** The argument of the process that runs nodes. */
export interface Setup {
  /** The path of the harness. */
  readonly harness: string;
  /** The path of its bundle, beside which is a source map. */
  readonly bundle: string;
  readonly callSeconds: number;
  readonly random: number | undefined;
}

/** What the process that builds a harness prints. */
export type Building =
  | { readonly problem: string }
  | {
      readonly bundle: string;
      readonly digest: string;
      readonly files: readonly string[];
      readonly hasDump: boolean;
    };

/** A dump that begins like this is none: the rest says what hides the state. */
export const HIDDEN = "hidden: ";
