/**
 * Writes and reads checkpoint files, which hold a snapshot of a search and its identity.
 *
 * The layout: a magic word, the format number, the length of the header, the header as JSON, and the SHA-256 of all
 * that; then the parts of the snapshot as they are in memory, and their SHA-256. A truncated or damaged file is
 * refused.
 */

import { createHash } from "node:crypto";
import { closeSync, fstatSync, openSync, readSync, statSync } from "node:fs";
import { type FileHandle, open, rename, rm } from "node:fs/promises";
import { dirname } from "node:path";
import type {
  SearchSnapshot,
  SnapshotHeader,
  SnapshotRestoreTarget,
} from "../../../search/explore/checkpoints/snapshot.ts";
import { UsageError } from "../process/usage-error.ts";
import type { ExternalInputDigest } from "./input.ts";

/** Identifies a search. A run can resume a checkpoint only if all of this but the version is the same. */
export interface SearchIdentity {
  /** The version of Muchado that wrote it. The number of the format decides whether another one can read it. */
  readonly version: string;
  readonly model: string;
  /** See `modelDigest`. */
  readonly code: string;
  /** Digests of the bytes of the harnesses that a toolchain has built, and of the packages of those in JavaScript. Earlier releases did not record them. */
  readonly executables?: readonly string[];
  /** What the model read besides its code; see `externalInputsOf`. Absent if that is not known, as in earlier releases. */
  readonly inputs?: readonly ExternalInputDigest[];
  /** A digest of how states are laid out. */
  readonly layout: string;
  readonly bounds: { readonly [name: string]: number };
  readonly faults: { readonly [name: string]: number };
  readonly properties: readonly string[];
  /** Names of the ids that were treated as interchangeable, by group. */
  readonly interchangeable: readonly (readonly string[])[];
  /** The sites at which they were exchanged, if that was not everywhere. */
  readonly sites?: readonly string[];
  /** Whether dead values were reset. The snapshot has the rules. */
  readonly resetsDead?: true;
  /** Whether the search omits steps that no client can observe; see `Model.whole`. */
  readonly leavesOut?: true;
  /** Whether the search began in the first release, which kept locals of this program that are forgotten now. */
  readonly keepsDeadLocals?: true;
  /** `2 of 3`, in a search on several machines. */
  readonly partition?: string;
}

interface Header {
  readonly identity: SearchIdentity;
  readonly snapshot: SnapshotHeader;
  /** Length of each part. */
  readonly bytes: readonly number[];
}

const MAGIC = "MUCHADO\n";
const FORMAT = 4;
/** Format 3 has the same frame; `old-formats` converts its contents. */
const READABLE = [3, FORMAT];
const PREFIX_BYTES = 16;
const DIGEST_BYTES = 32;
const MAX_HEADER_BYTES = 2 ** 28;
/** The size of one copy. Shared memory must be copied before it can be written to a file. */
const CHUNK_BYTES = 2 ** 22;

type Part = SearchSnapshot["parts"][number];

/** Writes a checkpoint atomically.  @throws NodeJS.ErrnoException */
export async function writeCheckpoint(
  path: string,
  identity: SearchIdentity,
  snapshot: SearchSnapshot,
): Promise<void> {
  const partial = `${path}.partial`;
  try {
    const file = await open(partial, "w");
    try {
      await writeAll(file, identity, snapshot);
      await file.sync();
    } finally {
      await file.close();
    }
    await rename(partial, path);
    await syncFolder(dirname(path));
  } catch (error) {
    await rm(partial, { force: true });
    throw error;
  }
}

async function writeAll(
  file: FileHandle,
  identity: SearchIdentity,
  { header, parts }: SearchSnapshot,
): Promise<void> {
  const bytes = parts.map(({ byteLength }) => byteLength);
  const text = Buffer.from(JSON.stringify({ identity, snapshot: header, bytes } satisfies Header));
  const prefix = Buffer.alloc(PREFIX_BYTES);
  prefix.write(MAGIC, "latin1");
  prefix.writeUInt32LE(FORMAT, 8);
  prefix.writeUInt32LE(text.length, 12);
  const opening = Buffer.concat([prefix, text]);
  await writeBytes(file, opening);
  await writeBytes(file, createHash("sha256").update(opening).digest());
  const hash = createHash("sha256");
  for (const chunk of chunksOf(parts)) {
    hash.update(chunk);
    await writeBytes(file, chunk);
  }
  await writeBytes(file, hash.digest());
}

/** Repeats the write until all bytes are written. */
async function writeBytes(file: FileHandle, bytes: Uint8Array): Promise<void> {
  for (let at = 0; at < bytes.length;) {
    const { bytesWritten } = await file.write(bytes, at);
    at += bytesWritten;
  }
}

/** A rename survives a crash only once its folder is synced. Some systems cannot sync folders. */
async function syncFolder(path: string): Promise<void> {
  try {
    const folder = await open(path, "r");
    await folder.sync().finally(() => folder.close());
  } catch {}
}

