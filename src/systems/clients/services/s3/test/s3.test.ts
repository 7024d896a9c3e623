import { describe, expect, test } from "vitest";
import { UnsupportedRequestError } from "../../service.ts";
import { type S3Options, s3 } from "../s3.ts";
import { ETAG_OF_ONE, requestOf, TestServer } from "./fixtures/server.ts";

describe("the options of s3", () => {
  test("a list of names gives empty buckets", () => {
    expect(new TestServer(["locks", "box"]).view).toEqual({ box: {}, locks: {} });
  });

  test("first objects are stored as UTF-8, at the start of the clock", () => {
    const server = new TestServer({ box: { a: "é" } });
    expect(server.view.box?.a?.body).toBe("é");
    expect(server.send("GET /box/a")).toMatchObject({
      body: "\xc3\xa9",
      headers: { "last-modified": "Sat, 01 Jan 2000 00:00:00 GMT" },
    });
  });

  test.for<[string, unknown]>([
    ["s3 needs its buckets", undefined],
    ["bucket is no option of s3", { bucket: ["box"] }],
    ["the buckets of s3 are undefined", {}],
    ['the buckets of s3 are "box"', { buckets: "box" }],
    ["the buckets of s3 are a Map", { buckets: new Map() }],
    ['"s3://box" is no name of a bucket', { buckets: ["s3://box"] }],
    ["the objects of the bucket box are", { buckets: { box: ["a"] } }],
    ["the object box/a is 1: give a text", { buckets: { box: { a: 1 } } }],
    ["a key in the bucket box must have 1 to 1,024 bytes", { buckets: { box: { "": "" } } }],
  ])("malformed options are rejected with: %s", ([message, options]) => {
    expect(() => s3(options as S3Options)).toThrow(message);
  });
});

describe("the addresses of S3", () => {
  const service = s3({ buckets: ["box"] });

  test.for([
    "https://s3.amazonaws.com/box/a",
    "https://box.s3.amazonaws.com/a",
    "https://box.s3.eu-west-1.amazonaws.com/a?x-id=GetObject",
    "https://box.s3-us-gov-west-1.amazonaws.com/a",
    "https://box.s3-fips.dualstack.us-east-1.amazonaws.com/a",
    "https://s3.cn-north-1.amazonaws.com.cn/box/a",
    "http://127.0.0.1:9000/box/a",
    "http://[::1]:9000/box/a",
    "http://box.localhost:9000/a",
    "https://box.account.storage.example/a",
  ])("%s names the key a in the bucket box", (url) => {
    expect(service.accepts(requestOf(`GET ${url}`), "s3")).toBe(true);
    expect(new TestServer().ask(`GET ${url}`)).toBe('"one"');
  });

  test("an unknown bucket is refused at AWS, and is not for S3 elsewhere", () => {
    expect(new TestServer().ask("GET https://other.s3.amazonaws.com/a")).toBe("404 NoSuchBucket");
    expect(service.accepts(requestOf("GET https://other.s3.amazonaws.com/a"), "s3")).toBe(true);
    expect(service.accepts(requestOf("GET http://127.0.0.1:9000/other/a"), "s3")).toBe(false);
  });

  test("requests for other services are not accepted", () => {
    const requests = [
      requestOf("POST https://sqs.us-east-1.amazonaws.com/"),
      requestOf("POST http://box.localhost/", { "x-amz-target": "DynamoDB_20120810.GetItem" }),
      { kind: "call", service: "s3", method: "get", args: [] } as const,
    ];
    expect(requests.filter((request) => service.accepts(request, "s3"))).toEqual([]);
  });

  test.for(["__proto__", "constructor", "a/../b", "/a//", "é 😀+&%?#"])(
    "%s is a key like any other",
    (key) => {
      const server = new TestServer(["box"]);
      const path = `/box/${encodeURIComponent(key).replaceAll("%2F", "/")}`;
      expect(server.ask(`GET ${path}`)).toBe("404 NoSuchKey");
      server.send(`PUT ${path}`, {}, "one");
      expect(Object.keys(server.view.box!)).toEqual([key]);
      expect(server.ask("GET /box?list-type=2")).toBe(`[${key}]`);
    },
  );

  test("a path that cannot be decoded and a key that is too long are refused", () => {
    expect(new TestServer().ask("PUT /box/%ff")).toBe("400 InvalidURI");
    expect(new TestServer().ask(`PUT /box/${"k".repeat(1025)}`)).toBe("400 KeyTooLongError");
  });
});

