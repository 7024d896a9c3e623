/** Reads which further entries of the class path a jar asks for. */

import { readFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import { inflateRawSync } from "node:zlib";

/** The paths in the `Class-Path` of a jar's manifest. They need not exist. */
export function classPathOf(jar: string): string[] {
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

const MANIFEST = "META-INF/MANIFEST.MF";

/** The two headers that a zip file has for each of its files, with the offsets of their fields. */
const CENTRAL = { signature: 0x02014b50, method: 10, size: 20, nameLength: 28, local: 42, name: 46 };
const LOCAL = { signature: 0x04034b50, nameLength: 26, extraLength: 28, name: 30 };
const STORED = 0;

/** An empty text if there is none. */
function manifestIn(zip: Buffer): string {
  const central = centralHeaderIn(zip);
  const local = central && zip.subarray(central.readUInt32LE(CENTRAL.local));
  if (!local || local.length < LOCAL.name || local.readUInt32LE() !== LOCAL.signature) return "";
  const start = LOCAL.name + local.readUInt16LE(LOCAL.nameLength) + local.readUInt16LE(LOCAL.extraLength);
  const bytes = local.subarray(start, start + central.readUInt32LE(CENTRAL.size));
  return (central.readUInt16LE(CENTRAL.method) === STORED ? bytes : inflateRawSync(bytes)).toString();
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
