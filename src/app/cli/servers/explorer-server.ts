/** The explorer's HTTP server. It serves one page, and answers only requests from that page on this machine. */

import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { type ExplorerBackend, NoSuchPath } from "../../../reports/page/explorer.ts";
import type { StepIndexPath } from "../../../reports/page/page-data.ts";
import { decodeTrace, UnreadableTrace } from "../../../verdicts/trace/trace-bytes.ts";

/** The server listens only here, so other machines cannot connect. */
const LOOPBACK = "127.0.0.1";
/** The size limit for an uploaded trace file. */
const MAX_BYTES = 256 * 2 ** 20;
const LONGEST_WAY = 100_000;
/** The URL of a request holds a whole path through the model, so it can be long. */
const LONGEST_QUESTION_BYTES = 2 ** 20;

export interface ExplorerServer {
  readonly url: string;
  close(): void;
}

/** An HTTP response. */
interface Reply {
  readonly status: number;
  readonly type: "text/html" | "application/json" | "text/plain";
  readonly body: string;
}

/** Listens on `port`, or on any free one for 0.  Rejects where it cannot. */
export async function serveExplorer(
  explorer: ExplorerBackend,
  page: string,
  port: number,
): Promise<ExplorerServer> {
  const server = createServer({ maxHeaderSize: LONGEST_QUESTION_BYTES }, (request, response) => {
    reply(request, { server, explorer, page })
      .catch((error: unknown): Reply => explain(error))
      .then((answer) => send(response, answer))
      .catch(() => response.destroy());
  });
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, LOOPBACK, resolve);
  });
  return {
    url: `http://${LOOPBACK}:${portOf(server)}/`,
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}

const portOf = (server: Server): number => (server.address() as AddressInfo).port;

async function reply(
  request: IncomingMessage,
  { server, explorer, page }: { server: Server; explorer: ExplorerBackend; page: string },
): Promise<Reply> {
  if (!isSameOrigin(request, portOf(server))) return text(403, "only the explorer's own page may ask");
  const { pathname, searchParams } = new URL(request.url ?? "/", `http://${LOOPBACK}`);
  const watched = searchParams.get("watched") ?? "";
  const way = (): StepIndexPath => readWay(searchParams.get("way") ?? "0");
  switch (`${request.method} ${pathname}`) {
    case "GET /":
      return { status: 200, type: "text/html", body: page };
    case "GET /story":
      return json(explorer.story(way(), watched));
    case "GET /moves":
      return json(explorer.moves(way(), watched));
    case "POST /trace":
      return json(explorer.retrace(decodeTrace(await bodyOf(request))));
    default:
      return text(404, "there is no such page");
  }
}

/**
 * Whether a request comes from this server's own page. A foreign page that points its name here (DNS rebinding) sends
 * that name as the host, and a plain cross-site request sends a foreign origin. A link on another site may open the
 * page, since that site cannot read it.
 */
export function isSameOrigin(
  { headers, url }: Pick<IncomingMessage, "headers" | "url">,
  port: number,
): boolean {
  // Browsers leave out the default port.
  const hosts = [LOOPBACK, "localhost"].flatMap((name) => [
    `${name}:${port}`,
    ...(port === 80 ? [name] : []),
  ]);
  const { host, origin, "sec-fetch-site": site } = headers;
  if (host === undefined || !hosts.includes(host)) return false;
  if (origin !== undefined && origin !== `http://${host}`) return false;
  const opensPage = headers["sec-fetch-dest"] === "document" && url?.split("?")[0] === "/";
  return opensPage || site === undefined || site === "same-origin" || site === "none";
}

/** @throws NoSuchWay unless `written` is numbers with dots between them. */
function readWay(written: string): number[] {
  if (!/^\d{1,9}(\.\d{1,9})*$/.test(written))
    throw new NoSuchPath("a way is written as numbers with dots between them");
  const way = written.split(".").map(Number);
  if (way.length > LONGEST_WAY) throw new NoSuchPath(`a way has ${LONGEST_WAY} steps at most`);
  return way;
}

async function bodyOf(request: IncomingMessage): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const part of request as AsyncIterable<Uint8Array>) {
    bytes += part.length;
    if (bytes > MAX_BYTES) throw new UnreadableTrace("the file is too large for a trace");
    parts.push(part);
  }
  return Buffer.concat(parts);
}

const text = (status: number, body: string): Reply => ({ status, type: "text/plain", body });
const json = (answer: object): Reply => ({
  status: 200,
  type: "application/json",
  body: JSON.stringify(answer),
});

function explain(error: unknown): Reply {
  if (error instanceof NoSuchPath) return text(404, error.message);
  if (error instanceof UnreadableTrace) return text(400, error.message);
  return text(500, error instanceof Error ? error.message : String(error));
}

function send(response: ServerResponse, { status, type, body }: Reply): void {
  response.writeHead(status, {
    "Content-Type": `${type}; charset=utf-8`,
    "Content-Length": Buffer.byteLength(body),
    "Cache-Control": "no-store",
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Cross-Origin-Opener-Policy": "same-origin",
  });
  response.end(body);
}