describe("what S3 does not model", () => {
  test.for<[string, string, { [name: string]: string }?, string?]>([
    ["multipart uploads: the query parameter uploads of POST /box/a", "POST /box/a?uploads"],
    ["versions: the query parameter versionId", "GET /box/a?versionId=1"],
    ["versions, which the source", "PUT /box/b", { "x-amz-copy-source": "box/a?versionId=1" }],
    ["tags: the header x-amz-tagging", "PUT /box/a", { "x-amz-tagging": "k=v" }],
    ["presigned URLs", "GET /box/a?X-Amz-Expires=60"],
    ["the query parameter policy of PUT /box", "PUT /box?policy"],
    ["the request DELETE /box", "DELETE /box"],
    ["the request GET /", "GET /"],
    ["the header if-none-match of DELETE /box/a", "DELETE /box/a", { "if-none-match": "*" }],
    ["the header x-amz-write-offset-bytes", "PUT /box/a", { "x-amz-write-offset-bytes": "3" }],
    [
      "the header x-amz-storage-class with the value GLACIER",
      "PUT /box/a",
      { "x-amz-storage-class": "GLACIER" },
    ],
    ["a write with If-Match: *", "PUT /box/a", { "if-match": "*" }],
    [
      "the element VersionId",
      "POST /box?delete",
      {},
      "<Object><Key>a</Key><VersionId>1</VersionId></Object>",
    ],
  ])("the service throws on %s", ([message, line, headers, body]) => {
    const server = new TestServer();
    expect(() => server.send(line, headers, body)).toThrow(UnsupportedRequestError);
    expect(() => server.send(line, headers, body)).toThrow(`the S3 service does not model ${message}`);
    expect(server.service.requestText(requestOf(line, headers, body))).not.toBe("");
    expect(server.state).toEqual(server.service.initial);
  });
});

describe("S3 in a search", () => {
  test("the text of the state does not depend on the order of writes or of headers", () => {
    const [first, second] = [new TestServer(), new TestServer()];
    first.send("PUT /box/10", { "x-amz-meta-a": "1", "x-amz-meta-b": "2" });
    first.send("PUT /box/!");
    second.send("PUT /box/!");
    second.send("PUT /box/10", { "x-amz-meta-b": "2", "x-amz-meta-a": "1" });
    expect(JSON.stringify(first.state)).toBe(JSON.stringify(second.state));
  });

  test("only a request that stores an object reads the clock, of which it keeps whole seconds", () => {
    const server = new TestServer();
    for (const line of ["GET /box/a", "GET /box?list-type=2", "DELETE /box/b"]) server.send(line);
    server.send("PUT /box/a", { "if-none-match": "*" });
    expect(server.clockReadings).toBe(0);
    server.nowMilliseconds += 1999;
    server.send("PUT /box/a");
    expect(server.send("GET /box").body).toContain("<LastModified>2000-01-02T00:00:01.000Z<");
  });

  test("only a conditional write may conflict, and any request may get an internal error", () => {
    const { service } = new TestServer();
    const conflictOf = (line: string, headers = {}): string | undefined => {
      const reply = service.conflictReply!(requestOf(line, headers));
      return reply && service.replyText(requestOf(line, headers), reply);
    };
    expect(conflictOf("PUT /box/a", { "if-none-match": "*" })).toBe("409 ConditionalRequestConflict");
    expect(conflictOf("DELETE /box/a", { "if-match": ETAG_OF_ONE })).toBe("409 ConditionalRequestConflict");
    expect(conflictOf("PUT /box/a")).toBeUndefined();
    expect(conflictOf("GET /box/a", { "if-match": ETAG_OF_ONE })).toBeUndefined();
    const read = requestOf("GET /box/a");
    expect(service.replyText(read, service.errorReply(read))).toBe("500 InternalError");
  });

  test("properties and traces see the body, the ETag and the metadata of an object", () => {
    const server = new TestServer(["box"]);
    server.send("PUT /box/a", { "x-amz-meta-owner": "c1" }, "one");
    expect(server.view).toEqual({
      box: { a: { body: "one", etag: ETAG_OF_ONE, metadata: { owner: "c1" } } },
    });
    expect(server.service.parts(server.state)).toEqual({ "box/a": '"one" (owner=c1, ETag f97c5d)' });
  });

  test.for<[string, string, { [name: string]: string }?, string?]>([
    ["PutObject box/a if absent", "PUT /box/a", { "if-none-match": "*" }],
    ["DeleteObject box/a if ETag f97c5d", "DELETE /box/a", { "if-match": ETAG_OF_ONE }],
    ["GetObject box/a bytes=0-1", "GET /box/a", { range: "bytes=0-1" }],
    ["CopyObject box/b from box/é", "PUT /box/b", { "x-amz-copy-source": "box/%C3%A9" }],
    ["ListObjectsV2 box/d/", "GET /box?list-type=2&prefix=d%2F"],
    ["DeleteObjects box a, b", "POST /box?delete", {}, "<Key>a</Key><Key>b</Key>"],
  ])("a trace shows a request as %s", ([text, line, headers, body]) => {
    expect(s3({ buckets: ["box"] }).requestText(requestOf(line, headers, body))).toBe(text);
  });

  test("a trace shows JSON as it is, the start of a long text, and the length of other bytes", () => {
    const server = new TestServer({ box: { json: '{"n":1}', long: "x".repeat(99), bytes: "\0\0" } });
    const texts = ["json", "long", "bytes"].map((key) => server.ask(`GET /box/${key}`));
    expect(texts).toEqual(['{"n":1}', `"${"x".repeat(39)}…"`, "2 bytes"]);
  });
});
