/** `muchado mcp`: serves the Model Context Protocol to assistants, on standard input and output. */

import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readTool } from "../../runner/process/tool.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { TOOLS, type Tool } from "../servers/mcp-tools.ts";

/** Longer answers are shortened, so that an assistant can read them at once. */
const MOST_CHARACTERS = 20_000;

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
    call: (fields: never, context: { readonly mcpReq: { readonly signal: AbortSignal } }) => Promise<Answer>,
  ): void;
}

interface Answer {
  readonly content: readonly { readonly type: "text"; readonly text: string }[];
  readonly isError: boolean;
}

/** Serves until the input ends.  @returns the exit code.  @throws UsageError where the SDK is not installed */
export async function mcp(): Promise<number> {
  const { McpServer, fromJsonSchema, serveStdio } = await loadSdk();
  const folder = mkdtempSync(join(tmpdir(), "muchado-mcp-"));
  process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
  const ended = once(process.stdin, "close");
  const connection = serveStdio(() => {
    const server = new McpServer(readTool());
    for (const tool of TOOLS) {
      const { name, description } = tool;
      const inputSchema = fromJsonSchema(tool.inputSchema);
      server.registerTool(name, { description, inputSchema }, (fields, { mcpReq }) =>
        call(tool, fields, { folder, signal: mcpReq.signal }),
      );
    }
    return server;
  });
  await ended;
  await connection.close();
  return 0;
}

async function call(
  tool: Tool,
  fields: never,
  { folder, signal }: { readonly folder: string; readonly signal: AbortSignal },
): Promise<Answer> {
  const { text, isError } = await tool.call(fields, { folder, signal });
  const rest = text.length - MOST_CHARACTERS;
  // Keep the end too: it has the path of the trace file and the summary of several runs.
  const told =
    rest <= 0
      ? text
      : `${text.slice(0, MOST_CHARACTERS / 2)}\n… ${rest} more characters: ask for fewer steps, or for one field\n${text.slice(-MOST_CHARACTERS / 2)}`;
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
