/**
 * Checks a named target in a child process, for callers that must outlive the check: a model may loop, exit or use up the
 * memory. The request is an argument of the child. The reply comes on a pipe of its own, so what a model prints cannot spoil it.
 */

import type { ResultsDocument } from "../../verdicts/judge/document.ts";
import { runFromJson } from "../../verdicts/judge/document.ts";
import type { CheckRequest } from "./plan/request.ts";
import { type LaunchOptions, launchChild } from "./process/launch.ts";
import type { AllRunResults } from "./run/run-jobs.ts";

/** The results, or why there are none. */
export type ChildReply = AllRunResults | { readonly error: string };

export interface ChildOptions extends LaunchOptions {
  /** When to interrupt the child, counted from its start. Unlike `maxSeconds`, this covers loading and all runs together. */
  readonly wholeSeconds?: number | undefined;
}

/** @returns the reply, and what the child wrote to stderr.  @throws the reason of `signal` once that is aborted */
export async function checkInChild(
  request: CheckRequest,
  { wholeSeconds, ...options }: ChildOptions = {},
): Promise<ChildReply & { readonly remarks: string }> {
  // JSON turns infinity and NaN into `null`, which would ask for the default. As text, the child refuses them.
  const maxSeconds = request.maxSeconds === Infinity ? undefined : request.maxSeconds;
  const json = JSON.stringify({ ...request, maxSeconds }, (_, value) =>
    typeof value === "number" && !Number.isFinite(value) ? String(value) : value,
  );
  const { reply, stderr } = await launchChild(
    "check-child.js",
    ["check", json, String(wholeSeconds ?? "")],
    options,
  );
  return { ...readReply(reply, stderr), remarks: stderr };
}

function readReply(json: string, remarks: string): ChildReply {
  let reply: ChildReply;
  try {
    reply = JSON.parse(json) as ChildReply;
  } catch {
    return { error: remarks.trim() || "the check ended without an answer" };
  }
  if ("error" in reply) return reply;
  const document: ResultsDocument = { ...reply.document, runs: reply.document.runs.map(runFromJson) };
  return { ...reply, document };
}
