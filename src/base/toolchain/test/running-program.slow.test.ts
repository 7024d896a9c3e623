import { once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import { setTimeout as wait } from "node:timers/promises";
import { setEnvironmentData, Worker } from "node:worker_threads";
import { beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { processBrokerAddress } from "../processes/broker.ts";
import { RunningProgram } from "../processes/running-program.ts";

const SECONDS = 120;

function start(script: string): RunningProgram {
  const program = new RunningProgram({ command: ["sh", "-c", script], folder: ".", env: { ...process.env } });
  onTestFinished(() => program.close());
  return program;
}

describe.each([
  { way: "where mkfifo is at hand", path: process.env.PATH, hasPipes: process.platform === "linux" },
  { way: "without mkfifo", path: "/no-such-folder", hasPipes: false },
])("a running program, $way,", ({ path, hasPipes }) => {
  beforeAll(() => {
    setEnvironmentData("muchado:broker", undefined as never);
    vi.stubEnv("PATH", path);
    processBrokerAddress();
    vi.unstubAllEnvs();
  });

  test("gets a pipe as stdin exactly where the system supports pipes", () => {
    expect(start("test -p /dev/stdin").read(SECONDS)).toMatchObject({ isSuccess: hasPipes });
  });

  test("gets each line once and whole, even if it writes while it reads", () => {
    const program = start("cat");
    for (const line of ["é".repeat(2 ** 20), "a\0b", "x".repeat(2 ** 16 - 1), "y".repeat(2 ** 16)]) {
      program.write(line);
      expect(program.read(SECONDS) === line).toBe(true);
      expect(program.read(0)).toBeUndefined();
    }
  });

  test("reports a second line of output that comes with the first", async () => {
    const program = start("printf 'a\\nb\\n'; cat");
    expect(program.read(SECONDS)).toBe("a");
    await expect.poll(() => program.unasked()).toBe("b");
    expect(program.unasked()).toBeUndefined();
  });

  test("may pause its output between the bytes of one character", () => {
    expect(start("printf 'caf\\303'; sleep 1; printf '\\251\\r\\n'").read(SECONDS)).toBe("café");
  });

  test("has its last lines read before its end", () => {
    const program = start("echo a; echo; echo b; exit 3");
    const heard = [1, 2, 3].map(() => program.read(SECONDS));
    expect(heard).toEqual(["a", "b", expect.objectContaining({ how: "exited with code 3" })]);
  });

  test.for(["sleep 600", "while echo; do sleep 0.01; done"])(
    "makes a read time out if it runs `%s` and never reads its input",
    (rest) => {
      const program = start(`echo up; ${rest}`);
      expect(program.read(SECONDS)).toBe("up");
      program.write("x".repeat(2 ** 20));
      expect(program.read(0.3)).toBeUndefined();
    },
  );

  test("lets the thread that waits for it be terminated", async () => {
    const module = new URL("../processes/running-program.js", import.meta.url).href;
    const code = `import(${JSON.stringify(module)}).then(({ RunningProgram }) => {
      const program = new RunningProgram({ command: ["sh", "-c", "echo up; cat"], folder: ".", env: { ...process.env } });
      require("node:worker_threads").parentPort.postMessage(program.read(Infinity));
      program.read(Infinity);
    })`;
    const worker = new Worker(code, { eval: true, execArgv: [] });
    expect(await once(worker, "message")).toEqual(["up"]);
    await wait(300);
    expect(await worker.terminate()).toBe(1);
  });

  test("gets an empty scratch folder of its own, which is removed with its files when the program ends", async () => {
    const command = ["sh", "-c", 'ls -A "$ONE"; touch "$OTHER/file"; echo "$ONE"; cat'];
    const launch = { command, folder: ".", env: { ...process.env }, scratchVariables: ["ONE", "OTHER"] };
    const programs = [new RunningProgram(launch), new RunningProgram(launch)];
    const folders = programs.map((program) => String(program.read(SECONDS)));
    expect(new Set(folders).size).toBe(2);
    expect(folders.map((folder) => readdirSync(folder))).toEqual([["file"], ["file"]]);
    for (const program of programs) program.close();
    await expect.poll(() => folders.filter((folder) => existsSync(folder)), { timeout: 20_000 }).toEqual([]);
  });

  test("leaves no file open", async () => {
    const countOpen = (): number => readdirSync("/dev/fd").length;
    start("echo up").read(SECONDS);
    const before = countOpen();
    for (let i = 0; i < 20; i++) {
      const program = start("echo up; cat");
      if (i % 2 === 0) program.read(SECONDS);
      program.close();
    }
    await expect.poll(countOpen).toBeLessThanOrEqual(before);
  });
});
