/** A client sees what it would in production, and nothing of other clients or of the real world. */

import { createSocket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { check } from "../../../index.ts";
import { type ClientOptions, httpService } from "../clients.ts";
import { checkCode, modelOfCode, verdictOf } from "./fixtures/client-checks.ts";

/** What the calls of `run` can return, in order. */
async function resultsOf(
  code: string,
  options: Parameters<typeof modelOfCode<ClientOptions["services"]>>[1] = {},
): Promise<unknown[]> {
  const results = new Set<string>();
  const collect: NonNullable<ClientOptions["atEnd"]>[string] = ({ clients }) => {
    for (const { calls } of clients)
      for (const { value, error } of calls) results.add(JSON.stringify(error ?? value));
    return true;
  };
  expect(verdictOf(await check(modelOfCode(code, { ...options, atEnd: { collect } })))).toBe("holds");
  return [...results].sort().map((text) => JSON.parse(text));
}

const echoAt = (url: string) =>
  httpService({
    url,
    initial: {},
    respond: (_, { method, path, query, text }) => ({ status: 201, json: [method, path, query, text] }),
  });

describe("a request by HTTP", () => {
  const options = { services: { echo: echoAt("https://api.test") }, clients: 1, faults: { fails: 1 } };

  test("fetch gets the reply, a server error, or the errors of Node's own fetch", async () => {
    const code = `export const run = () => fetch("https://api.test/a?b=ü", { method: "PUT", body: "é€" })
      .then(async (reply) => [reply.status, await reply.json()], (error) => error.cause.code);`;
    expect(await resultsOf(code, options)).toEqual([
      "UND_ERR_HEADERS_TIMEOUT",
      "UND_ERR_SOCKET",
      [201, ["PUT", "/a", { b: "ü" }, "é€"]],
      [500, { message: "Internal Server Error" }],
    ]);
  });

  test("node:https sends a body in chunks through an agent of its own, and gets the errors of a socket", async () => {
    const code = `import { Agent, request } from "node:https"; import { json } from "node:stream/consumers";
      export const run = () => new Promise((resolve) => {
        const sent = request("https://api.test/a", { method: "POST", agent: new Agent({ keepAlive: true }) }, (reply) => resolve(json(reply)));
        sent.on("error", (error) => resolve(error.code)).write("é");
        setImmediate(() => sent.end("€"));
      });`;
    expect(await resultsOf(code, options)).toEqual([
      "ECONNRESET",
      "ETIMEDOUT",
      ["POST", "/a", {}, "é€"],
      { message: "Internal Server Error" },
    ]);
  });
});

describe("the state of a client", () => {
  const counting = { "node_modules/counting/index.js": "let count = 0; exports.next = () => ++count;" };
  const code = `import { next } from "counting"; let own = 0;
    export async function run() {
      const counts = [++own, next(), (globalThis.calls = (globalThis.calls ?? 0) + 1), (process.env.CALLS = Number(process.env.CALLS ?? 0) + 1)];
      await store.put(counts[1]);
      return counts;
    }`;

  test("variables of modules, packages, globals and the environment last for one client, and start anew for the next", async () => {
    expect(await resultsOf(code, { files: counting, calls: 2 })).toEqual([
      [1, 1, 1, 1],
      [2, 2, 2, 2],
    ]);
  });

  test("a shared package that keeps state is an error", async () => {
    const result = await checkCode(code, { files: counting, shared: ["counting"], faults: { lost: 1 } });
    expect([result.holds, result.failure?.message]).toEqual([
      false,
      expect.stringContaining("state leaks from one client to another"),
    ]);
  });

  test("ids repeat in every replay, and differ between clients", async () => {
    const ids = await resultsOf(
      "const id = crypto.randomUUID() + Math.random(); export const run = () => store.get().catch(() => {}).then(() => id);",
      { faults: { lost: 1 } },
    );
    expect(ids).toHaveLength(2);
  });

  test("a module may await a request as it loads", async () => {
    expect(await resultsOf("const first = await store.add(); export const run = () => first;")).toEqual([
      1, 2,
    ]);
  });

  test("an edit of an imported file changes the verdict", async () => {
    const verdictWith = async (step: number) =>
      verdictOf(
        await checkCode('import { step } from "./step.js"; export const run = () => store.put(step);', {
          files: { "step.js": `export const step = ${step};` },
          invariants: { small: ({ services }) => services.store.value < 2 },
        }),
      );
    expect([await verdictWith(1), await verdictWith(2)]).toEqual([
      "holds",
      "small: the property does not hold",
    ]);
  });
});

describe("the asynchronous work of a client", () => {
  const options = { clients: 1 };

  test("the callback of a timer sees the AsyncLocalStorage of the code that has set it", async () => {
    const code = `import { AsyncLocalStorage } from "node:async_hooks"; const storage = new AsyncLocalStorage();
      const seenBy = (start) => new Promise((done) => start(() => done(storage.getStore()), 5));
      export const run = () => storage.run(7, () => Promise.all([store.get(), seenBy(setTimeout), seenBy(setImmediate)]));`;
    expect(await resultsOf(code, options)).toEqual([[0, 7, 7]]);
  });

  test("a client may spin on timers without a delay until a reply comes", async () => {
    const code = `export async function run() {
      let value; store.add().then((got) => (value = got));
      while (value === undefined) await sleep(0);
      return value;
    }`;
    expect(await resultsOf(code, { ...options, closesLoops: false })).toEqual([1]);
  });

  test("compressing, deriving a key and reading a blob end before the next input", async () => {
    const code = `import { gzip, gunzip } from "node:zlib"; import { pbkdf2 } from "node:crypto"; import { promisify } from "node:util";
      export async function run() {
        await store.get();
        const bytes = await promisify(gunzip)(await promisify(gzip)("text"));
        const key = await promisify(pbkdf2)("word", "salt", 1000, 4, "sha256");
        return [await new Blob([bytes]).text(), key.length, await promisify(gunzip)("text").catch(({ code }) => code)];
      }`;
    expect(await resultsOf(code, options)).toEqual([["text", 4, "Z_DATA_ERROR"]]);
  });

  test.for([
    ['require("node:zlib").createGzip().end("text")', "a stream of zlib"],
    ['require("node:crypto").generatePrime(16, () => {})', "crypto.generatePrime with a callback"],
  ])("%s is refused as it begins", async ([call, name]) => {
    await expect(checkCode(`export const run = () => void ${call};`)).rejects.toThrow(`it calls ${name}`);
  });

  test("middleware that runs for each attempt of an SDK notices a retry", async () => {
    const sdk = `exports.Client = class {
      middlewareStack = { add: (middleware) => (this.middleware = middleware) };
      send(attempt = 1) {
        this.middleware();
        return fetch("https://api.test", { headers: { "amz-sdk-request": "attempt=" + attempt } }).catch(() => this.send(attempt + 1));
      }
    };`;
    const code = `import { Client } from "@aws-sdk/retrying";
      export async function run() {
        const sdk = new Client(); let sent = 0;
        sdk.middlewareStack.add(() => sent++, { step: "finalizeRequest" });
        await sdk.send();
        return sent;
      }`;
    const results = await resultsOf(code, {
      ...options,
      files: { "node_modules/@aws-sdk/retrying/index.js": sdk },
      services: { echo: echoAt("https://api.test") },
      faults: { lost: 1 },
    });
    expect(results).toEqual([1, 2]);
  });
});

describe("the real world", () => {
  async function listeningServer(): Promise<{ readonly port: number; readonly connections: unknown[] }> {
    const connections: unknown[] = [];
    const server = createServer().on("connection", (socket) => connections.push(socket.destroy()));
    await once(server.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
    return { port: (server.address() as AddressInfo).port, connections };
  }

  test("no request reaches a server that listens at its address, and a socket is refused even if the client catches the error", async () => {
    const { port, connections } = await listeningServer();
    const url = `http://127.0.0.1:${port}`;
    const code = `import { get } from "node:http";
      export const run = () => Promise.all([fetch("${url}").then(({ status }) => status), new Promise((done) => get("${url}", (reply) => done(reply.statusCode)))]);`;
    expect(await resultsOf(code, { services: { echo: echoAt(url) }, clients: 1 })).toEqual([[201, 201]]);
    const raw = `import { connect } from "node:net"; export function run() { try { connect(${port}, "127.0.0.1"); } catch {} }`;
    await expect(checkCode(raw)).rejects.toThrow(
      "the client does real I/O: it calls a socket's connect at code.js:1",
    );
    expect(connections).toEqual([]);
  });

  test("the query of a client's own DNS resolver is refused", async () => {
    const server = createSocket("udp4");
    await once(server.bind(0, "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
    const code = `import { Resolver } from "node:dns/promises";
      export function run() {
        const resolver = new Resolver();
        resolver.setServers(["127.0.0.1:${server.address().port}"]);
        return resolver.resolve4("api.test");
      }`;
    await expect(checkCode(code)).rejects.toThrow("it calls a DNS resolver's resolve4");
  });

  test("a client has dummy credentials and the model's environment, and neither the user's variables nor their home", async () => {
    for (const name of ["AWS_ACCESS_KEY_ID", "AWS_PROFILE", "TOKEN"]) vi.stubEnv(name, "of the user");
    onTestFinished(() => void vi.unstubAllEnvs());
    const code = `import { homedir } from "node:os";
      export const run = () => store.get().then(() => [process.env, homedir()]);`;
    const [[env, home]] = (await resultsOf(code, { clients: 1, env: { TABLE: "t" } })) as [
      [NodeJS.ProcessEnv, string],
    ];
    expect(env).toMatchObject({
      AWS_ACCESS_KEY_ID: "dummy",
      AWS_EC2_METADATA_DISABLED: "true",
      TABLE: "t",
      HOME: home,
    });
    expect(Object.values(env)).not.toContain("of the user");
    expect(home).not.toBe(process.env.HOME);
  });
});
