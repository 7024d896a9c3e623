/** Undoes the content encoding `aws-chunked`, in which SDKs send a stream with its checksum at the end. */

import type { HttpRequest } from "../service.ts";

export const CHUNK_HEADERS = ["x-amz-decoded-content-length", "x-amz-trailer"];

/**
 * The same request as if it had been sent in one piece, with its trailers among its headers. Returns `undefined` if the chunks are
 * malformed. Signatures of chunks are not verified.
 */
export function joinChunks<Request extends HttpRequest>(request: Request): Request | undefined {
  const { "content-encoding": encoding = "", ...others } = request.headers;
  const headers: { [name: string]: string } = others;
  const encodings = encoding.split(",").map((name) => name.trim());
  const declaredLength = headers["x-amz-decoded-content-length"];
  if (!encodings.includes("aws-chunked") && declaredLength === undefined) return request;

  const chunks = readChunks(request.body);
  if (chunks === undefined) return undefined;
  if (declaredLength !== undefined && Number(declaredLength) !== chunks.body.length) return undefined;
  for (const [, name, value] of chunks.trailers.matchAll(/^([\w-]+):(.*)$/gm))
    if (name !== "x-amz-trailer-signature") headers[name!.toLowerCase()] = value!.trim();
  const remaining = encodings.filter((name) => name !== "aws-chunked").join(",");
  if (remaining !== "") headers["content-encoding"] = remaining;
  return { ...request, headers, body: chunks.body };
}

function readChunks(encoded: string): { body: string; trailers: string } | undefined {
  const sizeLine = /([\da-f]+)(?:;.*)?\r\n/iy;
  let body = "";
  for (let line = sizeLine.exec(encoded); line !== null; line = sizeLine.exec(encoded)) {
    const start = sizeLine.lastIndex;
    const end = start + Number.parseInt(line[1]!, 16);
    if (end === start) return { body, trailers: encoded.slice(start) };
    if (!encoded.startsWith("\r\n", end)) break;
    body += encoded.slice(start, end);
    sizeLine.lastIndex = end + "\r\n".length;
  }
  return undefined;
}
