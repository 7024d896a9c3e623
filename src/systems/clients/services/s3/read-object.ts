/** GetObject and HeadObject. */

import type { HttpReply } from "../service.ts";
import type { S3Request } from "./address.ts";
import { checksumHeaders } from "./checksums.ts";
import { judgeRead } from "./conditions.ts";
import { emptyReply, refusal } from "./replies.ts";
import { type Bucket, findNamed } from "./state.ts";
import { CONTENT_HEADERS } from "./write-object.ts";

/** The query parameters that replace a header of the reply. */
export const OVERRIDE_PARAMETERS = CONTENT_HEADERS.map((name) => `response-${name}`);

/** The reply to HeadObject has the body too, from which the transport takes the length. */
export function readObject({ key, headers, query }: S3Request, bucket: Bucket): HttpReply {
  const object = findNamed(bucket.objects, key);
  if (object === undefined) return refusal("NoSuchKey");
  const validators = {
    etag: object.etag,
    "last-modified": new Date(1000 * object.modifiedSeconds).toUTCString(),
  };
  const judgement = judgeRead(object, headers);
  if (judgement === "changed") return refusal("PreconditionFailed");
  if (judgement === "unchanged") return emptyReply(304, validators);

  const size = object.body.length;
  const range = requestedRange(headers.range, size);
  if (range && range.first >= size) return refusal("InvalidRange");
  const body = range ? object.body.slice(range.first, range.last + 1) : object.body;
  const hasChecksum = headers["x-amz-checksum-mode"] === "ENABLED" && body.length === size;
  const overridden = CONTENT_HEADERS.filter((name) => query.has(`response-${name}`));
  return {
    status: range ? 206 : 200,
    headers: {
      ...object.headers,
      ...Object.fromEntries(overridden.map((name) => [name, query.get(`response-${name}`)!])),
      ...validators,
      ...(hasChecksum && checksumHeaders(object.checksum)),
      ...(range && { "content-range": `bytes ${range.first}-${range.last}/${size}` }),
      "accept-ranges": "bytes",
    },
    body,
  };
}

/** The offsets of the first and the last byte. S3 ignores a header that is malformed or has several ranges, as RFC 7233 allows. */
function requestedRange(
  header: string | undefined,
  size: number,
): { first: number; last: number } | undefined {
  const [, from, to] = /^bytes=(\d+)?-(\d+)?$/.exec(header ?? "") ?? [];
  if (from !== undefined) {
    const first = Number(from);
    const last = Number(to ?? Number.POSITIVE_INFINITY);
    return last < first ? undefined : { first, last: Math.min(last, size - 1) };
  }
  // No range can describe the last bytes of an empty object.
  if (to === undefined || (size === 0 && Number(to) > 0)) return undefined;
  return { first: Math.max(0, size - Number(to)), last: size - 1 };
}
