/** What servers and clients send each other, as `runtime/server.c` lays it out. */

import type { LogEntry } from "../../../src/systems/language/load.ts";

/** By the number that a datagram begins with. */
const TYPES = ["pull", "pulled", "push", "pushed", "prepare", "promise", "accept", "accepted"] as const;
const BODY = 8;

/** How many bytes a method and its arguments have in a log. */
export const TEXT_SIZE = 116;
/** Of an entry, with its ballot and the number of the request before the text, and the client behind it. */
const ENTRY_SIZE = 12 + TEXT_SIZE;
/** How many entries a log has room for: it is sent whole, in a datagram of up to 65,507 bytes. */
export const LOG_CAPACITY = Math.floor((65_507 - BODY - 12) / ENTRY_SIZE);

/** Enough of a datagram between servers to tell it from others. */
export interface Datagram {
  readonly type: (typeof TYPES)[number];
  readonly from: number;
  readonly ballot: number;
  /** Of a log, or of what of it was accepted. */
  readonly length: number;
}

export function datagramOf(bytes: Buffer): Datagram {
  const type = TYPES[bytes.readUInt32LE(0)]!;
  const length = type === "prepare" ? 0 : bytes.readUInt32LE(BODY + 4);
  return { type, from: bytes.readUInt32LE(4), ballot: bytes.readUInt32LE(BODY), length };
}

export function pullDatagram(client: number, number: number): Buffer {
  const bytes = Buffer.alloc(BODY + 8);
  bytes.writeUInt32LE(TYPES.indexOf("pull"), 0);
  bytes.writeUInt32LE(number, BODY);
  bytes.writeUInt16LE(client, BODY + 4);
  return bytes;
}

/** With ballot 0, whichever the server leads will do.  @throws Error if the text is too long */
export function pushDatagram(ballot: number, { client, number, text }: LogEntry): Buffer {
  if (Buffer.byteLength(text) > TEXT_SIZE)
    throw new Error(`a log has room for ${TEXT_SIZE} bytes of a method, and not for ${text}`);
  const bytes = Buffer.alloc(BODY + ENTRY_SIZE);
  bytes.writeUInt32LE(TYPES.indexOf("push"), 0);
  bytes.writeUInt32LE(ballot, BODY);
  bytes.writeUInt32LE(number, BODY + 4);
  bytes.write(text, BODY + 8);
  bytes.writeUInt16LE(client, BODY + 8 + TEXT_SIZE);
  return bytes;
}

/** What a server answers a client: to which pull or push, and a log. */
export interface Reply {
  readonly type: "pulled" | "pushed";
  readonly number: number;
  /** 0 if the server does not lead the ballot that was pulled. */
  readonly ballot: number;
  readonly log: readonly LogEntry[];
  /** Whether the log has no room for another entry. */
  readonly isFull: boolean;
}

export function readReply(bytes: Buffer): Reply {
  const [number, ballot, length] = [0, 4, 8].map((at) => bytes.readUInt32LE(BODY + at));
  const log = Array.from({ length: length! }, (_, i) => entryAt(bytes, BODY + 12 + i * ENTRY_SIZE));
  return {
    type: TYPES[bytes.readUInt32LE(0)] as Reply["type"],
    number: number!,
    ballot: ballot!,
    // A new leader appends what is nobody's.
    log: log.filter(({ number }) => number > 0),
    isFull: length === LOG_CAPACITY,
  };
}

function entryAt(bytes: Buffer, at: number): LogEntry {
  const text = bytes.toString("utf8", at + 8, at + 8 + TEXT_SIZE);
  return {
    client: bytes.readUInt16LE(at + 8 + TEXT_SIZE),
    number: bytes.readUInt32LE(at + 4),
    text: text.replace(/\0+$/, ""),
  };
}
