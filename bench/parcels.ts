/**
 * What it would take to split one search over two processes: the states that its two threads send each other, sent through
 * lists of a Redis server instead. `node dist/bench/parcels.js URL [millions of states] [states in a piece…]`
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { Redis } from "ioredis";
import { startCpuClock } from "./cpu-clock.ts";

/** What the threads send each other when they search two-phase commit with 10 participants. */
const MILLIONS = 90;
/** As many as threads send at once, and more. */
const PIECES = [256, 4096, 65_536];
/** A tag and two words. */
const STATE_BYTES = 12;
/** Pieces that may be on their way before the first has arrived. */
const MOST_AHEAD = 8;

/** Sends states to the other process and takes as many from it.  @returns the seconds of processor that it took */
async function exchange(url: string, side: number, states: number, pieceStates: number): Promise<number> {
  const [sender, receiver] = [new Redis(url), new Redis(url)];
  await Promise.all([sender.ping(), receiver.ping()]);
  const pieces = Math.ceil(states / pieceStates);
  const send = async (): Promise<void> => {
    const ahead: Promise<unknown>[] = [];
    for (let piece = 0; piece < pieces; piece++) {
      const words = new Int32Array((pieceStates * STATE_BYTES) / 4).fill(piece);
      ahead.push(sender.rpush(`parcels:${1 - side}`, Buffer.from(words.buffer)));
      if (ahead.length === MOST_AHEAD) await ahead.shift();
    }
    await Promise.all(ahead);
  };
  const receive = async (): Promise<void> => {
    for (let piece = 0; piece < pieces; piece++) await receiver.blpopBuffer(`parcels:${side}`, 0);
  };
  const secondsSoFar = startCpuClock();
  await Promise.all([send(), receive()]);
  const seconds = secondsSoFar();
  sender.disconnect();
  receiver.disconnect();
  return seconds;
}

/** What the server has used of the processor. */
async function serverSeconds(redis: Redis): Promise<number> {
  const told = await redis.info("cpu");
  return ["user", "sys"].reduce(
    (sum, kind) => sum + Number(new RegExp(`used_cpu_${kind}:(\\S+)`).exec(told)![1]),
    0,
  );
}

async function row(url: string, states: number, pieceStates: number): Promise<string> {
  const redis = new Redis(url);
  const before = await serverSeconds(redis);
  const start = performance.now();
  const sides = [0, 1].map(async (side) => {
    const words = [url, side, states / 2, pieceStates].map(String);
    const child = spawn(process.execPath, [fileURLToPath(import.meta.url), "side", ...words], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const [seconds] = await Promise.all([text(child.stdout), once(child, "close")]);
    return Number(seconds);
  });
  const [one, other] = await Promise.all(sides);
  const wall = (performance.now() - start) / 1000;
  const server = (await serverSeconds(redis)) - before;
  redis.disconnect();
  const seconds = [wall, one! + other!, server].map((value) => value.toFixed(1));
  return `| ${[pieceStates.toLocaleString("en"), ...seconds].join(" | ")} |\n`;
}

const [first, ...rest] = process.argv.slice(2);
if (first === undefined) {
  process.stderr.write("say which Redis server to measure: redis://HOST:PORT\n");
  process.exitCode = 64;
} else if (first === "side") {
  const [url, ...numbers] = rest;
  const [side, states, pieceStates] = numbers.map(Number);
  process.stdout.write(String(await exchange(url!, side!, states!, pieceStates!)));
} else {
  const [millions = MILLIONS, ...pieces] = rest.map(Number);
  process.stdout.write("| states in a piece | wall s | CPU s of both processes | of the server |\n");
  process.stdout.write("| ---: | ---: | ---: | ---: |\n");
  for (const pieceStates of pieces.length > 0 ? pieces : PIECES)
    process.stdout.write(await row(first, millions * 1e6, pieceStates));
}
