/** For tests: commands and workers that run in the background. */

import type { ChildProcess } from "node:child_process";
import { expect, onTestFinished } from "vitest";
import type { Document } from "../../verdict/document.ts";
import type { Run } from "../../verdict/run.ts";
import { muchado, type Outcome } from "../test-command.ts";

/** The answer of a run, without what may differ from run to run. */
export function answerOf({ stdout }: Outcome): Partial<Run> {
  const { seconds, workers, bytes, ...answer } = (JSON.parse(stdout) as Document).runs[0]!;
  return answer;
}

/** A command that goes on in the background. */
interface Going {
  readonly outcome: Promise<Outcome>;
  /** Resolves when it has said something on stderr. */
  says(words: string): Promise<void>;
  pid(): number;
  kill(signal: NodeJS.Signals): void;
}

export function start(words: readonly string[], cwd: string): Going {
  let [process, said]: [ChildProcess | undefined, string] = [undefined, ""];
  const outcome = muchado(words, {
    cwd,
    meanwhile(child) {
      process = child;
      child.stderr!.on("data", (text: string) => {
        said += text;
      });
    },
  });
  onTestFinished(() => void process?.kill("SIGKILL"));
  return {
    outcome,
    says: (words) => expect.poll(() => said, { timeout: 300_000 }).toContain(words),
    pid: () => process!.pid!,
    kill: (signal) => process!.kill(signal),
  };
}

/** A worker that has begun to wait for work. */
export async function startWorker(cwd: string, url: string): Promise<Going> {
  const worker = start(["worker", "--queue", url, "--workers", "1"], cwd);
  await worker.says("waits for simulations");
  return worker;
}
