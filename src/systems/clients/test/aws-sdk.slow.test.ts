/** Modules that make their own clients of the real AWS SDK are checked unchanged. */

import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { cacheFolder } from "../../../base/toolchain/cache.ts";
import { check } from "../../../index.ts";
import { root } from "../../../test/fixtures/source-files.ts";
import { dynamodb, s3 } from "../clients.ts";
import { installLockedPackages } from "../hosts/install-packages.ts";
import { checkCode, modelOfCode, verdictOf, writeClientFiles } from "./fixtures/client-checks.ts";

const packages = join(root, "models/clients/packages.lock.json");
const services = { db: dynamodb({ tables: { items: { key: "id" } } }) };

const DOCUMENTS = `
  import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
  import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
  const db = DynamoDBDocument.from(new DynamoDBClient({}));
  const TableName = "items";`;

test("the SDK finds dummy credentials, and no provider finds those of the user", async () => {
  const file = writeClientFiles({
    ".aws/credentials": "[default]\naws_access_key_id = real\naws_secret_access_key = real\n",
  });
  installLockedPackages(packages);
  vi.stubEnv("XDG_CACHE_HOME", dirname(cacheFolder()));
  vi.stubEnv("HOME", dirname(dirname(file)));

  vi.stubEnv("AWS_SHARED_CREDENTIALS_FILE", file);
  onTestFinished(() => void vi.unstubAllEnvs());
  const code = `${DOCUMENTS} import { fromIni } from "@aws-sdk/credential-provider-ini";
    export async function run() {
      await db.get({ TableName, Key: { id: "a" } });
      return [(await db.config.credentials()).accessKeyId, await fromIni()().then(() => "found", () => "none")].join();
    }`;
  const result = await checkCode(code, {
    packages,
    services,
    clients: 1,
    atEnd: { dummy: ({ clients }) => clients[0]!.calls[0]!.value === "dummy,none" },
  });
  expect(verdictOf(result)).toBe("holds");
});

test("a read misses the client's own write unless it is consistent", async () => {
  const code = `${DOCUMENTS}
    export async function run() {
      await db.put({ TableName, Item: { id: "a", bytes: new Uint8Array(2) } });
      const read = (ConsistentRead) => db.get({ TableName, Key: { id: "a" }, ConsistentRead });
      client.notes.consistent = "Item" in (await read(true));
      client.notes.eventual = "Item" in (await read(false));
    }`;
  const model = modelOfCode(code, {
    packages,
    services,
    clients: 1,
    faults: { stale: 1 },
    invariants: {
      consistent: ({ clients }) => clients[0]!.notes.consistent !== false,
      eventual: ({ clients }) => clients[0]!.notes.eventual !== false,
    },
  });
  expect(verdictOf(await check(model, { properties: ["consistent"] }))).toBe("holds");
  expect((await check(model)).counterexample?.name).toBe("eventual");
});

test("a spin lock on DynamoDB is searched to its end, with a lost reply and a late request", async () => {
  const code = `${DOCUMENTS}
    const ifMine = { ConditionExpression: "attribute_not_exists(id) OR holder = :me", ExpressionAttributeValues: { ":me": client.id } };
    const isDone = (request) => request.then(() => true, () => false);
    export async function run() {
      while (!(await isDone(db.put({ TableName, Item: { id: "lock", holder: client.id }, ...ifMine }))));
      client.notes.holds = true;
      await db.get({ TableName, Key: { id: "work" } });
      client.notes.holds = false;
      await isDone(db.delete({ TableName, Key: { id: "lock" }, ...ifMine }));
    }`;
  const result = await checkCode(code, {
    packages,
    services,
    faults: { lost: 1, late: 1 },
    without: ["calls-end"],
    invariants: { alone: ({ clients }) => !clients.every(({ notes }) => notes.holds) },
  });
  expect([verdictOf(result), result.remarks ?? []]).toEqual(["holds", []]);
});

test("the SDK's retry of a conditional write to S3 reports a conflict with itself", async () => {
  const code = `import { Readable } from "node:stream"; import { S3 } from "@aws-sdk/client-s3";
    const s3 = new S3({});
    export async function run() {
      await s3.putObject({ Bucket: "files", Key: "a/b ü", Body: Readable.from(["te", "xt"]), ContentLength: 4 });
      const Body = await (await s3.getObject({ Bucket: "files", Key: "a/b ü" })).Body.transformToString();
      return s3.putObject({ Bucket: "files", Key: "copy", Body, IfNoneMatch: "*" }).then(() => "created", (error) => error.name);
    }`;
  const model = modelOfCode(code, {
    packages,
    services: { s3: s3({ buckets: ["files"] }) },
    clients: 1,
    invariants: { created: ({ clients }) => clients[0]!.calls[0]?.value !== "PreconditionFailed" },
    sometimes: { copied: ({ services }) => services.s3.files!.copy?.body === "text" },
  });
  expect(verdictOf(await check(model, { faults: { fails: 1 } }))).toBe("holds");
  const { counterexample } = await check(model, { faults: { lost: 1 } });
  expect(counterexample?.trace?.steps.at(-1)).toMatchObject({
    summary: { cause: "PutObject files/copy if absent, retried" },
    source: { line: 6 },
  });
});
