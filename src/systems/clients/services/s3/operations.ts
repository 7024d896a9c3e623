/** Tells which operation a request is, makes sure that all of it is modelled, and serves it. */

import type { HttpReply } from "../service.ts";
import type { S3Request } from "./address.ts";
import { CHUNK_HEADERS, joinChunks } from "./aws-chunked.ts";
import { CHECKSUM_HEADERS, hasClaimedChecksums } from "./checksums.ts";
import { READ_CONDITIONS, WRITE_CONDITIONS } from "./conditions.ts";
import { deleteObject, deleteObjects } from "./delete-objects.ts";
import { xmlTexts } from "./encodings.ts";
import { LIST_PARAMETERS, listObjects, listObjectsV2 } from "./list-objects.ts";
import { OVERRIDE_PARAMETERS, readObject } from "./read-object.ts";
import { emptyReply, refusal, unsupported } from "./replies.ts";
import { type Bucket, findNamed, isValidKey, METADATA_PREFIX, type S3State, storeNamed } from "./state.ts";
import { COPY_SOURCE, copyObject, putObject, STORAGE_HEADERS, type Surroundings } from "./write-object.ts";

interface Operation {
  /** The query parameters that it models. */
  readonly parameters?: readonly string[];
  /** The headers that it models, among those that match {@link MEANINGFUL_HEADER}. */
  readonly headers?: readonly string[];
  /** Serves a request for a bucket that exists. */
  serve(request: S3Request, bucket: Bucket, surroundings: Surroundings): HttpReply;
  /** Serves a request for a bucket that does not exist. Without it, the reply is NoSuchBucket. */
  serveWithoutBucket?(request: S3Request, state: S3State): HttpReply;
}

/** The headers that may change what a request means. */
const MEANINGFUL_HEADER = /^(x-amz-.*|if-.*|range)$/;

/** These say who sends, pays and may read. The service lets everybody do everything. */
const IGNORED_HEADER =
  /^x-amz-(acl|grant-.*|(source-)?expected-bucket-owner|object-ownership|request-payer|security-token|user-agent)$/;

/** The SDK for JavaScript repeats the name of the operation in this parameter. */
const IGNORED_PARAMETER = "x-id";

const READ: Operation = {
  parameters: OVERRIDE_PARAMETERS,
  headers: [...READ_CONDITIONS, "range", "x-amz-checksum-mode"],
  serve: readObject,
};

const OPERATIONS = {
  GetObject: READ,
  HeadObject: READ,
  PutObject: {
    headers: [...WRITE_CONDITIONS, ...STORAGE_HEADERS, ...CHECKSUM_HEADERS, ...CHUNK_HEADERS],
    serve: putObject,
  },
  CopyObject: {
    headers: [
      ...WRITE_CONDITIONS,
      ...STORAGE_HEADERS,
      ...READ_CONDITIONS.map((name) => `${COPY_SOURCE}-${name}`),
      COPY_SOURCE,
      "x-amz-metadata-directive",
      "x-amz-checksum-algorithm",
    ],
    serve: copyObject,
  },
  DeleteObject: { headers: ["if-match"], serve: deleteObject },
  DeleteObjects: { parameters: ["delete"], headers: CHECKSUM_HEADERS, serve: deleteObjects },
  ListObjects: { parameters: [...LIST_PARAMETERS, "marker"], serve: listObjects },
  ListObjectsV2: {
    parameters: [...LIST_PARAMETERS, "list-type", "start-after", "continuation-token", "fetch-owner"],
    serve: listObjectsV2,
  },
  HeadBucket: { serve: () => emptyReply(200) },
  CreateBucket: { headers: CHECKSUM_HEADERS, serve: createBucketAgain, serveWithoutBucket: createBucket },
} satisfies { readonly [name: string]: Operation };

export type OperationName = keyof typeof OPERATIONS;

/** What users call the features behind some query parameters and headers. */
const FEATURES: readonly (readonly [RegExp, string])[] = [
  [/^(uploads|uploadId|partNumber)$/, "multipart uploads"],
  [/^version/, "versions"],
  [/tagging/, "tags"],
  [/object-lock|^(retention|legal-hold)$/, "object locks"],
  [/server-side-encryption/, "encryption with the user's keys"],
  [/^X-Amz-/, "presigned URLs"],
];

