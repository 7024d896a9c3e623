/**
 * Amazon S3 as a service for clients: objects, lists and conditional writes in buckets without versions. S3 is strongly consistent,
 * so no read is stale.
 *
 * `address.ts` finds the bucket and the key of a request. `operations.ts` tells which operation it is, throws if it carries anything
 * that is not modelled, and hands it to the operation's file. A request that is refused changes nothing.
 */

import { requireEntriesAsProperties, requireOptions } from "../../../../modelling/schema/arguments.ts";
import { showValue } from "../../../../modelling/schema/drafts/errors.ts";
import { CLOCK_START_MILLISECONDS } from "../../../nodes/hosts/epoch.ts";
import type { HttpRequest, HttpService } from "../service.ts";
import { addressOf, type S3Request } from "./address.ts";
import { decodeUtf8, encodeUtf8 } from "./encodings.ts";
import { isConditionalWrite, serveOperation } from "./operations.ts";
import { refusal } from "./replies.ts";
import { type Bucket, createObject, isValidKey, metadataOf, type S3State, storeNamed } from "./state.ts";
import { objectText, replyText, requestText } from "./texts.ts";

export interface S3Options {
  /** The names of empty buckets, or the first objects of each bucket, as texts by their keys. */
  readonly buckets: { readonly [bucket: string]: { readonly [key: string]: string } } | readonly string[];
}

/** What properties see of an object. */
export interface S3ObjectView {
  /** Its bytes, read as UTF-8. */
  readonly body: string;
  /** In double quotes, as an SDK returns it. */
  readonly etag: string;
  /** The user's metadata. The names are in lower case, without `x-amz-meta-`. */
  readonly metadata: { readonly [name: string]: string };
}

export type S3View = { readonly [bucket: string]: { readonly [key: string]: S3ObjectView } };

/**
 * An S3 with these buckets. It takes every request for an S3 host of AWS, and requests for other hosts that name one of the buckets.
 * @throws TypeError if the options are malformed
 */
export function s3(options: S3Options): HttpService<S3State, S3View> {
  const initial = initialState(options);
  const names = initial.buckets.map(({ name }) => name);
  const addressed = (request: HttpRequest): S3Request => {
    const address = addressOf(request.url, names);
    if (address === undefined) throw new Error(`S3 was given ${request.url}, which it does not accept`);
    return { ...request, ...address };
  };
  return {
    initial,
    accepts: (request) =>
      request.kind === "http" &&
      request.headers["x-amz-target"] === undefined &&
      addressOf(request.url, names) !== undefined,
    serve: (state, request, now) => serveOperation(addressed(request), state, now),
    errorReply: () => refusal("InternalError"),
    conflictReply: (request) =>
      isConditionalWrite(addressed(request)) ? refusal("ConditionalRequestConflict") : undefined,
    isReadOnly: ({ method }) => method === "GET" || method === "HEAD",
    view: ({ buckets }) => Object.fromEntries(buckets.map((bucket) => [bucket.name, bucketView(bucket)])),
    requestText: (request) => requestText(addressed(request)),
    replyText: (request, reply) => replyText(addressed(request), reply),
    parts: ({ buckets }) =>
      Object.fromEntries(
        buckets.flatMap(({ name, objects }) =>
          objects.map((one) => [`${name}/${one.name}`, objectText(one)]),
        ),
      ),
  };
}

function bucketView({ objects }: Bucket): S3View[string] {
  return Object.fromEntries(
    objects.map((one) => [
      one.name,
      { body: decodeUtf8(one.body), etag: one.etag, metadata: metadataOf(one) },
    ]),
  );
}

const BUCKETS_ADVICE = 'write s3({ buckets: ["name"] }), or s3({ buckets: { name: { key: "text" } } })';

function initialState(options: S3Options): S3State {
  if (options === undefined) throw new TypeError(`s3 needs its buckets: ${BUCKETS_ADVICE}`);
  const { buckets } = requireOptions("s3", options, ["buckets"]);
  if (typeof buckets !== "object" || buckets === null)
    throw new TypeError(`the buckets of s3 are ${showValue(buckets)}: ${BUCKETS_ADVICE}`);
  const entries: [unknown, unknown][] = Array.isArray(buckets)
    ? buckets.map((name) => [name, {}])
    : Object.entries(requireEntriesAsProperties("the buckets of s3", buckets));
  const state: S3State = { buckets: [] };
  for (const [name, objects] of entries) storeNamed(state.buckets, initialBucket(name, objects));
  return state;
}

function initialBucket(name: unknown, objects: unknown): Bucket {
  if (typeof name !== "string" || !/^[\w.-]+$/.test(name))
    throw new TypeError(`${showValue(name)} is no name of a bucket: use letters, digits, dots and hyphens`);
  const what = `the objects of the bucket ${name}`;
  if (typeof objects !== "object" || objects === null || Array.isArray(objects))
    throw new TypeError(`${what} are ${showValue(objects)}: write { key: "text" }, or {} for none`);
  const bucket: Bucket = { name, objects: [] };
  for (const [key, text] of Object.entries(requireEntriesAsProperties(what, objects))) {
    if (!isValidKey(key)) throw new TypeError(`a key in the bucket ${name} must have 1 to 1,024 bytes`);
    if (typeof text !== "string")
      throw new TypeError(
        `the object ${name}/${key} is ${showValue(text)}: give a text, as JSON.stringify does`,
      );
    storeNamed(
      bucket.objects,
      createObject(key, { body: encodeUtf8(text), headers: {} }, CLOCK_START_MILLISECONDS),
    );
  }
  return bucket;
}
