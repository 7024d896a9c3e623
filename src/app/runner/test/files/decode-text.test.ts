import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { decodeText } from "../../files/decode-text.ts";

const most = { maxBytes: 1000 };
const text = '{"value": "é漢𝄞"}\r\n';

describe("the text of a file", () => {
  test.each([
    ["UTF-8", Buffer.from(text)],
    ["UTF-8 with a mark", Buffer.from(`\uFEFF${text}`)],
    ["UTF-16 with a mark", Buffer.from(`\uFEFF${text}`, "utf16le")],
    ["UTF-16 with a mark and the other order of bytes", Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
    ["gzip", gzipSync(text)],
    ["gzip of UTF-16", gzipSync(Buffer.from(`\uFEFF${text}`, "utf16le"))],
  ])("is the same in %s", (_, bytes) => {
    expect(decodeText(bytes, most)).toBe(text);
  });

  test("is recognized as UTF-16 without a byte order mark if its characters are ASCII", () => {
    const common = '{"value": 1}';
    expect(decodeText(Buffer.from(common, "utf16le"), most)).toBe(common);
    expect(decodeText(Buffer.from(common, "utf16le").swap16(), most)).toBe(common);
  });

  test("is refused where it is in another encoding, cut or too large", () => {
    expect(() => decodeText(Buffer.from("a\nb\xe9", "latin1"), most)).toThrow("line 2 is not UTF-8");
    const packed = gzipSync("x".repeat(2000));
    expect(() => decodeText(packed.subarray(0, 20), most)).toThrow("it is cut or damaged");
    expect(() => decodeText(packed, { maxBytes: 2 ** 20 / 1024 })).toThrow("it has more than");
  });
});
