import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { transformSync } from "esbuild";
import { describe, expect, test } from "vitest";
import { type Model, model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { array, node, oneOf, option, range, set } from "../../../modelling/schema/schema.ts";
import { project } from "../../cli/test/fixtures/command.ts";
import { blocksOf } from "../../cli/test/fixtures/guide.ts";
import { type DrivenSystem, type DriveOptions, drive } from "../drive.ts";

const root = fileURLToPath(new URL("../../../../../", import.meta.url));

/** What a test of a system says; nothing where it passes. */
const reportOf = async <S>(model: Model, system: DrivenSystem<S>, options?: DriveOptions): Promise<string> =>
  drive(model, system, options).then(
    () => "",
    (error: Error) => error.message,
  );

/** A lock that clients take in turn: whoever waits gets it once it is free. */
const lock = model({
  name: "lock",
  about: "a lock with a queue",
  bounds: { clients: { default: 3, min: 1, max: 5, about: "clients" } },
  system({ clients }) {
    const client = node(clients, "c");
    const state = { holder: option(client), waiting: set(client) };
    return system(state, ({ action }) => ({
      actions: {
        acquire: action({ client }, (s, { client }) => {
          if (s.holder === client || s.waiting.has(client)) return false;
          if (s.holder === null) s.holder = client;
          else s.waiting.add(client);
        }),
        release: action({ client }, (s, { client }) => {
          if (s.holder !== client) return false;
          const [next = null] = s.waiting.values();
          s.holder = next;
          if (next !== null) s.waiting.delete(next);
        }),
      },
    }));
  },
});

/** The same over HTTP. Where it is broken, a queue of two is served from the wrong end. */
async function lockServer(isBroken: boolean): Promise<Server> {
  let holder: number | null = null;
  const waiting: number[] = [];
  const server = createServer(({ url }, response) => {
    const [, what, client] = url!.split("/");
    if (what === "acquire") {
      if (holder === null) holder = Number(client);
      else waiting.push(Number(client));
    } else if (what === "release") {
      waiting.sort();
      holder = (isBroken && waiting.length > 1 ? waiting.pop() : waiting.shift()) ?? null;
    }
    response.end(JSON.stringify({ holder, waiting }));
  });
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening));
  return server;
}

const ask = async (server: Server, path: string): Promise<object> => {
  const { port } = server.address() as AddressInfo;
  return (await fetch(`http://127.0.0.1:${port}/${path}`)).json() as Promise<object>;
};

const driven = (isBroken: boolean): DrivenSystem<Server> => ({
  start: () => lockServer(isBroken),
  actions: {
    acquire: (server, { client }) => ask(server, `acquire/${client}`),
    release: (server, { client }) => ask(server, `release/${client}`),
  },
  observe: (server) => ask(server, "state"),
  end: (server) => {
    server.closeAllConnections();
    server.close();
  },
});

describe("a system that is driven by a model", () => {
  test("passes if it behaves as the model does", async () => {
    expect(await reportOf(lock, driven(false), { seed: 1, numRuns: 10, steps: 10 })).toBe("");
  });

  test("fails over HTTP with a shortest trace, which the reported seed, path and replayPath reproduce", async () => {
    const report = await reportOf(lock, driven(true), { seed: 1 });
    expect(report).toContain("Got holder is c2 in the model, and 2 in the system");
    expect(report).toContain("\n  4  release(client: c1)\n");
    const [, seed, path, replayPath] = /seed: (-?\d+), path: "([^"]+)".*replayPath="([^"]+)"/s.exec(report)!;
    const again = await reportOf(lock, driven(true), {
      seed: Number(seed),
      path: path!,
      replayPath: replayPath!,
    });
    expect(again).toContain("Property failed after 1 tests");
    expect(again).toContain("\n  4  release(client: c1)\n");
  });

  test("fails where it cannot take a step", async () => {
    const { actions, ...rest } = driven(false);
    const release = (): never => {
      throw new Error("connection reset");
    };
    const report = await reportOf(lock, { ...rest, actions: { ...actions, release } }, { seed: 1 });
    expect(report).toContain("Got the system cannot take release(client: c1): Error: connection reset");
  });

  test.each<[string, object, string]>([
    [
      "a function too few",
      { actions: { acquire: null } },
      "the system has nothing for release of lock: write",
    ],
    [
      "a function too many",
      { actions: { acquire: null, release: null, steal: null } },
      "lock has no action steal at these bounds and faults; it has acquire, release",
    ],
    [
      "a field that the model does not have",
      { observe: () => ({ owner: 1 }) },
      "owner is not a field of the model's state; it has holder, waiting",
    ],
    ["nothing to be seen", { observe: () => {} }, "what is observed is nothing: the model's state has an"],
  ])("is refused with %s", async (_, change, message) => {
    expect(await reportOf(lock, { ...driven(false), ...change }, { seed: 1 })).toContain(message);
  });

  test("may show sets in any order, and part of its state", async () => {
    const state = { seen: set(range(1, 9)), colours: array(2, oneOf("red", "blue")) };
    const marks = model({
      name: "marks",
      about: "remembers numbers",
      bounds: {},
      system: () =>
        system(state, ({ action }) => ({
          actions: { see: action({ n: range(1, 9) }, (s, { n }) => s.seen.add(n)) },
        })),
    });
    const actions = { see: (seen: Set<number>, { n }: { n: number }) => seen.add(n) };
    const start = (): Set<number> => new Set();
    expect(await reportOf(marks, { start, actions, observe: (seen) => ({ seen }) }, { seed: 1 })).toBe("");
    const observe = (seen: Set<number>): object => ({ seen: [...seen].slice(0, 1), colours: ["red", "red"] });
    const report = await reportOf(marks, { start, actions, observe }, { seed: 1 });
    expect(report).toMatch(/Got seen is \{1, 2\} in the model, and \[[12]\] in the system/);
  });
});

test("docs/how-to/logs.md shows what its test prints; `vitest -u` has it show what it prints now", async () => {
  const path = join(root, "docs/how-to/logs.md");
  const page = readFileSync(path, "utf8");
  const blocks = blocksOf(page);
  const file = blocks.find(({ note }) => note === "store.test.ts");
  const printed = blocks.find(({ language }) => language === "text");
  const cwd = project({});
  const script = join(cwd, "store.test.mjs");
  writeFileSync(script, transformSync(file!.text, { loader: "ts" }).code);
  const errors = await new Promise<string>((done) => {
    execFile(process.execPath, [script], { cwd }, (_, __, stderr) => done(stderr));
  });
  const report = /Property failed[\s\S]*?(?=\n\n)/.exec(errors)![0];
  await expect(page.replace(printed!.text, () => `${report}\n`)).toMatchFileSnapshot(path);
});

test("A test that never compares anything fails, and says so", async () => {
  const real = { start: () => ({}), actions: { acquire: null, release: null } };
  const options = { seed: 1, numRuns: 3 };
  expect(await reportOf(lock, { ...real, observe: () => ({}) }, options)).toBe(
    "observe never returned anything to compare with lock: return some of its fields, holder, waiting",
  );
  // Once is enough: a system may be out of reach at times.
  let asked = 0;
  const observe = (): object => (asked++ === 0 ? { holder: null } : {});
  expect(await reportOf(lock, { ...real, observe }, options)).toBe("");
});
