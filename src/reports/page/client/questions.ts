/** The requests that the explorer's page sends to its server. */

import type { EnabledStepList, PathDescription, ReplayedTracePath, StepIndexPath } from "../page-data.ts";

/** A request failed. The message is the server's, if it answered. */
export class Refused extends Error {
  override readonly name = "Refused";
}

export const fetchPathDescription = (way: StepIndexPath, watched: string): Promise<PathDescription> =>
  ask(`story?${query(way, watched)}`);

export const fetchEnabledSteps = (way: StepIndexPath, watched: string): Promise<EnabledStepList> =>
  ask(`moves?${query(way, watched)}`);

export const fetchTracePath = (file: Blob): Promise<ReplayedTracePath> =>
  ask("trace", { method: "POST", body: file });

function query(way: StepIndexPath, watched: string): string {
  return String(new URLSearchParams({ way: way.join("."), watched }));
}

async function ask<T>(question: string, request: RequestInit = {}): Promise<T> {
  const response = await fetch(question, request).catch(() => {
    throw new Refused("the explorer does not answer: was it ended?");
  });
  if (!response.ok) throw new Refused(await response.text());
  return (await response.json()) as T;
}