/** Whether the file begins with the magic word. It may still be damaged.  @throws NodeJS.ErrnoException */
export function looksLikeCheckpoint(path: string): boolean {
  if (!statSync(path).isFile()) return false;
  const file = openSync(path, "r");
  try {
    const start = Buffer.alloc(MAGIC.length);
    readSync(file, start);
    return start.toString("latin1") === MAGIC;
  } finally {
    closeSync(file);
  }
}

/** Reads the header of a checkpoint at once, and its parts on demand. */
export class CheckpointReader {
  readonly format: number;
  readonly identity: SearchIdentity;
  readonly snapshot: SnapshotHeader;
  readonly #path: string;
  readonly #start: number;
  readonly #bytes: readonly number[];

  /** @throws UsageError if the file is not a checkpoint, or is damaged. */
  constructor(path: string) {
    this.#path = path;
    const file = this.#open();
    try {
      const { size } = fstatSync(file);
      const prefix = this.#read(file, PREFIX_BYTES, 0);
      if (prefix.toString("latin1", 0, MAGIC.length) !== MAGIC) this.#refuse("it is not a checkpoint");
      const format = prefix.readUInt32LE(8);
      if (!READABLE.includes(format))
        this.#refuse(`its format is number ${format}, and this version reads ${READABLE.join(" and ")}`);
      const length = prefix.readUInt32LE(12);
      if (length > Math.min(size, MAX_HEADER_BYTES)) this.#refuse(NOT_WHOLE);
      const text = this.#read(file, length, PREFIX_BYTES);
      const digest = this.#read(file, DIGEST_BYTES, PREFIX_BYTES + length);
      if (!createHash("sha256").update(prefix).update(text).digest().equals(digest)) this.#refuse(NOT_WHOLE);
      const { identity, snapshot, bytes } = JSON.parse(text.toString()) as Header;
      this.format = format;
      this.identity = identity;
      this.snapshot = snapshot;
      this.#bytes = bytes;
      this.#start = PREFIX_BYTES + length + DIGEST_BYTES;
      const end = bytes.reduce((sum, part) => sum + part, this.#start) + DIGEST_BYTES;
      if (size !== end) this.#refuse(NOT_WHOLE);
    } finally {
      closeSync(file);
    }
  }

  /** Reads the stored parts into `parts`, in order.  @throws UsageError if they are damaged. */
  fill(parts: readonly SnapshotRestoreTarget[]): void {
    if (parts.map(({ byteLength }) => byteLength).join() !== this.#bytes.join()) this.#refuse(NOT_WHOLE);
    const file = this.#open();
    try {
      const hash = createHash("sha256");
      let at = this.#start;
      for (const part of parts) {
        for (let from = 0; from < part.byteLength; from += CHUNK_BYTES) {
          const chunk = this.#read(file, Math.min(CHUNK_BYTES, part.byteLength - from), at);
          part.set(elementsOf(chunk, part), from / part.BYTES_PER_ELEMENT);
          hash.update(chunk);
          at += chunk.length;
        }
      }
      if (!hash.digest().equals(this.#read(file, DIGEST_BYTES, at))) this.#refuse(NOT_WHOLE);
    } finally {
      closeSync(file);
    }
  }

  #open(): number {
    try {
      return openSync(this.#path, "r");
    } catch (error) {
      return this.#refuse(`it cannot be read (${(error as Error).message})`);
    }
  }

  #read(file: number, length: number, position: number): Buffer {
    const buffer = Buffer.alloc(length);
    try {
      for (let at = 0; at < length;) {
        const count = readSync(file, buffer, at, length - at, position + at);
        if (count === 0) this.#refuse(NOT_WHOLE);
        at += count;
      }
    } catch (error) {
      if (error instanceof UsageError) throw error;
      this.#refuse(`it cannot be read (${(error as Error).message})`);
    }
    return buffer;
  }

  #refuse(why: string): never {
    throw new UsageError(`${this.#path}: ${why}`);
  }
}

const NOT_WHOLE = "the checkpoint is cut short or damaged; nothing in it is used";

function elementsOf(
  { buffer, byteOffset, byteLength }: Uint8Array,
  { BYTES_PER_ELEMENT }: SnapshotRestoreTarget,
): Int32Array | Uint16Array {
  const length = byteLength / BYTES_PER_ELEMENT;
  return BYTES_PER_ELEMENT === 4
    ? new Int32Array(buffer, byteOffset, length)
    : new Uint16Array(buffer, byteOffset, length);
}

/** Copies one piece at a time: a part may be larger than memory. */
function* chunksOf(parts: readonly Part[]): Generator<Uint8Array> {
  for (const part of parts) {
    const step = CHUNK_BYTES / part.BYTES_PER_ELEMENT;
    for (let at = 0; at < part.length; at += step) yield new Uint8Array(part.slice(at, at + step).buffer);
  }
}
