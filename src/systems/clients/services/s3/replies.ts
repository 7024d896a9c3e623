/** The replies of S3: results in XML, refusals, and the error for what is not modelled. */

import { type HttpReply, UnsupportedRequestError } from "../service.ts";
import { encodeUtf8, xmlElement, xmlFields } from "./encodings.ts";

/** The status and a message for each of S3's error codes. */
const ERRORS = {
  BadDigest: [400, "The checksum does not match the body."],
  BucketAlreadyOwnedByYou: [409, "You already have this bucket."],
  ConditionalRequestConflict: [409, "A concurrent request conflicts with this conditional one."],
  IncompleteBody: [400, "The chunks of the body are malformed, or do not have the declared length."],
  InternalError: [500, "An internal error has occurred. Try again."],
  InvalidArgument: [400, "An argument is invalid."],
  InvalidBucketName: [400, "The name of the bucket is invalid."],
  InvalidRange: [416, "The range lies outside the object."],
  InvalidRequest: [400, "The request is invalid."],
  InvalidURI: [400, "The path cannot be decoded."],
  KeyTooLongError: [400, "The key is too long."],
  MalformedXML: [400, "The XML does not have the expected form."],
  MetadataTooLarge: [400, "The metadata are too large."],
  NoSuchBucket: [404, "The bucket does not exist."],
  NoSuchKey: [404, "The key does not exist."],
  NotImplemented: [501, "A header asks for something that S3 does not implement."],
  PreconditionFailed: [412, "A condition of the request does not hold."],
} as const;

export type S3ErrorCode = keyof typeof ERRORS;

export const emptyReply = (status: number, headers: HttpReply["headers"] = {}): HttpReply => ({
  status,
  headers,
  body: "",
});

export function xmlReply(status: number, xml: string): HttpReply {
  const body = encodeUtf8(`<?xml version="1.0" encoding="UTF-8"?>\n${xml}`);
  return { status, headers: { "content-type": "application/xml" }, body };
}

/** The elements that describe an error. */
export const errorFields = (code: S3ErrorCode, message: string = ERRORS[code][1]): string =>
  xmlFields({ Code: code, Message: message });

export const refusal = (code: S3ErrorCode, message?: string): HttpReply =>
  xmlReply(ERRORS[code][0], xmlElement("Error", errorFields(code, message)));

/** @param what completes "the S3 service does not model …" */
export const unsupported = (what: string): UnsupportedRequestError =>
  new UnsupportedRequestError(`the S3 service does not model ${what}`);
