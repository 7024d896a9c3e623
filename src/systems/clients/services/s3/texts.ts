/** The few words by which a trace shows S3's requests, replies and objects. */

import type { HttpReply } from "../service.ts";
import type { S3Request } from "./address.ts";
import { decodePath, decodeUtf8, xmlContents, xmlTexts } from "./encodings.ts";
import { operationNameOf } from "./operations.ts";
import { type HttpHeaders, metadataOf, type StoredObject } from "./state.ts";
import { COPY_SOURCE } from "./write-object.ts";

const MAX_EXCERPT_CHARACTERS = 40;
const SHOWN_ETAG_DIGITS = 6;

/** As in `PutObject locks/l if absent`. It also describes a request that is not modelled. */
export function requestText(request: S3Request): string {
  const { method, bucket, key, query, headers, body } = request;
  const name = operationNameOf(request);
  const path = key || query.get("prefix");
  const source = headers[COPY_SOURCE];
  const words = [
    name ?? method,
    path ? `${bucket}/${path}` : bucket,
    name === "DeleteObjects" && excerpt(xmlTexts(decodeUtf8(body), "Key").join(", ")),
    query.has("continuation-token") && "continued",
    headers.range,
    ...conditionTexts(headers, ""),
    source && `from ${decodePath(source) ?? source}`,
    ...conditionTexts(headers, `${COPY_SOURCE}-`),
  ];
  return words.filter(Boolean).join(" ");
}

/** As in `ok` or `412 PreconditionFailed`. That of a read is the start of what it has read. */
export function replyText(request: S3Request, { status, headers, body }: HttpReply): string {
  const text = decodeUtf8(body);
  if (status === 304) return "304 NotModified";
  if (status >= 300) return [status, ...xmlTexts(text, "Code")].join(" ");
  switch (operationNameOf(request)) {
    case "GetObject":
      return bodyText(body);
    case "HeadObject":
      return etagText(headers.etag ?? "");
    case "ListObjects":
    case "ListObjectsV2": {
      const prefixes = xmlContents(text, "CommonPrefixes").flatMap((xml) => xmlTexts(xml, "Prefix"));
      const isEncoded = request.query.has("encoding-type");
      const names = [...xmlTexts(text, "Key"), ...prefixes].map((name) =>
        isEncoded ? decodePath(name) : name,
      );
      const more = xmlTexts(text, "IsTruncated").includes("true") ? " and more" : "";
      return `[${excerpt(names.join(", "))}]${more}`;
    }
    case "DeleteObjects": {
      const failed = xmlContents(text, "Error").flatMap((xml) => xmlTexts(xml, "Key"));
      return failed.length === 0 ? "ok" : `failed for ${excerpt(failed.join(", "))}`;
    }
    default:
      return "ok";
  }
}

/** The start of an object's body, its metadata, and the start of its ETag, by which conditions name it. */
export function objectText(object: StoredObject): string {
  const metadata = Object.entries(metadataOf(object)).map(([name, value]) => `${name}=${excerpt(value)}`);
  return `${bodyText(object.body)} (${[...metadata, etagText(object.etag)].join(", ")})`;
}

function conditionTexts(headers: HttpHeaders, prefix: string): (string | undefined)[] {
  const match = headers[`${prefix}if-match`];
  const noneMatch = headers[`${prefix}if-none-match`];
  return [
    match && (match === "*" ? "if present" : `if ${etagText(match)}`),
    noneMatch && (noneMatch === "*" ? "if absent" : `unless ${etagText(noneMatch)}`),
    headers[`${prefix}if-modified-since`] && "if modified",
    headers[`${prefix}if-unmodified-since`] && "if unmodified",
  ];
}

const etagText = (etag: string): string => `ETag ${etag.replaceAll('"', "").slice(0, SHOWN_ETAG_DIGITS)}`;

/** JSON stands as it is, other text in quotes, and of anything else only the length is shown. */
function bodyText(bytes: string): string {
  const text = decodeUtf8(bytes);
  if (/[^\P{Cc}\t\r\n]|\ufffd/u.test(text)) return bytes.length === 1 ? "1 byte" : `${bytes.length} bytes`;
  return /^[[{"]/.test(text) ? excerpt(text.replace(/\s*[\r\n]\s*/g, " ")) : JSON.stringify(excerpt(text));
}

function excerpt(text: string): string {
  const characters = [...text];
  return characters.length > MAX_EXCERPT_CHARACTERS
    ? `${characters.slice(0, MAX_EXCERPT_CHARACTERS - 1).join("")}…`
    : text;
}
