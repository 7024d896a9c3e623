/** ListObjects and ListObjectsV2. Each page shows the bucket as it is when that page is asked for. */

import type { HttpReply } from "../service.ts";
import type { S3Request } from "./address.ts";
import { encodeKey, xmlElement, xmlFields } from "./encodings.ts";
import { refusal, xmlReply } from "./replies.ts";
import { type Bucket, compareNames, type StoredObject } from "./state.ts";

export const LIST_PARAMETERS = ["prefix", "delimiter", "max-keys", "encoding-type"];

const MAX_PAGE_ENTRIES = 1000;
/** A continuation token is this and the last name of its page, in Base64. So the state need not remember tokens. */
const TOKEN_PREFIX = "after-";
const OWNER = xmlElement("Owner", xmlFields({ ID: "owner" }));

/** An object, or a common prefix of several keys. */
type Entry = StoredObject | { readonly name: string };

interface Page {
  readonly entries: readonly Entry[];
  /** The last name of the page, if more follow. */
  readonly resumeAfter: string | undefined;
}

export function listObjects({ query }: S3Request, bucket: Bucket): HttpReply {
  const invalid = invalidParameterReply(query);
  if (invalid) return invalid;
  const marker = query.get("marker") ?? "";
  const page = pageAfter(marker, bucket, query);
  const next = query.get("delimiter") ? page.resumeAfter : undefined;
  const fields = xmlFields({ Marker: encodeName(marker, query), NextMarker: encodeName(next, query) });
  return listReply({ bucket, query, page, fields, hasOwners: true });
}

export function listObjectsV2({ query }: S3Request, bucket: Bucket): HttpReply {
  const invalid = invalidParameterReply(query);
  if (invalid) return invalid;
  const token = query.get("continuation-token") ?? undefined;
  if (token !== undefined && !token.startsWith(TOKEN_PREFIX))
    return refusal("InvalidArgument", "The continuation token is invalid.");
  const startAfter = token === undefined ? query.get("start-after") || undefined : undefined;
  const after = token ? Buffer.from(token.slice(TOKEN_PREFIX.length), "base64url").toString() : startAfter;
  const page = pageAfter(after ?? "", bucket, query);
  const fields = xmlFields({
    KeyCount: page.entries.length,
    StartAfter: encodeName(startAfter, query),
    ContinuationToken: token,
    NextContinuationToken:
      page.resumeAfter && TOKEN_PREFIX + Buffer.from(page.resumeAfter).toString("base64url"),
  });
  return listReply({ bucket, query, page, fields, hasOwners: query.get("fetch-owner") === "true" });
}

function invalidParameterReply(query: URLSearchParams): HttpReply | undefined {
  if (!/^\d+$/.test(query.get("max-keys") ?? "0"))
    return refusal("InvalidArgument", "max-keys must be a whole number that is not negative.");
  if ((query.get("encoding-type") ?? "url") !== "url")
    return refusal("InvalidArgument", "encoding-type must be url.");
  return undefined;
}

const maxKeysOf = (query: URLSearchParams): number => Number(query.get("max-keys") ?? MAX_PAGE_ENTRIES);

const encodeName = (name: string | undefined, query: URLSearchParams): string | undefined =>
  name && query.has("encoding-type") ? encodeKey(name) : name;

function pageAfter(after: string, { objects }: Bucket, query: URLSearchParams): Page {
  const prefix = query.get("prefix") ?? "";
  const delimiter = query.get("delimiter") ?? "";
  const all: Entry[] = [];
  for (const object of objects.filter(({ name }) => name.startsWith(prefix))) {
    const cut = delimiter === "" ? -1 : object.name.indexOf(delimiter, prefix.length);
    const entry = cut < 0 ? object : { name: object.name.slice(0, cut + delimiter.length) };
    if (entry.name !== all.at(-1)?.name && compareNames(entry.name, after) > 0) all.push(entry);
  }
  const entries = all.slice(0, Math.min(maxKeysOf(query), MAX_PAGE_ENTRIES));
  return { entries, resumeAfter: entries.length < all.length ? entries.at(-1)?.name : undefined };
}

interface Listing {
  readonly bucket: Bucket;
  readonly query: URLSearchParams;
  readonly page: Page;
  /** The XML that only one version of the operation has. */
  readonly fields: string;
  readonly hasOwners: boolean;
}

function listReply({ bucket, query, page, fields, hasOwners }: Listing): HttpReply {
  const commonFields = xmlFields({
    Name: bucket.name,
    Prefix: encodeName(query.get("prefix") ?? "", query),
    Delimiter: encodeName(query.get("delimiter") || undefined, query),
    MaxKeys: maxKeysOf(query),
    EncodingType: query.get("encoding-type") ?? undefined,
    IsTruncated: page.resumeAfter !== undefined,
  });
  const contents = page.entries
    .filter((entry) => "etag" in entry)
    .map((object) => xmlElement("Contents", objectFields(object, query), hasOwners ? OWNER : ""));
  const prefixes = page.entries
    .filter((entry) => !("etag" in entry))
    .map(({ name }) => xmlElement("CommonPrefixes", xmlFields({ Prefix: encodeName(name, query) })));
  return xmlReply(200, xmlElement("ListBucketResult", commonFields, fields, ...contents, ...prefixes));
}

function objectFields(object: StoredObject, query: URLSearchParams): string {
  return xmlFields({
    Key: encodeName(object.name, query),
    LastModified: new Date(1000 * object.modifiedSeconds).toISOString(),
    ETag: object.etag,
    ChecksumAlgorithm: object.checksum?.algorithm.toUpperCase(),
    Size: object.body.length,
    StorageClass: object.headers["x-amz-storage-class"] ?? "STANDARD",
  });
}
