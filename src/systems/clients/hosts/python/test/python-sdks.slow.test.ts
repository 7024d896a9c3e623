/** One seam serves boto3 and the usual packages for HTTP, below their retries. */

import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { check } from "../../../../../index.ts";
import { root } from "../../../../../test/fixtures/source-files.ts";
import { isLong } from "../../../../../test/fixtures/tiers.ts";
import { lacksPip } from "../../../../nodes/hosts/python/test/fixtures/python.ts";
import { clientModel, s3 } from "../../../clients.ts";
import { verdictOf } from "../../../test/fixtures/client-checks.ts";
import type { ClientInput } from "../../client-host.ts";
import { call, endOf, hostOf, httpReply, outcomesOf } from "./fixtures/session.ts";

const FOLDER = join(root, "src/systems/clients/hosts/python/test/fixtures");
const code = join(FOLDER, "sdks.py");
const packages = join(FOLDER, "requirements.txt");
const host = hostOf(code, { packages });
const CUT: ClientInput = { kind: "cut", id: 0 };
const TIMEOUT: ClientInput = { kind: "timeout", id: 0 };

describe.skipIf(!isLong || lacksPip)("a client in Python", () => {
  test("boto3 repeats the same request at once after each kind of failure, and does not count as reading the clock", () => {
    const [first, ...retries] = outcomesOf(host, [call("put_item", 4), CUT, TIMEOUT, httpReply(500, "{}")]);
    const { request } = first!.requests![0]!;
    expect(first).toEqual({ requests: [{ id: 0, request }] });
    expect(JSON.stringify(request)).not.toMatch(/authorization|x-amz-date|amz-sdk|user-agent/);
    expect(retries).toEqual(Array(3).fill({ requests: [{ id: 0, request, isRetry: true }] }));
  });

  test("boto3 raises its own errors when it runs out of attempts", () => {
    expect(endOf(host, [call("put_item", 1), CUT])).toMatch(/^ConnectionClosedError: /);
    expect(endOf(host, [call("put_item", 1), TIMEOUT])).toMatch(/^ReadTimeoutError: /);
  });

  test("the ids that a client draws do not depend on the retries of boto3", () => {
    const atOnce = endOf(host, [call("put_item", 2), httpReply(200, "{}")]);
    expect(atOnce).toMatch(/^[\da-f-]{36}$/);
    expect(endOf(host, [call("put_item", 2), CUT, httpReply(200, "{}")])).toBe(atOnce);
  });

  test.for([
    ["requests", "ConnectionError", "ReadTimeout"],
    ["urllib3", "ProtocolError", "ReadTimeoutError"],
    ["httpx", "ReadError", "ReadTimeout"],
  ] as const)("%s gets the reply, or raises %s or %s", ([name, ...errors]) => {
    const ends = [httpReply(200, "ok"), CUT, TIMEOUT].map((answer) =>
      endOf(host, [call("get_with", name), answer]),
    );
    expect(ends.map((end) => String(end).split(":")[0])).toEqual(["ok", ...errors]);
  });

  test("boto3 uploads bytes to S3 with its threads, and reads them again, despite a lost reply", async () => {
    const model = clientModel({
      name: "upload",
      code,
      packages,
      services: { files: s3({ buckets: { bucket: {} } }) },
      clients: 1,
      workload: [["upload_and_read"]],
      faults: { late: 0 },
      atEnd: { read: ({ clients }) => String(clients[0]!.calls[0]!.value) === "255,0" },
    });
    expect(verdictOf(await check(model))).toBe("holds");
  });
});
