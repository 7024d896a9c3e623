/** How the replacements of `http`, `fetch` and the like hand a request to the client that runs. */

import type { HttpRequest, ServiceReply, ServiceRequest } from "../../services/service.ts";

/** Hears what becomes of a request. One of its methods is called, once. */
export interface ReplyReceiver<Reply = ServiceReply> {
  onReply(reply: Reply): void;
  onFailure(how: "cut" | "timeout"): void;
}

/** Sends a request.  @returns a function by which the client gives it up; it does nothing once the receiver has heard */
export type SendRequest = <Reply extends ServiceReply>(
  request: ServiceRequest,
  receiver: ReplyReceiver<Reply>,
  isRetry?: boolean,
) => () => void;

/** These headers belong to one attempt, one connection or one version of a package. */
const PASSING_HEADER =
  /^(host|connection|keep-alive|expect|date|content-length|transfer-encoding|accept-encoding|user-agent|amz-sdk-.*|x-amz-(date|user-agent|content-sha256|security-token)|x-amzn-trace-id)$/;

/** Sends an HTTP request without the headers that no service may look at. */
export function sendHttpRequest<Reply extends ServiceReply>(
  send: SendRequest,
  { method, url, headers, body }: Omit<HttpRequest, "kind">,
  receiver: ReplyReceiver<Reply>,
): () => void {
  const isSignature = (name: string, value: string): boolean =>
    name === "authorization" && value.startsWith("AWS4");
  const kept = Object.entries(headers).filter(
    ([name, value]) => !PASSING_HEADER.test(name) && !isSignature(name, value),
  );
  const sorted = Object.fromEntries(kept.sort(([a], [b]) => (a < b ? -1 : 1)));
  const isRetry = Number(/attempt=(\d+)/.exec(headers["amz-sdk-request"] ?? "")?.[1]) > 1;
  return send({ kind: "http", method, url, headers: sorted, body }, receiver, isRetry);
}
