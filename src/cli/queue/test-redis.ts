/** For tests: Redis servers of their own, on the loopback address, that keep nothing. */

import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { afterAll, describe } from "vitest";

function isThere(): boolean {
  try {
    execFileSync("redis-server", ["--version"]);
    return true;
  } catch {
    return false;
  }
}

/** Tests that need a server. */
export function describeWithRedis(name: string, tests: () => void): void {
  if (isThere()) describe(name, tests);
  else
    describe.skip(
      `${name} (skipped: no redis-server is found; Debian has it in the package of that name)`,
      tests,
    );
}

const going = new Set<ChildProcess>();
afterAll(() => {
  for (const server of going) server.kill("SIGKILL");
});

export interface TestRedis {
  readonly url: string;
  /** Runs a command, and returns its answer. */
  ask(command: string): string;
  kill(signal: NodeJS.Signals): void;
  end(): Promise<void>;
}

export async function startRedis(): Promise<TestRedis> {
  const port = await freePort();
  const options = { port, bind: "127.0.0.1", save: "", appendonly: "no" };
  const words = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]);
  const server = spawn("redis-server", words, { stdio: ["ignore", "pipe", "inherit"] });
  going.add(server);
  const ended = once(server, "exit");
  for await (const text of server.stdout) if (String(text).includes("Ready to accept connections")) break;
  return {
    url: `redis://127.0.0.1:${port}`,
    ask: (command) =>
      execFileSync("redis-cli", ["-p", `${port}`, ...command.split(" ")], { encoding: "utf8" }).trim(),
    kill: (signal) => server.kill(signal),
    async end() {
      server.kill("SIGKILL");
      await ended;
      going.delete(server);
    },
  };
}

async function freePort(): Promise<number> {
  const holder = createServer().listen(0, "127.0.0.1");
  await once(holder, "listening");
  const { port } = holder.address() as { readonly port: number };
  holder.close();
  await once(holder, "close");
  return port;
}
