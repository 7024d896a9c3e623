/** Gives Node's HTTP client a socket in memory. All that lies above it is real: Node's requests and parser, and the SDK with its retries. */

import { Agent, type ClientRequest, STATUS_CODES } from "node:http";
import { Duplex } from "node:stream";
import { replaceProperties } from "../../../nodes/hosts/javascript/world/world.ts";
import type { HttpReply } from "../../services/service.ts";
import { type SendRequest, sendHttpRequest } from "./transport.ts";

/** Every agent inherits the method that is replaced here, those of `https` and of packages too. */
export function replaceHttpSockets(send: SendRequest): void {
  const addRequest = (request: ClientRequest): void =>
    request.onSocket(new MemorySocket(request, send) as never);
  replaceProperties(Agent.prototype, { addRequest });
}

const END_OF_HEAD = "\r\n\r\n";

/** Carries one request and its reply. */
class MemorySocket extends Duplex {
  readonly connecting = false;
  readonly #request: ClientRequest;
  readonly #send: SendRequest;
  /** What has been written, in Latin-1. */
  #written = "";
  #timeout = 0;
  #giveUp: (() => void) | undefined;

  constructor(request: ClientRequest, send: SendRequest) {
    super();
    this.#request = request;
    this.#send = send;
  }

  setTimeout(milliseconds: number, onTimeout?: () => void): this {
    this.#timeout = milliseconds;
    return onTimeout && milliseconds > 0 ? this.once("timeout", onTimeout) : this;
  }

  readonly setKeepAlive = (): this => this;
  readonly setNoDelay = (): this => this;
  readonly ref = (): this => this;
  readonly unref = (): this => this;

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    const hadHead = this.#written.includes(END_OF_HEAD);
    this.#written += chunk.toString("latin1");
    const parsed = this.#giveUp === undefined ? parseRequest(this.#written) : undefined;
    if (parsed?.body !== undefined) this.#transmit(parsed.headers, parsed.body);
    else if (!hadHead && parsed?.headers.expect === "100-continue")
      this.push(`HTTP/1.1 100 Continue${END_OF_HEAD}`);
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#giveUp?.();
    done(error);
  }

  #transmit(headers: { readonly [name: string]: string }, body: string): void {
    const { method, protocol, host, path } = this.#request;
    const url = `${protocol}//${headers.host ?? host}${path}`;
    this.#giveUp = sendHttpRequest<HttpReply>(
      this.#send,
      { method, url, headers, body },
      {
        onReply: (reply) => {
          this.push(replyBytes(reply, method));
          this.push(null);
        },
        onFailure: (how) => {
          if (how === "timeout" && this.#timeout > 0) this.emit("timeout");
          const code = how === "cut" ? "ECONNRESET" : "ETIMEDOUT";
          this.destroy(Object.assign(new Error(`read ${code}`), { code, syscall: "read" }));
        },
      },
    );
  }
}

/** The headers of a request once they are complete, and its body once that is. */
function parseRequest(
  text: string,
): { headers: { [name: string]: string }; body?: string | undefined } | undefined {
  const end = text.indexOf(END_OF_HEAD);
  if (end < 0) return undefined;
  const headers: { [name: string]: string } = {};
  for (const line of text.slice(0, end).split("\r\n").slice(1)) {
    const name = line.slice(0, line.indexOf(":")).toLowerCase();
    const value = line.slice(name.length + 1).trim();
    headers[name] = Object.hasOwn(headers, name) ? `${headers[name]}, ${value}` : value;
  }
  const rest = text.slice(end + END_OF_HEAD.length);
  if (headers["transfer-encoding"]?.includes("chunked")) return { headers, body: joinChunks(rest) };
  return { headers, body: rest.length >= Number(headers["content-length"] ?? 0) ? rest : undefined };
}

/** A body in the chunked encoding; `undefined` while its last chunk is missing. */
function joinChunks(text: string): string | undefined {
  let body = "";
  for (let at = 0; ;) {
    const start = text.indexOf("\r\n", at) + 2;
    if (start < 2) return undefined;
    const size = Number.parseInt(text.slice(at, start), 16);
    if (size === 0) return body;
    body += text.slice(start, start + size);
    at = start + size + 2;
  }
}

function replyBytes({ status, headers, body }: HttpReply, method: string): Buffer {
  const all = { ...headers, "content-length": body.length, connection: "close" };
  const lines = Object.entries(all).map(([name, value]) => `${name}: ${value}`);
  const head = [`HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ""}`, ...lines].join("\r\n");
  return Buffer.from(head + END_OF_HEAD + (method === "HEAD" ? "" : body), "latin1");
}
