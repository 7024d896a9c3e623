import { once } from "node:events";
import { describe, expect, onTestFinished, test } from "vitest";
import { Random } from "../../../base/random.ts";
import { scaled, TEST_SEED } from "../../../test/fixtures/tiers.ts";
import { lacksEtcd, startEtcd } from "./fixtures/etcd-server.ts";
import { type Etcd3, type Etcd3Message, etcd3At, etcd3InMemory } from "./fixtures/etcd3.ts";
import { RANDOM_ETCD_METHODS, RandomEtcdRequests } from "./fixtures/random-etcd-requests.ts";

const REQUESTS = scaled(2000);
const MAX_OPEN_WATCHES = 5;

type Stream = Awaited<ReturnType<Etcd3["watchClient"]["watch"]>>;

/** Sends raw requests through etcd3, and collects the events of its watches. */
class Session {
  /** By the id of each watch. How they are split into replies depends on timing. */
  readonly events: unknown[][] = [];
  readonly #client: Etcd3;
  readonly #watches: Promise<Stream>;

  constructor(client: Etcd3) {
    this.#client = client;
    this.#watches = client.watchClient.watch().then((stream) =>
      stream
        .on("error", () => {})
        .on("data", (reply) => {
          if (reply.created && !reply.canceled) this.events[reply.watch_id] = [];
          if (reply.created || reply.canceled) stream.emit("answer", reply);
          else this.events[reply.watch_id]!.push(...reply.events);
        }),
    );
  }

  async answer(method: string, request: Etcd3Message): Promise<Etcd3Message> {
    try {
      return comparable(method, (await this.#send(method, request)) as Etcd3Message);
    } catch (error) {
      return { refusal: `${(error as Error).constructor.name}: ${(error as Error).message}` };
    }
  }

  async #send(method: string, request: Etcd3Message): Promise<unknown> {
    const { kv, leaseClient } = this.#client;
    if (method === "watch") return ask(await this.#watches, { create_request: request }, "answer");
    if (method === "cancel") return ask(await this.#watches, { cancel_request: request }, "answer");
    if (method === "leaseLeases") return leaseClient.leaseLeases!();
    if (method !== "leaseKeepAlive") return (method.startsWith("lease") ? leaseClient : kv)[method]!(request);
    const stream = (await leaseClient.leaseKeepAlive!()) as Stream & { end(): void };
    const reply = await ask(stream, request, "data");
    stream.end();
    await once(stream, "end");
    return reply;
  }
}

async function ask(stream: Stream, message: Etcd3Message, event: string): Promise<unknown> {
  const answer = once(stream, event);
  stream.write(message);
  return (await answer)[0];
}

/** A reply without what depends on the cluster, the clock or the order of a hash table, and without the headers that are left out. */
function comparable(method: string, reply: Etcd3Message): Etcd3Message {
  const text = JSON.stringify(reply, (name, value) => {
    if (name === "header") return /^(lease|cancel)/.test(method) ? undefined : value?.revision;
    if (name === "TTL" && method === "leaseTimeToLive") return Math.sign(value);
    if (name === "keys" || name === "leases") return value.map((one: object) => JSON.stringify(one)).sort();
    return value;
  });
  return JSON.parse(text);
}

async function startBoth() {
  const server = await startEtcd();
  onTestFinished(server.stop);
  return { real: etcd3At(server.port), ...etcd3InMemory() };
}

describe.skipIf(lacksEtcd)("through the real etcd3, the service", () => {
  test("answers random requests and feeds random watches as etcd does", async () => {
    const both = await startBoth();
    const [real, ours] = [new Session(both.real), new Session(both.client)];
    const random = new Random(TEST_SEED);
    const requests = new RandomEtcdRequests(random);
    const outcomes: string[] = [];
    const sendToBoth = async (method: string, request: Etcd3Message): Promise<Etcd3Message> => {
      const answer = await ours.answer(method, request);
      const place = `request ${outcomes.length} of the seed ${TEST_SEED}: ${method} ${JSON.stringify(request)}`;
      expect(answer, place).toEqual(await real.answer(method, request));
      outcomes.push(String(answer.refusal ?? (answer.cancel_reason || method)).replace(/.*etcdserver: /, ""));
      requests.revision = Number(answer.header ?? requests.revision);
      return answer;
    };
    const open: number[] = [];
    const cancelOldest = async (): Promise<void> => {
      const id = open.shift()!;
      await expect
        .poll(() => real.events[id]!.length, { interval: 5 })
        .toBeGreaterThanOrEqual(ours.events[id]!.length);
      await sendToBoth("cancel", { watch_id: id });
      expect(ours.events[id], `watch ${id} of the seed ${TEST_SEED}`).toEqual(real.events[id]);
    };

    while (outcomes.length < REQUESTS) {
      const method = random.pick(RANDOM_ETCD_METHODS);
      const { created, canceled, watch_id } = await sendToBoth(method, requests.of(method));
      if (created && !canceled) open.push(Number(watch_id));
      if (open.length > MAX_OPEN_WATCHES) await cancelOldest();
    }
    while (open.length > 0) await cancelOldest();

    expect(new Set(outcomes)).toEqual(
      new Set([
        ...RANDOM_ETCD_METHODS,
        "cancel",
        "key is not provided",
        "key not found",
        "value is provided",
        "lease is provided",
        "duplicate key given in txn request",
        "requested lease not found is expired or revoked",
        "lease already exists",
        "too large lease TTL",
        "mvcc: required revision is a future revision",
        "mvcc: watcher range is empty",
      ]),
    );
    expect(ours.events.flat().length).toBeGreaterThan(REQUESTS / 10);
  });

  test("lets a lease expire as etcd does", async () => {
    const { real, client, passTime } = await startBoth();
    const observe = async (own: Etcd3, wait: () => void): Promise<unknown[]> => {
      const session = new Session(own);
      const put = (key: string) => ({ request_put: { key: Buffer.from(key), lease: 1 } });
      const answers = [
        await session.answer("watch", { key: Buffer.from("a"), range_end: Buffer.from("c"), prev_kv: true }),
        await session.answer("leaseGrant", { ID: 1, TTL: 1 }),
        await session.answer("txn", { success: [put("b"), put("a")] }),
      ];
      wait();
      await expect.poll(() => session.events[0]).toHaveLength(4);
      for (const method of ["leaseKeepAlive", "leaseTimeToLive", "leaseRevoke"])
        answers.push(await session.answer(method, { ID: 1 }));
      return [answers, session.events, await session.answer("range", { key: Buffer.from("a") })];
    };
    expect(await observe(client, () => passTime(2000))).toEqual(await observe(real, () => {}));
  });
});
