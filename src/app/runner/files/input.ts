/** An environment variable or a file that a model has read, as a checkpoint records it. */

import { createHash } from "node:crypto";

/** It holds only a digest, since the value may be a secret. */
export interface ExternalInputDigest {
  /** Its name in messages. */
  readonly name: string;
  readonly digest: string;
}

export const environmentVariableDigest = (name: string, value: string | undefined): ExternalInputDigest =>
  inputOf(`the environment variable ${name}`, value ?? null);

/** `name` has no folder, so that a model may move. `contents` is what the read has answered. */
export const inputFileDigest = (name: string, contents: unknown): ExternalInputDigest =>
  inputOf(`the file ${name}`, contents);

function inputOf(name: string, value: unknown): ExternalInputDigest {
  const bytes = value instanceof Uint8Array ? value : (JSON.stringify(value) ?? "");
  return { name, digest: createHash("sha256").update(`${name}\n`).update(bytes).digest("hex") };
}

/** The names of the inputs that only one of two searches has, or that differ. */
export function changedExternalInputs(
  then: readonly ExternalInputDigest[],
  now: readonly ExternalInputDigest[],
): string[] {
  const missing = (these: readonly ExternalInputDigest[], from: readonly ExternalInputDigest[]): string[] => {
    const digests = new Set(from.map(({ digest }) => digest));
    return these.filter(({ digest }) => !digests.has(digest)).map(({ name }) => name);
  };
  return [...new Set([...missing(then, now), ...missing(now, then)])];
}
