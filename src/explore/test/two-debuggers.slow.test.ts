import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const url = (path: string): string => JSON.stringify(new URL(path, import.meta.url).href);

/** It ends with the watched thread, so never if that stays paused. */
const program = `
  import { Worker } from "node:worker_threads";
  import { watchThreads } from ${url("../calls/watch-threads.js")};

  const watch = new AbortController();
  const worker = new Worker(new URL(${url("./fixtures/asking-thread.js")}), { execArgv: [] });
  worker.on("exit", (code) => watch.abort(code));
  await watchThreads("asking", { seconds: () => 0.4, signal: watch.signal });
  console.log("ended with", watch.signal.reason);
`;

test("a thread goes on after it was paused while its own debugger was on", async () => {
  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "-e", program], {
    timeout: 60_000,
    killSignal: "SIGKILL",
  });
  expect(stdout).toBe("ended with 0\n");
});
