/** The findings about etcd3 without the checker: the real package with its default options, against a real etcd on loopback. */

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import {
  type EtcdServer,
  lacksEtcd,
  startEtcd,
} from "../../../src/systems/clients/test/fixtures/etcd-server.ts";
import { type Campaign, type Etcd3, etcd3At } from "../../../src/systems/clients/test/fixtures/etcd3.ts";

let server: EtcdServer;

const directClient = (): Etcd3 => etcd3At(server.port);

/** A client behind a proxy. `relay` passes on what etcd sends on the first connection. Later connections are left alone. */
async function clientBehind(relay: (near: Socket, far: Socket) => void): Promise<Etcd3> {
  let connections = 0;
  const proxy = createServer((near) => {
    const far = connect(server.port, "127.0.0.1");
    for (const [one, other] of [
      [near, far],
      [far, near],
    ] as const)
      one.on("error", () => {}).on("close", () => other.destroy());
    near.pipe(far);
    if (connections++ === 0) relay(near, far);
    else far.pipe(near);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void proxy.close());
  return etcd3At((proxy.address() as AddressInfo).port);
}

/** A client that gets no reply to its first request with this text. Its connection is cut after `meanwhile`. */
function clientThatLosesReply(text: string, meanwhile: () => Promise<unknown>): Promise<Etcd3> {
  return clientBehind((near, far) => {
    far.pipe(near);
    near.on("data", async (bytes: Buffer) => {
      if (!bytes.includes(text)) return;
      far.unpipe(near);
      await meanwhile();
      near.destroy();
    });
  });
}

/** Appends a word to a key in a transaction whose reply is lost.  @returns the key's value */
async function appendWithLostReply(key: string, receipt?: string): Promise<string | null> {
  const direct = directClient();
  const read = () => direct.get(key).string();
  const client = await clientThatLosesReply("word", () => expect.poll(read).toBe("word"));
  await client.stm().transact(async (transaction) => {
    if (receipt && (await transaction.get(receipt).string()) !== null) return;
    const before = (await transaction.get(key).string()) ?? "";
    await transaction.put(key).value(`${before}word`);
    if (receipt) await transaction.put(receipt).value("");
  });
  return await read();
}

/** Whether a campaign is elected, or begins to wait for an older key, which etcd3 announces for its own tests. */
const fateOf = (campaign: Campaign): Promise<string> =>
  Promise.race([campaign.wait().then(() => "elected"), once(campaign, "_isWaiting").then(() => "waits")]);

describe.skipIf(lacksEtcd)("without Muchado, etcd3", () => {
  beforeAll(async () => {
    server = await startEtcd();
  });
  afterAll(() => server.stop());

  test("commits a transaction twice if its reply is lost", async () => {
    expect(await appendWithLostReply("twice")).toBe("wordword");
  });

  test("commits a transaction with a receipt once if its reply is lost", async () => {
    expect(await appendWithLostReply("once", "receipt")).toBe("word");
  });

  test("lets the oldest candidate wait if its reply is lost and another key changes", async () => {
    const direct = directClient();
    const election = direct.election("stuck");
    const client = await clientThatLosesReply("first", async () => {
      await expect.poll(() => election.leader()).toBe("first");
      await direct.put("elsewhere").value("");
    });
    const first = client.election("stuck").campaign("first");
    expect(await fateOf(first)).toBe("waits");
    const second = election.campaign("second");
    expect(await fateOf(second)).toBe("waits");
    expect(await election.leader()).toBe("first");
    await Promise.all([first.resign(), second.resign()]);
  });

  test("elects a candidate that has resigned, beside the real leader", async () => {
    const election = directClient().election("resigned");
    const enter = async (name: string, fate: string): Promise<Campaign> => {
      const campaign = election.campaign(name);
      expect(await fateOf(campaign)).toBe(fate);
      return campaign;
    };
    const a = await enter("a", "elected");
    const b = await enter("b", "waits");
    const c = await enter("c", "waits");
    const elected = c.wait();
    await c.resign();
    await b.resign();
    await elected;
    expect(await election.leader()).toBe("a");
    await a.resign();
  });

  test("skips an old event if the connection is cut between the creation of a watch and that event", async () => {
    const direct = directClient();
    const { header } = await direct.put("watched").value("old event");
    const client = await clientBehind((near, far) =>
      far.on("data", (bytes: Buffer) => {
        const at = bytes.indexOf("old event");
        if (at >= 0) near.end(bytes.subarray(0, at));
        else if (near.writable) near.write(bytes);
      }),
    );
    const watcher = client.watch().key("watched").startRevision(header.revision).watcher();
    const firstEvent = once(watcher, "put");
    await once(watcher, "disconnected");
    await once(watcher, "connected");
    await direct.put("watched").value("new event");
    expect(String((await firstEvent)[0].value)).toBe("new event");
  });
});
