/** Decodes the bytes of a text file, and detects their encoding and compression. */

import { isUtf8 } from "node:buffer";
import { gunzipSync } from "node:zlib";

const SAMPLE_BYTES = 1000;

/**
 * Decodes UTF-8 or UTF-16, gzipped or not, and drops a byte-order mark.
 * @throws Error that says why the bytes are not text
 */
export function decodeText(bytes: Uint8Array, { maxBytes }: { readonly maxBytes: number }): string {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return decodeText(decompress(bytes, maxBytes), { maxBytes });
  const encoding = encodingOf(bytes);
  if (encoding !== "utf-8") return new TextDecoder(encoding).decode(bytes);
  if (!isUtf8(bytes)) throw new Error(`line ${firstOther(bytes)} is not UTF-8`);
  return new TextDecoder().decode(bytes);
}

function decompress(bytes: Uint8Array, maxBytes: number): Uint8Array {
  try {
    return gunzipSync(bytes, { maxOutputLength: maxBytes });
  } catch (error) {
    const isLarge = (error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE";
    throw new Error(isLarge ? tooLargeMessage(maxBytes) : "it cannot be unpacked: it is cut or damaged");
  }
}

/** The message for a file that exceeds `maxBytes`. */
export function tooLargeMessage(maxBytes: number): string {
  return `it has more than ${maxBytes / 2 ** 20} MiB`;
}

/** Detects the encoding by the byte-order mark, or else by the zero byte that UTF-16 has in each common character. */
function encodingOf(bytes: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  const sample = bytes.subarray(0, SAMPLE_BYTES);
  const hasZeros = (from: number): boolean =>
    sample.length > 1 && sample.every((byte, at) => at % 2 !== from || byte === 0);
  if (hasZeros(1)) return "utf-16le";
  return hasZeros(0) ? "utf-16be" : "utf-8";
}

/** The number of the first line that is not UTF-8. A newline is a byte of its own, so lines can be looked at one by one. */
function firstOther(bytes: Uint8Array): number {
  let line = 1;
  for (let start = 0; ; line++) {
    const end = bytes.indexOf(10, start);
    if (end < 0 || !isUtf8(bytes.subarray(start, end))) return line;
    start = end + 1;
  }
}
