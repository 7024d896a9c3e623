/** Reads a jar: its files, and which further entries of the class path it asks for. */

import { readFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import { inflateRawSync } from "node:zlib";

/** The paths in the `Class-Path` of a jar's manifest. They need not exist. */
export function manifestClassPathOf(jar: string): string[] {
  const [mainSection] = manifestIn(readFileSync(jar)).split(/\r?\n\r?\n/);
  // A line that begins with a space goes on with the previous one.
  const lines = mainSection!.replaceAll(/\r?\n /g, "");
  const references = /^Class-Path: (.*)/im.exec(lines)?.[1]?.match(/\S+/g) ?? [];
  return references.flatMap((reference) => {
    try {
      return fileURLToPath(new URL(reference, pathToFileURL(jar)));
    } catch {
      // It is no URL of a local file.
      return [];
    }
  });
}

/** The names and contents of the files in a jar; `undefined` unless it is a plain zip file, without a prefix or 64-bit sizes. */
export function filesInJar(jar: string): [name: string, contents: Buffer][] | undefined {
  const zip = readFileSync(jar);
  const end = zip.lastIndexOf(END.signature, "latin1");
  if (end < 0 || end + END.length > zip.length) return undefined;
  const files: [string, Buffer][] = [];
  let at = zip.readUInt32LE(end + END.directory);
  while (at + CENTRAL.name <= end && zip.readUInt32LE(at) === CENTRAL.signature) {
    const central = zip.subarray(at);
    const nameEnd = CENTRAL.name + central.readUInt16LE(CENTRAL.nameLength);
    const name = central.toString("utf8", CENTRAL.name, nameEnd);
    const contents = contentsOf(zip, central);
    if (contents === undefined) return undefined;
    if (!name.endsWith("/")) files.push([name, contents]);
    at += nameEnd + central.readUInt16LE(CENTRAL.extraLength) + central.readUInt16LE(CENTRAL.commentLength);
  }
  return at === end ? files : undefined;
}

const MANIFEST = "META-INF/MANIFEST.MF";

/** The two headers that a zip file has for each of its files, and its last record, with the offsets of their fields. */
const CENTRAL = {
  signature: 0x02014b50,
  method: 10,
  size: 20,
  nameLength: 28,
  extraLength: 30,
  commentLength: 32,
  local: 42,
  name: 46,
};
const LOCAL = { signature: 0x04034b50, nameLength: 26, extraLength: 28, name: 30 };
const END = { signature: "PK\x05\x06", directory: 16, length: 22 };
const STORED = 0;

/** An empty text if there is none. */
function manifestIn(zip: Buffer): string {
  const central = centralHeaderIn(zip);
  return (central && contentsOf(zip, central)?.toString()) ?? "";
}

/** The file that a central header describes, unless it cannot be read. */
function contentsOf(zip: Buffer, central: Buffer): Buffer | undefined {
  const local = zip.subarray(central.readUInt32LE(CENTRAL.local));
  if (local.length < LOCAL.name || local.readUInt32LE() !== LOCAL.signature) return undefined;
  const start = LOCAL.name + local.readUInt16LE(LOCAL.nameLength) + local.readUInt16LE(LOCAL.extraLength);
  const bytes = local.subarray(start, start + central.readUInt32LE(CENTRAL.size));
  try {
    return central.readUInt16LE(CENTRAL.method) === STORED ? bytes : inflateRawSync(bytes);
  } catch {
    return undefined;
  }
}

/** The directory is at the end. Other names in it can contain that of the manifest. */
function centralHeaderIn(zip: Buffer): Buffer | undefined {
  for (let at = zip.lastIndexOf(MANIFEST); at >= CENTRAL.name; at = zip.lastIndexOf(MANIFEST, at - 1)) {
    const header = zip.subarray(at - CENTRAL.name);
    const isHeader = header.readUInt32LE() === CENTRAL.signature;
    if (isHeader && header.readUInt16LE(CENTRAL.nameLength) === MANIFEST.length) return header;
  }
  return undefined;
}
