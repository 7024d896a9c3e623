import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Random } from "../../../base/random.ts";
import { isLong, TEST_SEED } from "../../../test/fixtures/tiers.ts";
import { lacksPip } from "../../nodes/hosts/python/test/fixtures/python.ts";
import { type S3View, s3 } from "../services/s3/s3.ts";
import { type MotoServer, startMoto } from "./fixtures/moto.ts";
import {
  FIRST_BUCKETS,
  randomS3Command,
  S3_COMMANDS,
  type SdkCommand,
} from "./fixtures/random-s3-requests.ts";
import { type SdkClient, type SdkFields, sdkClientAt, sdkClientOf } from "./fixtures/sdk.ts";

const REQUESTS = isLong ? 4000 : 600;

/**
 * The requests that are not sent, because moto does not answer them as AWS documents. docs/reference/s3.md lists them, and the
 * tests in `services/s3/test` show our answers.
 */
const MOTO_DEVIATIONS: { readonly [what: string]: (sent: SdkCommand, view: S3View) => unknown } = {
  "moto lets a condition on the time count beside one on the ETag": ({ input }) =>
    (input.IfMatch && input.IfUnmodifiedSince) || (input.IfNoneMatch && input.IfModifiedSince),
  "moto ignores all conditions of a copy but CopySourceIfNoneMatch": ({ command, input }) =>
    command === "CopyObject" &&
    Object.keys(input).some((name) => /^(If|CopySourceIf(?!NoneMatch))/.test(name)),
  "moto leaves common prefixes out of the pages of ListObjects": ({ command, input }) =>
    command === "ListObjects" && input.Delimiter && ("Marker" in input || "MaxKeys" in input),
  "moto does not encode the prefixes in ListObjects": ({ command, input }) =>
    command === "ListObjects" && input.EncodingType && (input.Prefix || input.Delimiter),
  "moto lets IfMatch: * pass on an absent object": ({ input }, view) =>
    input.IfMatch === "*" && !Object.hasOwn(view[String(input.Bucket)] ?? {}, String(input.Key)),
  "moto ignores Quiet": ({ input }) => Object(input.Delete).Quiet,
};

/** The fields of results that differ between any two servers. */
const SERVERS_OWN_FIELDS = ["$metadata", "Message", "Owner", "BucketRegion", "NextContinuationToken"];

/** The fields of results that moto leaves out, does not encode, or sends where AWS documents none. */
const MOTO_DEVIANT_FIELDS: { readonly [command: string]: readonly string[] } = {
  PutObject: ["ChecksumType"],
  GetObject: ["ChecksumType"],
  ListObjects: ["Marker", "NextMarker", "ChecksumAlgorithm"],
  ListObjectsV2: ["ContinuationToken", "StartAfter"],
};

/** Kinds of request that must each both succeed and fail: a command, or a command with a field of its input. */
const KINDS = [
  ...S3_COMMANDS,
  ...["IfMatch", "IfNoneMatch", "streamed"].map((field) => `PutObject ${field}`),
  ...["IfMatch", "IfNoneMatch", "IfModifiedSince", "IfUnmodifiedSince", "Range"].flatMap((field) => [
    `GetObject ${field}`,
    `HeadObject ${field}`,
  ]),
  "DeleteObject IfMatch",
  "CopyObject CopySourceIfNoneMatch",
];

/** Otherwise the SDK warns on the console of each stream that is refused. */
const SILENT = { logger: { debug() {}, info() {}, warn() {}, error() {} } };

/** The fields that hold names, which `EncodingType` encodes. */
const NAME_FIELDS = ["Key", "Prefix", "Delimiter"];

interface Outcome {
  readonly status: number;
  readonly error?: string;
  /** The result, or that of each page of a list. */
  readonly results?: readonly unknown[];
}

/** Sends a command, and follows a list to its last page. */
async function outcomeOf(client: SdkClient, { command, input, isStreamed }: SdkCommand): Promise<Outcome> {
  const results: unknown[] = [];
  let more = isStreamed ? asStream(input.Body as Buffer) : {};
  try {
    for (;;) {
      const output = await client.send(command, { ...input, ...more });
      const body =
        output.Body instanceof Readable ? (await buffer(output.Body)).toString("latin1") : undefined;
      const result = comparable(command, { ...output, Body: body });
      results.push(result);
      if (!output.IsTruncated) return { status: Object(output.$metadata).httpStatusCode, results };
      more =
        command === "ListObjects"
          ? { Marker: Object(result).Contents.at(-1).Key }
          : { ContinuationToken: output.NextContinuationToken };
    }
  } catch (error) {
    const { name, $metadata } = Object(error);
    if ($metadata?.httpStatusCode === undefined) throw error;
    return { status: $metadata.httpStatusCode, error: name };
  }
}

const asStream = (body: Buffer): SdkFields => ({
  Body: Readable.from([body.subarray(0, 2), body.subarray(2)].filter((chunk) => chunk.length > 0)),
  ContentLength: body.length,
});

/** Drops the ignored fields and an empty prefix, decodes names, and keeps of a date only that it is there. */
function comparable(command: string, output: SdkFields): unknown {
  const ignored = [...SERVERS_OWN_FIELDS, ...(MOTO_DEVIANT_FIELDS[command] ?? [])];
  const text = JSON.stringify(output, (name, value) => {
    if (ignored.includes(name) || (name === "Prefix" && value === "")) return undefined;
    if (name === "LastModified") return "a date";
    const isEncoded = output.EncodingType === "url" && NAME_FIELDS.includes(name);
    return isEncoded ? decodeURIComponent(value.replaceAll("+", " ")) : value;
  });
  return JSON.parse(text);
}

function randomComparableCommand(random: Random, view: S3View): SdkCommand {
  for (;;) {
    const sent = randomS3Command(random, view);
    if (!Object.values(MOTO_DEVIATIONS).some((appliesTo) => appliesTo(sent, view))) return sent;
  }
}

function kindsOf({ command, input, isStreamed }: SdkCommand): string[] {
  const fields = [...Object.keys(input), ...(isStreamed ? ["streamed"] : [])];
  return [command, ...fields.map((field) => `${command} ${field}`)];
}

describe.skipIf(lacksPip)("the S3 service", () => {
  let moto: MotoServer;
  beforeAll(async () => {
    moto = await startMoto();
  });
  afterAll(() => moto?.stop());

  test("answers random requests of the SDK as moto does", async ({ onTestFinished }) => {
    const service = s3({ buckets: FIRST_BUCKETS });
    const ours = sdkClientOf("s3", service, { settings: SILENT });
    const theirs = sdkClientAt("s3", moto.endpoint, SILENT);
    onTestFinished(() => theirs.destroy());
    for (const Bucket of FIRST_BUCKETS) await theirs.send("CreateBucket", { Bucket });

    const random = new Random(TEST_SEED);
    const seen = new Set<string>();
    for (let count = 0; count < REQUESTS; count++) {
      const sent = randomComparableCommand(random, service.view(ours.state));
      const [actual, expected] = await Promise.all([outcomeOf(ours, sent), outcomeOf(theirs, sent)]);
      expect(actual, `request ${count}: ${JSON.stringify(sent)}`).toEqual(expected);
      for (const kind of kindsOf(sent)) seen.add(`${kind} ${actual.error ? "fails" : "succeeds"}`);
    }
    const wanted = KINDS.flatMap((kind) => [`${kind} succeeds`, `${kind} fails`]);
    expect(wanted.filter((one) => !seen.has(one))).toEqual([]);
  });
});
