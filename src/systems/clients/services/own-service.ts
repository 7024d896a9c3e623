/** Makes a service of a small object. Clients reach it by HTTP, or call its methods by name. */

import { didYouMeanSuffix, requireOptions } from "../../../modelling/schema/arguments.ts";
import { toPlainJsonValue } from "../../../modelling/schema/plain/json.ts";
import { printJson } from "../../nodes/calls/print-json.ts";
import type { Json } from "../../nodes/hosts/host.ts";
import {
  type HttpReply,
  type HttpRequest,
  type MethodCall,
  type MethodReply,
  type Service,
  UnsupportedRequestError,
} from "./service.ts";

/** The options of `methodService`. */
export interface MethodServiceOptions<State> {
  /** Plain data. */
  readonly initial: State;
  /** Each changes the state and returns plain data, atomically. `this.now()` is the time in milliseconds since 1970. */
  readonly methods: {
    readonly [name: string]: (this: { now(): number }, state: State, ...args: never[]) => unknown;
  };
}

/** The options of `httpService`. */
export interface HttpServiceOptions<State> {
  /** It takes the requests whose URLs begin with this. */
  readonly url: string;
  /** Plain data. */
  readonly initial: State;
  /** Changes the state and answers a request, atomically. Return nothing for a request that it does not know: that ends the check. */
  respond(state: State, request: IncomingRequest): OutgoingReply | undefined;
}

/** A request as an `httpService` gets it. */
export interface IncomingRequest {
  readonly method: string;
  /** From the first slash, without the query. */
  readonly path: string;
  readonly query: { readonly [name: string]: string };
  /** The names are in lower case. */
  readonly headers: { readonly [name: string]: string };
  readonly text: string;
  /** The body, if that is JSON. */
  readonly json: unknown;
  /** The time in milliseconds since 1970. */
  now(): number;
}

/** A reply as an `httpService` gives it. Its body is `json` or `text`. */
export interface OutgoingReply {
  /** By default 200. */
  readonly status?: number;
  readonly headers?: { readonly [name: string]: string };
  readonly json?: unknown;
  readonly text?: string;
}

/** A service whose methods a client calls as in `await client.service("locks").acquire(client.id)`. */
export function methodService<State extends object>(
  options: MethodServiceOptions<State>,
): Service<State, State, MethodCall, MethodReply> {
  const { initial, methods } = requireOptions("methodService", options, ["initial", "methods"]);
  if (
    typeof methods !== "object" ||
    methods === null ||
    Object.values(methods).some((one) => typeof one !== "function")
  )
    throw new TypeError("methodService needs `methods`, as in { get: (state, key) => state[key] }");
  return {
    ...plainStateParts(initial),
    ...METHOD_CALL_PARTS,
    serve(state, { method, args }, now) {
      if (!Object.hasOwn(methods, method)) throw unknownMethodError(method, Object.keys(methods));
      const value = methods[method]!.call({ now }, state, ...(structuredClone(args) as never[]));
      return { value: toPlainJsonValue(value ?? null, `the result of ${method}`) as Json };
    },
  };
}

export const unknownMethodError = (method: string, known: readonly string[]): Error =>
  new UnsupportedRequestError(
    `a client calls ${method}, but the methods are ${known.join(", ")}${didYouMeanSuffix(method, known)}`,
  );

/** What all services with named methods have in common. A failed call just rejects, so one kind of failure is enough. */
export const METHOD_CALL_PARTS = {
  accepts: (request, name) => request.kind === "call" && request.service === name,
  failures: ["cut"],
  errorReply: () => ({ error: "the service has failed" }),
  requestText: ({ method, args }) => `${method}(${args.map(printJson).join(", ")})`,
  replyText: (_, reply) =>
    "error" in reply ? reply.error : reply.value === null ? "ok" : printJson(reply.value),
} satisfies Partial<Service<unknown, unknown, MethodCall, MethodReply>>;

/** A service that clients reach by `fetch`, or by any package that builds on `node:http`. */
export function httpService<State extends object>(
  options: HttpServiceOptions<State>,
): Service<State, State, HttpRequest, HttpReply> {
  const { url, initial, respond } = requireOptions("httpService", options, ["url", "initial", "respond"]);
  if (!URL.canParse(url) || !url.startsWith("http"))
    throw new TypeError('httpService needs a `url`, such as "https://api.example.com"');
  if (typeof respond !== "function")
    throw new TypeError("httpService needs `respond`, a function of the state and a request");
  const prefix = new URL(url).href;
  return {
    ...plainStateParts(initial),
    accepts: (request) => request.kind === "http" && new URL(request.url).href.startsWith(prefix),
    serve(state, request, now) {
      const reply = respond(state, incomingRequestOf(request, now));
      if (reply !== undefined)
        return httpReplyOf(requireOptions("a reply", reply, ["status", "headers", "json", "text"]));
      throw new UnsupportedRequestError(`\`respond\` returns nothing for ${request.method} ${request.url}`);
    },
    errorReply: () => httpReplyOf({ status: 500, json: { message: "Internal Server Error" } }),
    requestText({ method, url, body }) {
      const { pathname, search } = new URL(url);
      return `${method} ${pathname}${search} ${bodyText(body)}`.trimEnd();
    },
    replyText: (_, { status, body }) => `${status} ${bodyText(body)}`.trimEnd(),
  };
}

function plainStateParts<State extends object>(
  initial: State,
): Pick<Service<State, State>, "initial" | "view" | "parts"> {
  if (typeof initial !== "object" || initial === null)
    throw new TypeError("the `initial` state of a service must be an object, such as { count: 0 }");
  return {
    initial: toPlainJsonValue(initial, "initial"),
    view: (state) => state,
    parts: (state) =>
      Object.fromEntries(Object.entries(state).map(([name, value]) => [name, printJson(value)])),
  };
}

function incomingRequestOf({ method, url, headers, body }: HttpRequest, now: () => number): IncomingRequest {
  const { pathname, searchParams } = new URL(url);
  const text = Buffer.from(body, "latin1").toString();
  return {
    method,
    path: pathname,
    query: Object.fromEntries(searchParams),
    headers: { ...headers },
    text,
    json: jsonIn(text),
    now,
  };
}

function httpReplyOf({ status = 200, headers = {}, json, text = "" }: OutgoingReply): HttpReply {
  const named = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), String(value)]);
  return {
    status,
    headers: {
      ...(json !== undefined && { "content-type": "application/json" }),
      ...Object.fromEntries(named),
    },
    body: Buffer.from(json === undefined ? text : JSON.stringify(json)).toString("latin1"),
  };
}

function jsonIn(text: string): Json | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

const MAX_BODY_CHARACTERS = 60;

function bodyText(body: string): string {
  const text = Buffer.from(body, "latin1").toString();
  const json = jsonIn(text);
  const shown = json === undefined ? text : printJson(json);
  return shown.length > MAX_BODY_CHARACTERS ? `${shown.slice(0, MAX_BODY_CHARACTERS)}…` : shown;
}
