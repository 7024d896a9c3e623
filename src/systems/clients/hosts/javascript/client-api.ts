/** What the code of a client gets when it imports `muchado/clients`. */

import type { Json } from "../../../nodes/hosts/host.ts";
import type { MethodReply } from "../../services/service.ts";
import { ABORTED, type Client } from "../client.ts";
import { statelessObjects } from "./loops/reachable-state.ts";
import type { SendRequest } from "./transport.ts";

export function clientApi(
  id: number,
  send: SendRequest,
): { readonly client: Client; readonly ABORTED: string } {
  const call = (service: string, method: string, given: unknown[]): Promise<Json> =>
    new Promise((resolve, reject) => {
      send<MethodReply>(
        { kind: "call", service, method, args: JSON.parse(jsonText(given)) },
        {
          onReply: (reply) => ("value" in reply ? resolve(reply.value) : reject(new Error(reply.error))),
          onFailure: (how) =>
            reject(new Error(how === "cut" ? "the connection was cut" : "the request timed out")),
        },
      );
    });
  const service = (name: string): never => {
    // Without `then`, an async function can return the proxy.
    const get = (_: object, method: string | symbol): unknown =>
      typeof method === "string" && method !== "then"
        ? (...given: unknown[]) => call(name, method, given)
        : undefined;
    const proxy = new Proxy({}, { get });
    statelessObjects.add(proxy);
    return proxy as never;
  };
  statelessObjects.add(service);
  return { client: { id, notes: {}, service }, ABORTED };
}

/** JSON, in which a set is a list, a map an object, and a bigint a text. */
export function jsonText(value: unknown): string {
  const plain = (_: string, part: unknown): unknown => {
    if (part instanceof Set) return [...part];
    if (part instanceof Map) return Object.fromEntries(part);
    return typeof part === "bigint" ? String(part) : part;
  };
  return JSON.stringify(value, plain) ?? "null";
}
