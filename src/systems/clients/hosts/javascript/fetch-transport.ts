/** Replaces `fetch`. It fails with the errors of Node's own. */

import { STATUS_CODES } from "node:http";
import { replaceProperties } from "../../../nodes/hosts/javascript/world/world.ts";
import type { HttpReply } from "../../services/service.ts";
import { timerOfSignal } from "./client-world.ts";
import { type SendRequest, sendHttpRequest } from "./transport.ts";

const CAUSES = {
  cut: { name: "SocketError", message: "other side closed", code: "UND_ERR_SOCKET" },
  timeout: { name: "HeadersTimeoutError", message: "Headers Timeout Error", code: "UND_ERR_HEADERS_TIMEOUT" },
};

const STATUSES_WITHOUT_BODY = [204, 205, 304];

export function replaceFetch(send: SendRequest): void {
  async function fetch(input: RequestInfo | URL, init?: RequestInit): Promise<Response> {
    const request = new Request(input, init);
    const { method, url } = request;
    const signal = init?.signal ?? request.signal;
    const body = Buffer.from(await request.arrayBuffer()).toString("latin1");
    signal.throwIfAborted();
    const reply = await new Promise<HttpReply>((resolve, reject) => {
      const onFailure = (how: keyof typeof CAUSES): void => {
        // The client's own timeout comes before that of Node, which is five minutes.
        const timer = how === "timeout" ? timerOfSignal(signal) : undefined;
        timer?.clock.fire(timer);
        reject(new TypeError("fetch failed", { cause: Object.assign(new Error(), CAUSES[how]) }));
      };
      const headers = Object.fromEntries(request.headers);
      const giveUp = sendHttpRequest<HttpReply>(
        send,
        { method, url, headers, body },
        { onReply: resolve, onFailure },
      );
      signal.addEventListener("abort", () => {
        giveUp();
        reject(signal.reason);
      });
    });
    const { status, headers } = reply;
    const isEmpty = method === "HEAD" || STATUSES_WITHOUT_BODY.includes(status);
    const response = new Response(isEmpty ? null : Buffer.from(reply.body, "latin1"), {
      status,
      statusText: STATUS_CODES[status] ?? "",
      headers: { ...headers, "content-length": String(reply.body.length) },
    });
    return Object.defineProperty(response, "url", { value: url });
  }
  replaceProperties(globalThis, { fetch });
}
