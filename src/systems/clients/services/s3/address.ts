/** Finds the bucket and the key in the URL of a request, whether the bucket is in the host's name or in the path. */

import { isIP } from "node:net";
import type { HttpRequest } from "../service.ts";
import { decodePath } from "./encodings.ts";

export interface S3Address {
  /** Empty if the request is for no bucket, as ListBuckets is. */
  readonly bucket: string;
  /** Empty if the request is for the bucket itself. */
  readonly key: string;
  /** Whether the path could be decoded. If not, `key` is as it stands in the URL. */
  readonly isWellFormed: boolean;
  readonly query: URLSearchParams;
}

export type S3Request = HttpRequest & S3Address;

/** Splits off the host's name, the path and the query. The class `URL` would resolve `..`, which is an ordinary part of a key. */
const URL_PARTS = /^https?:\/\/([^/?]*?)(?::\d+)?(?:\/([^?]*))?(?:\?(.*))?$/s;

/** The hosts of S3 at AWS, after a bucket if there is one. Those of access points, directory buckets and websites do not match. */
const AWS_HOST =
  /^(?:(.+)\.)?s3(?:-fips|-accelerate)?(?:\.dualstack)?(?:[.-][a-z]{2,4}(?:-[a-z]+)+-\d+)?\.amazonaws\.com(?:\.cn)?$/;

/**
 * Returns `undefined` if the URL is not for S3.
 * @param buckets the sorted names by which a request for a host outside AWS is known to be for S3
 */
export function addressOf(url: string, buckets: readonly string[]): S3Address | undefined {
  const [, host, path = "", search] = URL_PARTS.exec(url) ?? [];
  if (host === undefined) return undefined;
  const awsHost = AWS_HOST.exec(host);
  const hostedBucket = awsHost ? awsHost[1] : bucketInHost(host, buckets);
  const bucket = hostedBucket ?? path.split("/")[0]!;
  if (!awsHost && !buckets.includes(bucket)) return undefined;
  const encodedKey = hostedBucket === undefined ? path.slice(bucket.length + 1) : path;
  const key = decodePath(encodedKey);
  return {
    bucket,
    key: key ?? encodedKey,
    isWellFormed: key !== undefined,
    query: new URLSearchParams(search),
  };
}

/** The longest of the sorted names with which the host's name begins. */
function bucketInHost(host: string, buckets: readonly string[]): string | undefined {
  return isIP(host) ? undefined : buckets.findLast((name) => host.startsWith(`${name}.`));
}
