/** The checksums that clients send with a body, and that S3 verifies and keeps. */

import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";
import { unsupported } from "./replies.ts";
import type { Checksum, HttpHeaders } from "./state.ts";

const hashBy = (name: string) => (bytes: Buffer) => createHash(name).update(bytes).digest();

/** A reflected CRC that begins and ends by inverting all bits. `polynomial` is reflected too. */
function crcBy(polynomial: bigint, widthBytes: number): (bytes: Buffer) => Buffer {
  const ones = (1n << BigInt(8 * widthBytes)) - 1n;
  return (bytes) => {
    let crc = ones;
    for (const byte of bytes) {
      crc ^= BigInt(byte);
      for (let bit = 0; bit < 8; bit++) crc = (crc >> 1n) ^ (crc & 1n ? polynomial : 0n);
    }
    return bigEndian(crc ^ ones, widthBytes);
  };
}

const bigEndian = (value: bigint | number, widthBytes: number): Buffer =>
  Buffer.from(value.toString(16).padStart(2 * widthBytes, "0"), "hex");

const ALGORITHMS = new Map<string, (bytes: Buffer) => Buffer>([
  ["crc32", (bytes) => bigEndian(crc32(bytes), 4)],
  ["crc32c", crcBy(0x82f63b78n, 4)],
  ["crc64nvme", crcBy(0x9a6c9329ac4bc9b5n, 8)],
  ...["md5", "sha1", "sha256", "sha512"].map((name) => [name, hashBy(name)] as const),
]);

const headerOf = (algorithm: string): string => `x-amz-checksum-${algorithm}`;

/** The headers by which a request may tell the checksum of its body. */
export const CHECKSUM_HEADERS = ["x-amz-sdk-checksum-algorithm", ...[...ALGORITHMS.keys()].map(headerOf)];

/** @param algorithm in lower case */
export function computeChecksum(algorithm: string, body: string): Checksum {
  const digest = ALGORITHMS.get(algorithm);
  if (digest === undefined) throw unsupported(`the checksum ${algorithm}`);
  return { algorithm, value: digest(Buffer.from(body, "latin1")).toString("base64") };
}

/** The checksum that a request claims for its body, apart from `Content-MD5`. */
export function claimedChecksum(headers: HttpHeaders): Checksum | undefined {
  const algorithm = [...ALGORITHMS.keys()].find((name) => headers[headerOf(name)] !== undefined);
  return algorithm === undefined ? undefined : { algorithm, value: headers[headerOf(algorithm)]! };
}

/** Whether a body has the checksums that the headers claim. */
export function hasClaimedChecksums(body: string, headers: HttpHeaders): boolean {
  const isRight = (algorithm: string, claimed: string | undefined): boolean =>
    claimed === undefined || claimed === computeChecksum(algorithm, body).value;
  return (
    isRight("md5", headers["content-md5"]) &&
    [...ALGORITHMS.keys()].every((algorithm) => isRight(algorithm, headers[headerOf(algorithm)]))
  );
}

/** The headers by which a reply tells the checksum of an object. */
export const checksumHeaders = (checksum: Checksum | undefined): HttpHeaders =>
  checksum ? { [headerOf(checksum.algorithm)]: checksum.value, "x-amz-checksum-type": "FULL_OBJECT" } : {};
