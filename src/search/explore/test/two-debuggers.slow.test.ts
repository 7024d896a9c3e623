import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const url = (path: string): string => JSON.stringify(new URL(path, import.meta.url).href);

/** Runs a program that ends with the watched thread, so never if that stays paused. */
async function watch(label: string, watches: number): Promise<string> {
  const program = `
    import { Worker } from "node:worker_threads";
    import { findEndlessCallInThreads } from ${url("../calls/watch-threads.js")};

    const ended = new AbortController();
    const { signal } = ended;
    const worker = new Worker(new URL(${url(`./fixtures/${label}-thread.js`)}), { execArgv: [] });
    worker.on("exit", (code) => ended.abort(code));
    await Promise.all(Array.from({ length: ${watches} }, () => findEndlessCallInThreads("${label}", { seconds: () => 0.4, signal })));
    console.log("ended with", signal.reason);
  `;
  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "-e", program], {
    timeout: 60_000,
    killSignal: "SIGKILL",
  });
  return stdout;
}

test("a thread goes on after it was paused while its own debugger was on", async () => {
  expect(await watch("asking", 1)).toBe("ended with 0\n");
});

test("a thread goes on while several debuggers pause it and evaluate code in it", async () => {
  expect(await watch("busy", 8)).toBe("ended with 0\n");
});
