/** Reads the address of a Redis server. No message shows any part of a password. */

import { UsageError } from "../process/usage-error.ts";

export interface QueueAddress {
  /** For the client library. */
  readonly url: string;
  /** For messages: without user and password. */
  readonly name: string;
  readonly database: number;
  /** What all keys and channels begin with. */
  readonly prefix: string;
}

export const URL_ESCAPES_HINT =
  "in a user or password, write %25 for %, %40 for @, %2F for /, %3F for ? and %23 for #";

/** A host with its port, and perhaps a scheme: whatever else is typed may hide a password. */
const HARMLESS = /^(?:(?:https?|rediss?|tcp|valkey):\/*)?[\w.-]*(?::\d{1,5})?(?:\/\d*)?$/;

/** @param option the option that gave the address, for messages  @throws UsageError */
export function parseQueueAddress(option: string, text: string): QueueAddress {
  const refuse = (why: string): never => {
    throw new UsageError(`${option}: ${why}`);
  };
  const [, secret] = /^rediss?:\/\/(.*)@/is.exec(text) ?? [];
  if (secret !== undefined && (/[/?#]/.test(secret) || !isDecodable(secret)))
    refuse(`the address is ambiguous: ${URL_ESCAPES_HINT}`);
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || !["redis:", "rediss:"].includes(url.protocol) || url.hostname === "") {
    const given = HARMLESS.test(text) ? `and not ${JSON.stringify(text)}` : "or redis://:PASSWORD@HOST:PORT";
    return refuse(`it takes the address of a Redis server, such as redis://127.0.0.1:6379, ${given}`);
  }
  const database = url.pathname.slice(1) || (url.searchParams.get("db") ?? "0");
  if (!/^\d+$/.test(database))
    refuse("only the number of a database may follow the port, as in redis://127.0.0.1:6379/2");
  const keyPrefix = url.searchParams.get("keyPrefix") ?? "";
  // The library would put it before keys, but not before channels.
  url.searchParams.delete("keyPrefix");
  const query = keyPrefix === "" ? "" : `?${new URLSearchParams({ keyPrefix })}`;
  return {
    url: url.href,
    name: `${url.protocol}//${url.host}${url.pathname}${query}`,
    database: Number(database),
    prefix: `${keyPrefix}muchado`,
  };
}

function isDecodable(text: string): boolean {
  try {
    decodeURIComponent(text);
    return true;
  } catch {
    return false;
  }
}
