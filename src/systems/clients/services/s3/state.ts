/**
 * The state of S3. Buckets and objects are in sorted arrays, since a JavaScript object would put the key `10` before the key `!`,
 * and would treat `__proto__` specially.
 */

import { createHash } from "node:crypto";
import type { HttpRequest } from "../service.ts";

export type HttpHeaders = HttpRequest["headers"];

export interface S3State {
  /** Sorted by name. */
  readonly buckets: Bucket[];
}

export interface Bucket {
  readonly name: string;
  /** Sorted by name. */
  readonly objects: StoredObject[];
}

/** What a client gives to an object. */
export interface ObjectContents {
  /** One character for each byte. */
  readonly body: string;
  /** Those that a read returns: the content type, the user's metadata and the like. */
  readonly headers: HttpHeaders;
  readonly checksum?: Checksum | undefined;
}

export interface Checksum {
  /** In lower case, as in `crc32`. */
  readonly algorithm: string;
  /** In Base64. */
  readonly value: string;
}

export interface StoredObject extends ObjectContents {
  /** Its key. */
  readonly name: string;
  /** The MD5 of the body, in double quotes. Equal bodies have equal ETags, so `If-Match` misses a change that has been undone. */
  readonly etag: string;
  /** Since 1970. S3 keeps no fractions. */
  readonly modifiedSeconds: number;
}

export const METADATA_PREFIX = "x-amz-meta-";
const MAX_KEY_BYTES = 1024;

export const isValidKey = (key: string): boolean => key !== "" && Buffer.byteLength(key) <= MAX_KEY_BYTES;

export function createObject(key: string, contents: ObjectContents, nowMilliseconds: number): StoredObject {
  const { body, checksum } = contents;
  const headers = Object.entries({ "content-type": "binary/octet-stream", ...contents.headers });
  return {
    name: key,
    body,
    etag: `"${createHash("md5").update(body, "latin1").digest("hex")}"`,
    headers: Object.fromEntries(headers.sort(([a], [b]) => compareNames(a, b))),
    modifiedSeconds: Math.floor(nowMilliseconds / 1000),
    ...(checksum && { checksum }),
  };
}

/** The user's metadata, without the prefix of their headers. */
export function metadataOf({ headers }: { readonly headers: HttpHeaders }): HttpHeaders {
  const own = Object.entries(headers).filter(([name]) => name.startsWith(METADATA_PREFIX));
  return Object.fromEntries(own.map(([name, value]) => [name.slice(METADATA_PREFIX.length), value]));
}

/** S3 sorts by the bytes of UTF-8. JavaScript's own order differs from that for characters such as emoji. */
export const compareNames = (a: string, b: string): number => Buffer.compare(Buffer.from(a), Buffer.from(b));

interface Named {
  readonly name: string;
}

export function findNamed<Entry extends Named>(entries: readonly Entry[], name: string): Entry | undefined {
  return entries.find((entry) => entry.name === name);
}

/** Puts an entry at its place in a sorted array, instead of any other of its name. */
export function storeNamed<Entry extends Named>(entries: Entry[], entry: Entry): void {
  removeNamed(entries, entry.name);
  const next = entries.findIndex(({ name }) => compareNames(name, entry.name) > 0);
  entries.splice(next < 0 ? entries.length : next, 0, entry);
}

export function removeNamed(entries: Named[], name: string): void {
  const index = entries.findIndex((entry) => entry.name === name);
  if (index >= 0) entries.splice(index, 1);
}
