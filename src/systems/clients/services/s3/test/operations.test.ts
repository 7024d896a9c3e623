import { describe, expect, test } from "vitest";
import { xmlTexts } from "../encodings.ts";
import { ETAG_OF_ONE, TestServer } from "./fixtures/server.ts";

const EARLIER = "Fri, 31 Dec 1999 23:59:59 GMT";
/** When the first objects were written. */
const START = "Sat, 01 Jan 2000 00:00:00 GMT";
const OTHER_ETAG = '"0"';
const FAILED = "412 PreconditionFailed";
const FROM_A = { "x-amz-copy-source": "/box/a" };

type Case = [line: string, headers: { [name: string]: string }, reply: string];

describe("the conditions of S3", () => {
  test.for<Case>([
    ["PUT /box/a", { "if-none-match": "*" }, FAILED],
    ["PUT /box/b", { "if-none-match": "*" }, "ok"],
    ["PUT /box/a", { "if-none-match": OTHER_ETAG }, "501 NotImplemented"],
    ["PUT /box/a", { "if-match": ETAG_OF_ONE }, "ok"],
    ["PUT /box/a", { "if-match": ETAG_OF_ONE.slice(1, -1) }, "ok"],
    ["PUT /box/a", { "if-match": OTHER_ETAG }, FAILED],
    ["PUT /box/b", { "if-match": ETAG_OF_ONE }, "404 NoSuchKey"],
    ["DELETE /box/a", { "if-match": ETAG_OF_ONE }, "ok"],
    ["DELETE /box/a", { "if-match": OTHER_ETAG }, FAILED],
    ["DELETE /box/a", { "if-match": "*" }, "ok"],
    ["DELETE /box/b", { "if-match": "*" }, "404 NoSuchKey"],
    ["PUT /box/a", FROM_A, "400 InvalidRequest"],
    ["PUT /box/a", { ...FROM_A, "x-amz-metadata-directive": "REPLACE" }, "ok"],
    ["PUT /box/b", { ...FROM_A, "if-none-match": "*" }, "ok"],
    ["PUT /box/c", { ...FROM_A, "if-none-match": "*" }, FAILED],
    ["PUT /box/c", { ...FROM_A, "if-match": ETAG_OF_ONE }, FAILED],
    ["PUT /box/b", { ...FROM_A, "x-amz-copy-source-if-match": ETAG_OF_ONE }, "ok"],
    ["PUT /box/b", { ...FROM_A, "x-amz-copy-source-if-match": OTHER_ETAG }, FAILED],
    ["PUT /box/b", { ...FROM_A, "x-amz-copy-source-if-modified-since": START }, FAILED],
    ["PUT /box/b", { ...FROM_A, "x-amz-copy-source-if-unmodified-since": START }, "ok"],
    ["PUT /box/b", { ...FROM_A, "x-amz-copy-source-if-unmodified-since": EARLIER }, FAILED],
    ["PUT /box/b", { "x-amz-meta-note": "x".repeat(2048) }, "400 MetadataTooLarge"],
  ])("%s with %j gets %s, and changes the state only if it succeeds", ([line, headers, reply]) => {
    const server = new TestServer({ box: { a: "one", c: "three" } });
    expect(server.ask(line, headers)).toBe(reply);
    expect(JSON.stringify(server.state) !== JSON.stringify(server.service.initial)).toBe(reply === "ok");
  });

  test.for<Case>([
    ["GET /box/a", { "if-match": `${OTHER_ETAG}, ${ETAG_OF_ONE}` }, '"one"'],
    ["HEAD /box/a", { "if-match": OTHER_ETAG }, FAILED],
    ["GET /box/a", { "if-none-match": ETAG_OF_ONE }, "304 NotModified"],
    ["GET /box/a", { "if-modified-since": START }, "304 NotModified"],
    ["GET /box/a", { "if-modified-since": EARLIER }, '"one"'],
    ["GET /box/a", { "if-unmodified-since": EARLIER }, FAILED],
    ["GET /box/a", { "if-unmodified-since": EARLIER, "if-match": ETAG_OF_ONE }, '"one"'],
    ["GET /box/a", { "if-modified-since": EARLIER, "if-none-match": ETAG_OF_ONE }, "304 NotModified"],
    ["GET /box/a", { "if-modified-since": START, "if-none-match": OTHER_ETAG }, '"one"'],
    ["GET /box/a", { range: "bytes=1-" }, '"ne"'],
    ["GET /box/a", { range: "bytes=-1" }, '"e"'],
    ["GET /box/a", { range: "bytes=2-1" }, '"one"'],
    ["GET /box/a", { range: "bytes=3-" }, "416 InvalidRange"],
  ])("the read %s with %j gets %s", ([line, headers, reply]) => {
    expect(new TestServer().ask(line, headers)).toBe(reply);
  });

  test("If-Match misses a change that has been undone", () => {
    const server = new TestServer();
    server.send("PUT /box/a", {}, "two");
    server.send("PUT /box/a", {}, "one");
    expect(server.ask("PUT /box/a", { "if-match": ETAG_OF_ONE })).toBe("ok");
  });

  test("a quiet DeleteObjects deletes what it may, and reports only the failures", () => {
    const server = new TestServer({ box: { "a&\n": "one", b: "two" } });
    const objects = ["a&amp;&#x0A;", "b"].map(
      (key) => `<Object><Key>${key}</Key><ETag>${ETAG_OF_ONE}</ETag></Object>`,
    );
    const { body } = server.send(
      "POST /box?delete",
      {},
      `<Delete>${objects.join("")}<Quiet>true</Quiet></Delete>`,
    );
    expect([xmlTexts(body, "Key"), xmlTexts(body, "Code")]).toEqual([["b"], ["PreconditionFailed"]]);
    expect(Object.keys(server.view.box!)).toEqual(["b"]);
  });
});

