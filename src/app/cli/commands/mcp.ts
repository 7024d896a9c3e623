/** `muchado mcp`: serves the Model Context Protocol to assistants, on standard input and output. */

import { once } from "node:events";
import { temporaryFolder } from "../../../base/toolchain/temporary-folder.ts";
import { waitForAbort } from "../../../search/explore/paths/interruptible.ts";
import { EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import { watchForInterrupts } from "../../runner/process/interrupts.ts";
import { readToolVersion } from "../../runner/process/tool-version.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { MCP_TOOLS, type McpTool } from "../servers/mcp-tools.ts";

/** Longer answers are shortened, so that an assistant can read them at once. */
const MAX_CHARACTERS = 20_000;
const PROGRESS_MILLISECONDS = 1000;

/** The part of the SDK that is used here: it is an optional dependency, and the project compiles without it. */
interface Sdk {
  readonly McpServer: new (info: { readonly name: string; readonly version: string }) => Server;
  fromJsonSchema(schema: object): unknown;
  serveStdio(makeServer: () => Server): { close(): Promise<void> };
}

interface Server {
  registerTool(
    name: string,
    about: { readonly description: string; readonly inputSchema: unknown },
    call: (fields: never, context: { readonly mcpReq: Request }) => Promise<Answer>,
  ): void;
}

interface Request {
  readonly signal: AbortSignal;
  readonly _meta?: { readonly progressToken?: string | number };
  notify(notification: { readonly method: string; readonly params: object }): Promise<void>;
}

interface Answer {
  readonly content: readonly { readonly type: "text"; readonly text: string }[];
  readonly isError: boolean;
}

/** Serves until the input ends, or a signal comes.  @returns the exit code.  @throws UsageError where the SDK is not installed */
export async function mcpCommand(): Promise<number> {
  const { McpServer, fromJsonSchema, serveStdio } = await loadSdk();
  const folder = temporaryFolder("muchado-mcp-");
  const { signal } = watchForInterrupts();
  const ended = Promise.race([
    once(process.stdin, "end"),
    once(process.stdin, "close"),
    waitForAbort(signal),
  ]);
  const calls = new Set<Promise<unknown>>();
  const connection = serveStdio(() => {
    const server = new McpServer(readToolVersion());
    for (const tool of MCP_TOOLS) {
      const { name, description } = tool;
      const inputSchema = fromJsonSchema(tool.inputSchema);
      server.registerTool(name, { description, inputSchema }, (fields, { mcpReq }) => {
        const answer = call(tool, fields, folder, mcpReq);
        calls.add(answer);
        return answer.finally(() => calls.delete(answer));
      });
    }
    return server;
  });
  await ended;
  // Closing cancels the calls. Their processes must be gone before the folder is removed.
  await connection.close();
  await Promise.allSettled(calls);
  return signal.aborted ? EXIT_INTERRUPTED : 0;
}

/** Runs a tool. If the client asks for progress, it hears the seconds so far and the latest figures of the search. */
async function call(tool: McpTool, fields: never, folder: string, request: Request): Promise<Answer> {
  const { signal, _meta: { progressToken } = {} } = request;
  let progress = 0;
  let message = "starting";
  const timer = setInterval(() => {
    if (progressToken === undefined) return;
    const params = { progressToken, progress: ++progress, message };
    request.notify({ method: "notifications/progress", params }).catch(() => {});
  }, PROGRESS_MILLISECONDS);
  const onProgress = (line: string): void => {
    message = line;
  };
  const { text, isError, isWhole } = await tool
    .call(fields, { folder, signal, onProgress })
    .finally(() => clearInterval(timer));
  const rest = text.length - MAX_CHARACTERS;
  // Keep the end too: it has the path of the trace file and the summary of several runs.
  const told =
    rest <= 0 || isWhole
      ? text
      : `${text.slice(0, MAX_CHARACTERS / 2)}\n… ${rest} more characters: ask for fewer steps, or for one field\n${text.slice(-MAX_CHARACTERS / 2)}`;
  return { content: [{ type: "text", text: told }], isError };
}

const SDK = "@modelcontextprotocol/server";

async function loadSdk(): Promise<Sdk> {
  try {
    return { ...(await import(SDK)), ...(await import(`${SDK}/stdio`)) } as Sdk;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_MODULE_NOT_FOUND") throw error;
    throw new UsageError(`muchado mcp needs a package that is not installed: npm install ${SDK}`);
  }
}
