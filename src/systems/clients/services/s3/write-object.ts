/** PutObject and CopyObject. They read the clock only if they store something. */

import type { HttpReply } from "../service.ts";
import type { S3Request } from "./address.ts";
import { checksumHeaders, claimedChecksum, computeChecksum } from "./checksums.ts";
import { judgeRead, writeConditionError } from "./conditions.ts";
import { decodePath, xmlElement, xmlFields } from "./encodings.ts";
import { emptyReply, refusal, unsupported, xmlReply } from "./replies.ts";
import {
  type Bucket,
  createObject,
  findNamed,
  type HttpHeaders,
  METADATA_PREFIX,
  metadataOf,
  type S3State,
  type StoredObject,
  storeNamed,
} from "./state.ts";

/** What an operation may need beside its bucket. */
export interface Surroundings {
  readonly state: S3State;
  readonly now: () => number;
}

/** The standard headers that S3 keeps with an object. */
export const CONTENT_HEADERS = [
  "cache-control",
  "content-disposition",
  "content-encoding",
  "content-language",
  "content-type",
  "expires",
];

/**
 * The headers that say how an object is stored, with the values that make no other difference. An object in an archive cannot be
 * read, and one that is encrypted by KMS has another ETag.
 */
const STORAGE_VALUES = {
  "x-amz-server-side-encryption": ["AES256"],
  "x-amz-storage-class": [
    "STANDARD",
    "STANDARD_IA",
    "ONEZONE_IA",
    "INTELLIGENT_TIERING",
    "GLACIER_IR",
    "REDUCED_REDUNDANCY",
  ],
};
export const STORAGE_HEADERS = Object.keys(STORAGE_VALUES);

export const COPY_SOURCE = "x-amz-copy-source";
const MAX_METADATA_BYTES = 2048;

export function putObject(
  { key, headers, body }: S3Request,
  bucket: Bucket,
  { now }: Surroundings,
): HttpReply {
  const kept = { ...describingHeaders(headers), ...storageHeaders(headers) };
  if (hasTooMuchMetadata(kept)) return refusal("MetadataTooLarge");
  const error = writeConditionError(findNamed(bucket.objects, key), headers);
  if (error) return refusal(error);
  const object = createObject(key, { body, headers: kept, checksum: claimedChecksum(headers) }, now());
  storeNamed(bucket.objects, object);
  return emptyReply(200, {
    etag: object.etag,
    ...checksumHeaders(object.checksum),
    ...storageHeaders(headers),
  });
}

export function copyObject(
  { key, headers }: S3Request,
  bucket: Bucket,
  { state, now }: Surroundings,
): HttpReply {
  const { "x-amz-metadata-directive": directive = "COPY", "x-amz-checksum-algorithm": algorithm } = headers;
  if (directive !== "COPY" && directive !== "REPLACE")
    return refusal("InvalidArgument", "The metadata directive must be COPY or REPLACE.");
  const source = findSource(headers[COPY_SOURCE]!, state);
  if ("status" in source) return source;
  if (judgeRead(source, headers, `${COPY_SOURCE}-`) !== "met") return refusal("PreconditionFailed");

  const old = findNamed(bucket.objects, key);
  const changesStorage = algorithm !== undefined || STORAGE_HEADERS.some((name) => name in headers);
  if (source === old && directive === "COPY" && !changesStorage)
    return refusal(
      "InvalidRequest",
      "An object can be copied to itself only to change its metadata or its storage.",
    );
  const kept = {
    ...describingHeaders(directive === "COPY" ? source.headers : headers),
    ...storageHeaders(headers),
  };
  if (hasTooMuchMetadata(kept)) return refusal("MetadataTooLarge");
  const error = writeConditionError(old, headers);
  if (error) return refusal(error);

  const checksum = algorithm ? computeChecksum(algorithm.toLowerCase(), source.body) : source.checksum;
  const copy = createObject(key, { body: source.body, headers: kept, checksum }, now());
  storeNamed(bucket.objects, copy);
  const result = xmlFields({
    ETag: copy.etag,
    LastModified: new Date(1000 * copy.modifiedSeconds).toISOString(),
    ...(checksum && { [`Checksum${checksum.algorithm.toUpperCase()}`]: checksum.value }),
  });
  return xmlReply(200, xmlElement("CopyObjectResult", result));
}

/** The object that a copy reads, or the refusal if there is none. */
function findSource(header: string, { buckets }: S3State): StoredObject | HttpReply {
  if (header.includes("?versionId=")) throw unsupported(`versions, which the source ${header} names`);
  if (/^\/?arn(:|%3A)/.test(header)) throw unsupported(`access points, which the source ${header} names`);
  const [, name, key] = /^\/?([^/]+)\/(.+)$/s.exec(decodePath(header) ?? "") ?? [];
  if (name === undefined || key === undefined)
    return refusal("InvalidArgument", "The source must be a bucket and a key, encoded as in a URL.");
  const bucket = findNamed(buckets, name);
  if (bucket === undefined) return refusal("NoSuchBucket");
  return findNamed(bucket.objects, key) ?? refusal("NoSuchKey");
}

/** The headers that a copy takes from its source. */
function describingHeaders(headers: HttpHeaders): HttpHeaders {
  const isDescribing = (name: string): boolean =>
    CONTENT_HEADERS.includes(name) || name.startsWith(METADATA_PREFIX);
  return Object.fromEntries(Object.entries(headers).filter(([name]) => isDescribing(name)));
}

/** Leaves out the class `STANDARD`, as S3's replies do. */
function storageHeaders(headers: HttpHeaders): HttpHeaders {
  const kept: { [name: string]: string } = {};
  for (const [name, modelled] of Object.entries(STORAGE_VALUES)) {
    const value = headers[name];
    if (value === undefined || value === "STANDARD") continue;
    if (!modelled.includes(value)) throw unsupported(`the header ${name} with the value ${value}`);
    kept[name] = value;
  }
  return kept;
}

const hasTooMuchMetadata = (headers: HttpHeaders): boolean =>
  Object.entries(metadataOf({ headers })).flat().join("").length > MAX_METADATA_BYTES;
