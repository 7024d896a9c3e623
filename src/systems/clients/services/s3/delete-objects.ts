/** DeleteObject and DeleteObjects. Without a condition, deleting an absent object succeeds. */

import type { HttpReply } from "../service.ts";
import type { S3Request } from "./address.ts";
import { ifMatchError } from "./conditions.ts";
import { decodeUtf8, xmlContents, xmlElement, xmlFields, xmlTexts } from "./encodings.ts";
import { emptyReply, errorFields, refusal, type S3ErrorCode, unsupported, xmlReply } from "./replies.ts";
import { type Bucket, findNamed, removeNamed } from "./state.ts";

const MAX_DELETIONS = 1000;
const KNOWN_ELEMENTS = ["Delete", "Object", "Key", "ETag", "Quiet"];

export function deleteObject({ key, headers }: S3Request, bucket: Bucket): HttpReply {
  const error = tryToDelete(bucket, { key, etag: headers["if-match"] });
  return error ? refusal(error) : emptyReply(204);
}

/** Each key succeeds or fails by itself. */
export function deleteObjects({ body }: S3Request, bucket: Bucket): HttpReply {
  const xml = decodeUtf8(body);
  for (const [, name] of xml.matchAll(/<([^\s/?>]+)/g))
    if (!KNOWN_ELEMENTS.includes(name!)) throw unsupported(`the element ${name} of DeleteObjects`);
  const deletions = xmlContents(xml, "Object").map((object) => ({
    key: xmlTexts(object, "Key")[0] ?? "",
    etag: xmlTexts(object, "ETag")[0],
  }));
  if (deletions.length === 0 || deletions.length > MAX_DELETIONS || deletions.some(({ key }) => key === ""))
    return refusal("MalformedXML");

  const isQuiet = xmlTexts(xml, "Quiet")[0] === "true";
  const results: string[] = [];
  for (const deletion of deletions) {
    const error = tryToDelete(bucket, deletion);
    const key = xmlFields({ Key: deletion.key });
    if (error) results.push(xmlElement("Error", key, errorFields(error)));
    else if (!isQuiet) results.push(xmlElement("Deleted", key));
  }
  return xmlReply(200, xmlElement("DeleteResult", ...results));
}

function tryToDelete(
  bucket: Bucket,
  { key, etag }: { key: string; etag: string | undefined },
): S3ErrorCode | undefined {
  const error = ifMatchError(findNamed(bucket.objects, key), etag);
  if (error === undefined) removeNamed(bucket.objects, key);
  return error;
}
