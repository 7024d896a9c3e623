/** For tests: what `simulate --keep` has left in a folder. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** The actions of each run that is kept, in their order. */
export const keptIn = (path: string): string[][] => {
  const traces = readdirSync(path).filter((name) => name.endsWith(".trace.json"));
  return traces.map((name) => {
    const { trace } = JSON.parse(readFileSync(join(path, name), "utf8")) as {
      trace: { steps: { action: string }[] };
    };
    return trace.steps.map(({ action }) => action);
  });
};