/** @throws UnsupportedRequestError if any part of the request is not modelled */
export function serveOperation(sent: S3Request, state: S3State, now: () => number): HttpReply {
  const request = joinChunks(sent);
  const operation = requireModelledOperation(request ?? sent);
  if (request === undefined) return refusal("IncompleteBody");
  if (!request.isWellFormed) return refusal("InvalidURI");
  if (request.key !== "" && !isValidKey(request.key)) return refusal("KeyTooLongError");
  if (!hasClaimedChecksums(request.body, request.headers)) return refusal("BadDigest");
  const bucket = findNamed(state.buckets, request.bucket);
  if (bucket) return operation.serve(request, bucket, { state, now });
  return operation.serveWithoutBucket?.(request, state) ?? refusal("NoSuchBucket");
}

/** Returns `undefined` for any other operation, such as one that a query parameter selects. */
export function operationNameOf(request: S3Request): OperationName | undefined {
  const name = operationByMethod(request);
  return name && unknownParameter(request, OPERATIONS[name]) === undefined ? name : undefined;
}

export const isConditionalWrite = ({ method, headers }: S3Request): boolean =>
  (method === "PUT" || method === "DELETE") && WRITE_CONDITIONS.some((name) => name in headers);

function operationByMethod({ method, bucket, key, query, headers }: S3Request): OperationName | undefined {
  if (bucket === "") return undefined;
  const isForBucket = key === "";
  switch (method) {
    case "GET":
      if (!isForBucket) return "GetObject";
      return query.get("list-type") === "2" ? "ListObjectsV2" : "ListObjects";
    case "HEAD":
      return isForBucket ? "HeadBucket" : "HeadObject";
    case "PUT":
      if (isForBucket) return "CreateBucket";
      return COPY_SOURCE in headers ? "CopyObject" : "PutObject";
    case "DELETE":
      return isForBucket ? undefined : "DeleteObject";
    case "POST":
      return isForBucket && query.has("delete") ? "DeleteObjects" : undefined;
    default:
      return undefined;
  }
}

function unknownParameter({ query }: S3Request, operation: Operation | undefined): string | undefined {
  return [...query.keys()].find(
    (name) => name !== IGNORED_PARAMETER && !operation?.parameters?.includes(name),
  );
}

function requireModelledOperation(request: S3Request): Operation {
  const { method, bucket, key, headers } = request;
  const name = operationByMethod(request);
  const operation: Operation | undefined = name && OPERATIONS[name];
  const target = `${method} /${bucket}${key && `/${key}`}`;
  const unsupportedPart = (kind: string, part: string): Error => {
    const feature = FEATURES.find(([pattern]) => pattern.test(part))?.[1];
    return unsupported(`${feature ? `${feature}: ` : ""}the ${kind} ${part} of ${target}`);
  };
  const parameter = unknownParameter(request, operation);
  if (parameter !== undefined) throw unsupportedPart("query parameter", parameter);
  if (operation === undefined) throw unsupported(`the request ${target}`);
  const header = Object.keys(headers)
    .filter(
      (one) => MEANINGFUL_HEADER.test(one) && !IGNORED_HEADER.test(one) && !one.startsWith(METADATA_PREFIX),
    )
    .find((one) => !operation.headers?.includes(one));
  if (header !== undefined) throw unsupportedPart("header", header);
  return operation;
}

function createBucket({ bucket: name }: S3Request, { buckets }: S3State): HttpReply {
  if (!/^[a-z\d][a-z\d.-]{1,61}[a-z\d]$/.test(name) || name.includes(".."))
    return refusal("InvalidBucketName");
  storeNamed(buckets, { name, objects: [] });
  return emptyReply(200, { location: `/${name}` });
}

/** Only in us-east-1, where a request names no region, may a bucket be created again. It keeps its objects. */
function createBucketAgain({ bucket, body }: S3Request): HttpReply {
  const hasRegion = xmlTexts(body, "LocationConstraint").some((region) => region !== "");
  return hasRegion ? refusal("BucketAlreadyOwnedByYou") : emptyReply(200, { location: `/${bucket}` });
}
