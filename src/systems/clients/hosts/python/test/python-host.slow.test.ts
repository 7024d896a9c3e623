/** A client in Python sees what it would in production, and nothing of other clients or of the real world. */

import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { basename, dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { check } from "../../../../../index.ts";
import { root } from "../../../../../test/fixtures/source-files.ts";
import { lacksPython } from "../../../../nodes/hosts/python/test/fixtures/python.ts";
import { clientModel } from "../../../clients.ts";
import { store, verdictOf, writeClientFiles } from "../../../test/fixtures/client-checks.ts";
import type { ClientInput } from "../../client-host.ts";
import { call, endOf, hostOf, httpReply, methodReply, outcomesOf } from "./fixtures/session.ts";

const PROBE = join(root, "src/systems/clients/hosts/python/test/fixtures/probe.py");
const probe = hostOf(PROBE, { callSeconds: 1 });
const timer = (id: number, now = 0): ClientInput => ({ kind: "timer", id, now });

afterEach(() => void vi.unstubAllEnvs());

describe.skipIf(lacksPython)("a client in Python", () => {
  test("finds a lost update in a whole check", async () => {
    const code = writeClientFiles({
      "count.py":
        'from muchado.clients import client\nstore = client.service("store")\ndef add(): store.put(store.get() + 1)',
    });
    const model = clientModel({
      name: "count",
      code,
      services: { store },
      workload: [["add"]],
      faults: { lost: 0, late: 0 },
      atEnd: { counted: ({ services }) => services.store.value === 2 || "an update is lost" },
    });
    expect(verdictOf(await check(model))).toBe("counted: an update is lost");
  });

  test("gets the value of a method, its error, or the error of a cut connection", () => {
    const answers: ClientInput[] = [
      methodReply(7),
      { kind: "reply", id: 0, reply: { error: "no" } },
      { kind: "cut", id: 0 },
    ];
    expect(answers.map((answer) => endOf(probe, [call("get"), answer]))).toEqual([
      7,
      "ServiceError: no",
      "ConnectionResetError: the connection was cut",
    ]);
  });

  test("reports its notes and its result as plain data", () => {
    expect(outcomesOf(probe, [call("note")], 2)).toEqual([
      { ended: { value: ["ABORTED", 2, 1.5, 2, "1152921504606846976"] }, notes: { seen: [9, 10] } },
    ]);
  });

  test("keeps its state from call to call, and shares none with another history, even in the standard library", () => {
    const counted = [call("count"), methodReply(0)];
    const ends = [counted, [...counted, ...counted], [...counted, ...counted], counted].map((inputs) =>
      endOf(probe, inputs),
    );
    expect([...ends, endOf(probe, counted, 2)]).toEqual([1, 2, 2, 1, 1]);
  });

  test("draws the same ids and numbers in every replay, and others than the next client", () => {
    const [first, again, other] = [1, 1, 2].map((id) => endOf(probe, [call("draw")], id) as unknown[]);
    expect(again).toEqual(first);
    expect(other!.filter((drawn) => !first!.includes(drawn))).toHaveLength(8);
  });

  test("sleeps on a timer, and reads the model's clock", () => {
    expect(outcomesOf(probe, [call("nap"), timer(0, 1500)])).toEqual([
      { timers: [{ id: 0, delay: 70 }] },
      { ended: { value: [946_684_801.5, "2000-01-01T00:00:01.500000+00:00"] }, readsClock: true },
    ]);
  });

  test.for(["queue", "semaphore", "condition"])("gives up waiting for a %s when its time is over", (what) => {
    expect(outcomesOf(probe, [call("wait_in_vain", what), timer(0, 2000)])).toEqual([
      { timers: [{ id: 0, delay: 2000 }], readsClock: true },
      { ended: { value: false }, readsClock: true },
    ]);
  });

  test("goes on at its own position in an open file, whatever another history has read", () => {
    const upload = call("upload_in_parts", writeClientFiles({ "parts.txt": "abc" }));
    outcomesOf(probe, [upload]);
    const secondParts = [1, 2].map((reply) => outcomesOf(probe, [upload, methodReply(reply)])[1]!.requests);
    expect(secondParts).toMatchObject(Array(2).fill([{ request: { args: ["b"] } }]));
  });

  test("logs and prints without reading the clock", () => {
    expect(outcomesOf(probe, [call("log")])).toEqual([{ ended: { value: null } }]);
  });

  test("sends HTTP without passing headers, and gets the reply or the errors of a real socket", () => {
    const post = call("post", "https://api.test/a?b=1");
    expect(outcomesOf(probe, [post])[0]!.requests![0]!.request).toEqual({
      kind: "http",
      method: "POST",
      url: "https://api.test/a?b=1",
      headers: { "content-type": "application/x-www-form-urlencoded", "x-key": "1" },
      body: "Ã©",
    });
    const answers: ClientInput[] = [httpReply(201, "ok"), { kind: "cut", id: 0 }, { kind: "timeout", id: 0 }];
    const ends = answers.map((answer) => endOf(probe, [post, answer]));
    expect(ends).toEqual([[201, "ok"], "ConnectionResetError", "timeout"]);
  });

  test("names its own line for a request, also if an executor sends that", () => {
    const lines = readFileSync(PROBE, "utf8").split("\n");
    const textsOf = (operation: string) => {
      const replay = probe.replay({ kind: "start", client: 1, findsPlaces: true }, [call(operation)]);
      return "places" in replay && Object.values(replay.places![0]!).map(({ line }) => lines[line - 1]);
    };
    expect(textsOf("get")).toEqual(['    return store.get("key")']);
    expect(textsOf("gather")).toEqual(Array(2).fill(expect.stringContaining("pool.submit")));
  });
});

describe.skipIf(lacksPython)("the threads of a client in Python", () => {
  test("run a heartbeat on a weak timer, which ends when its event is set", () => {
    expect(
      outcomesOf(probe, [call("work_with_heartbeat"), timer(1), methodReply(null, 1), timer(0)]),
    ).toEqual([
      {
        timers: [
          { id: 0, delay: 5000 },
          { id: 1, delay: 3000, isWeak: true },
        ],
      },
      { requests: [{ id: 1, request: { kind: "call", service: "store", method: "renew", args: [] } }] },
      { timers: [{ id: 1, delay: 3000, isWeak: true }] },
      { closed: [1], ended: { value: false } },
    ]);
  });

  test("have several requests under way, whose replies can come in either order", () => {
    const [a, b] = [methodReply("A", 0), methodReply("B", 1)];
    expect(outcomesOf(probe, [call("gather")])[0]!.requests).toHaveLength(2);
    expect(endOf(probe, [call("gather"), a, b])).toEqual(["A", "B"]);
    expect(endOf(probe, [call("gather"), b, a])).toEqual(["B", "A"]);
  });

  test("wait for a lock that another holds during its request", () => {
    const outcomes = outcomesOf(probe, [call("contend"), methodReply(1), methodReply(2)]);
    expect(outcomes.map(({ requests, ended }) => requests?.length ?? ended)).toEqual([
      1,
      1,
      { value: [1, 2] },
    ]);
  });
});

describe.skipIf(lacksPython)("what goes wrong in a client in Python", () => {
  test("an exception only ends its call", () => {
    expect(outcomesOf(probe, [call("throw")])).toEqual([{ ended: { error: "KeyError: 'key'" } }]);
  });

  test.for([
    ["assert_wrongly", /^AssertionError: no sum at probe.py:\d+$/],
    ["throw_in_thread", /^uncaught in a thread: KeyError: 'key' at probe.py:\d+$/],
    ["spin", /^spin at probe.py:\d+ neither returned nor waited within 1 s$/],
    ["spin_in_thread", /^spin at probe.py:\d+ neither returned/],
    ["die", /^the client's process has ended/],
  ] as const)("%s is a failure", ([operation, failure]) => {
    expect(outcomesOf(probe, [call(operation)])[0]!.failure).toMatch(failure);
  });

  test.for([
    ["coroutine", /^`coroutine` is a coroutine of asyncio\. Muchado orders threads where they block/],
    ["run_loop", /^the client runs an event loop of asyncio at probe.py:\d+\. /],
    [
      "return_object",
      /^the result of `return_object` must be plain data: it has a value of the type object$/,
    ],
    ["map_in_pool", /^the client starts a pool of multiprocessing at probe.py:\d+\. .*ThreadPoolExecutor$/],
    ["gathr", /^probe.py has no public function `gathr`; did you mean gather\?$/],
  ] as const)("a call of %s is refused with the reason", ([operation, message]) => {
    expect(() => outcomesOf(probe, [call(operation)])).toThrow(message);
  });

  test.for([
    [
      "import nowhere_to_be_found",
      /^a.py could not be loaded: ModuleNotFoundError.* at a.py:1\. Install it for /,
    ],
    ["def (", /^a.py could not be loaded: SyntaxError: .*line 1/],
  ] as const)("the file `%s` is refused before the search", ([source, message]) => {
    expect(() => hostOf(writeClientFiles({ "a.py": source })).prepare()).toThrow(message);
  });
});

describe.skipIf(lacksPython)("the real world of a client in Python", () => {
  test("a server on loopback gets no connection, whether by HTTP or by another protocol", async () => {
    let connections = 0;
    const server = createServer((socket) => socket.end(String(++connections))).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    expect(endOf(probe, [call("post", `http://127.0.0.1:${port}/`), httpReply(200, "model")])).toEqual([
      200,
      "model",
    ]);
    for (const what of ["tcp", "udp", "listen"])
      expect(() => outcomesOf(probe, [call("attempt", what, port)])).toThrow(/real I\/O: .* at probe.py:\d+/);
    // The server accepts in order, so this connection would come after any of the client's.
    expect(await text(connect(port, "127.0.0.1"))).toBe("1");
  });

  test.for(["write", "subprocess", "multiprocessing"])(
    "%s is refused, even if it catches every error",
    (what) => {
      const file = join(dirname(writeClientFiles({ "empty.txt": "" })), "made");
      expect(() => outcomesOf(probe, [call("attempt", what, file)])).toThrow(/^the client does real I\/O/);
      expect(existsSync(file)).toBe(false);
    },
  );

  test("it has dummy credentials and an empty home, and cannot read the user's credentials", () => {
    const credentials = writeClientFiles({ ".aws/credentials": "[default]" });
    vi.stubEnv("HOME", dirname(dirname(credentials)));
    vi.stubEnv("AWS_SESSION_TOKEN", "of the user");
    const host = hostOf(PROBE, { env: { TABLE: "orders" } });
    const [env, home] = endOf(host, [call("environment")]) as [object, string[]];
    expect(env).toMatchObject({
      TABLE: "orders",
      AWS_ACCESS_KEY_ID: "dummy",
      AWS_EC2_METADATA_DISABLED: "true",
    });
    expect([Object.values(env).includes("of the user"), home]).toEqual([false, []]);
    expect(() => outcomesOf(host, [call("attempt", "read", credentials)])).toThrow(/reads your credentials/);
  });
});

describe.skipIf(lacksPython)("the code of a client in Python", () => {
  const PROJECT = {
    "app/calls.py": "from .ids import ID\ndef run():\n  import later\n  return [ID, later.VALUE]",
    "app/__init__.py": "",
    "app/ids.py": "import uuid\nID = str(uuid.uuid4())",
    "later.py": "VALUE = 1",
  };

  test("its digest covers a module that only a function imports, and an edit does not reach a running check", () => {
    const code = writeClientFiles(PROJECT);
    const host = hostOf(code);
    const { digest, files } = host.prepare();
    expect(files.map((file) => basename(file)).sort()).toEqual([
      "__init__.py",
      "calls.py",
      "ids.py",
      "later.py",
    ]);
    writeFileSync(join(dirname(code), "../later.py"), "VALUE = 2");
    expect(endOf(host, [call("run")])).toEqual([expect.any(String), 1]);
    expect(hostOf(code).prepare().digest).not.toBe(digest);
  });

  test("a function can import from a folder without `__init__.py` of which another module is loaded", () => {
    const code = writeClientFiles({
      "a.py": "from app import first\ndef run():\n  from app import second\n  return second.VALUE",
      "app/first.py": "",
      "app/second.py": "VALUE = 2",
    });
    expect(endOf(hostOf(code), [call("run")])).toBe(2);
  });

  test("its digest covers a file of settings that it reads as it loads", () => {
    const code = writeClientFiles({
      "a.py": 'import pathlib\nTTL = pathlib.Path(__file__).with_name("ttl.txt").read_text()',
      "ttl.txt": "10",
    });
    const before = hostOf(code).prepare();
    writeFileSync(join(dirname(code), "ttl.txt"), "20");
    expect(hostOf(code).prepare().digest).not.toBe(before.digest);
    expect(before.files.map((file) => basename(file))).toEqual(["a.py", "ttl.txt"]);
  });

  test("a module of its own that it imports by a computed name is refused", () => {
    const code = writeClientFiles({ "a.py": 'def run(): __import__("b")', "b.py": "" });
    expect(() => outcomesOf(hostOf(code), [call("run")])).toThrow(/loads b.py by a computed name at a.py:1/);
  });

  test("a package in `shared` loads once for all clients", () => {
    const code = writeClientFiles({
      "a.py": "import ids\ndef run(): return ids.ID",
      "ids.py": PROJECT["app/ids.py"],
    });
    const host = hostOf(code, { shared: ["ids"] });
    expect(endOf(host, [call("run")], 1)).toMatch(/^[\da-f-]{36}$/);
    expect(endOf(host, [call("run")], 2)).toBe(endOf(host, [call("run")], 1));
  });
});