describe("the bodies that S3 receives", () => {
  // The check values of the catalogue of CRCs, for the text 123456789.
  test.for([
    ["crc32", "cbf43926"],
    ["crc32c", "e3069283"],
    ["crc64nvme", "ae8b14860a799888"],
  ])("a body is stored only if it has its %s, which a read returns", ([algorithm, hex]) => {
    const server = new TestServer();
    const checksum = { [`x-amz-checksum-${algorithm}`]: Buffer.from(hex!, "hex").toString("base64") };
    expect(server.ask("PUT /box/a", checksum, "12345678")).toBe("400 BadDigest");
    expect(server.ask("PUT /box/a", checksum, "123456789")).toBe("ok");
    expect(server.send("GET /box/a", { "x-amz-checksum-mode": "ENABLED" }).headers).toMatchObject(checksum);
  });

  test("a body is stored only if it has its Content-MD5", () => {
    const headers = { "content-md5": Buffer.from(ETAG_OF_ONE.slice(1, -1), "hex").toString("base64") };
    expect(new TestServer().ask("PUT /box/b", headers, "two")).toBe("400 BadDigest");
    expect(new TestServer().ask("PUT /box/b", headers, "one")).toBe("ok");
  });

  test("chunks are joined, their trailer is verified, and the other encodings stay", () => {
    const server = new TestServer();
    const headers = { "content-encoding": "br,aws-chunked", "x-amz-decoded-content-length": "9" };
    const put = (chunks: string): string =>
      server.ask("PUT /box/a", headers, `${chunks}0\r\nx-amz-checksum-crc32:y/Q5Jg==\r\n\r\n`);
    expect(put("4\r\n1234\r\n")).toBe("400 IncompleteBody");
    expect(put("9\r\n1234\r\n")).toBe("400 IncompleteBody");
    expect(put("9\r\n987654321\r\n")).toBe("400 BadDigest");
    expect(put("4;chunk-signature=0\r\n1234\r\n5\r\n56789\r\n")).toBe("ok");
    expect(server.send("GET /box/a")).toMatchObject({
      body: "123456789",
      headers: { "content-encoding": "br" },
    });
  });
});

describe("the lists of S3", () => {
  const serverWith = (...keys: string[]): TestServer =>
    new TestServer({ box: Object.fromEntries(keys.map((key) => [key, ""])) });

  test("keys are in the order of their bytes", () => {
    expect(serverWith("😀", "\uff5e", "2", "10", "!").ask("GET /box")).toBe("[!, 10, 2, \uff5e, 😀]");
  });

  test("the next page shows what has been written after the last name of the page before", () => {
    const server = serverWith("b", "d");
    const [token] = xmlTexts(server.send("GET /box?list-type=2&max-keys=1").body, "NextContinuationToken");
    server.send("PUT /box/a");
    server.send("PUT /box/c");
    expect(server.ask(`GET /box?list-type=2&max-keys=1&continuation-token=${token}`)).toBe("[c] and more");
  });

  test("a common prefix counts as one entry of a page of ListObjects", () => {
    const server = serverWith("a/1", "a/2", "b");
    expect(xmlTexts(server.send("GET /box?delimiter=/&max-keys=1").body, "NextMarker")).toEqual(["a/"]);
    expect(server.ask("GET /box?delimiter=/&max-keys=1&marker=a/")).toBe("[b]");
  });

  test("a page has at most 1,000 entries", () => {
    const server = serverWith(...Array.from({ length: 1001 }, (_, index) => `k${index + 1000}`));
    expect(xmlTexts(server.send("GET /box?list-type=2&max-keys=2000").body, "KeyCount")).toEqual(["1000"]);
  });

  test("encoding-type=url encodes all of a key but its slashes", () => {
    const { body } = serverWith("d/é +(").send("GET /box?list-type=2&encoding-type=url");
    expect(xmlTexts(body, "Key")).toEqual(["d/%C3%A9+%2B%28"]);
  });

  test.for(["max-keys=-1", "encoding-type=hex", "continuation-token=x"])(
    "a list with %s is refused",
    (query) => {
      expect(serverWith().ask(`GET /box?list-type=2&${query}`)).toBe("400 InvalidArgument");
    },
  );
});

test("creating a bucket again keeps its objects, and is refused outside us-east-1", () => {
  const server = new TestServer();
  const region = '<LocationConstraint xmlns="s3">eu-west-1</LocationConstraint>';
  expect(server.ask("PUT /box")).toBe("ok");
  expect(server.ask("PUT /box", {}, region)).toBe("409 BucketAlreadyOwnedByYou");
  expect(server.ask("PUT /new", {}, region)).toBe("ok");
  expect(server.view).toMatchObject({ box: { a: { body: "one" } }, new: {} });
});
