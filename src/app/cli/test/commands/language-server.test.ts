import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { folder, launcher, muchado } from "../fixtures/command.ts";

const source = `ADO Counter {
  shared count : int := 0;
  method add() { this.count := this.count + 1; }
}
theorem few: always Counter count < 3 given clients = 1, each add(), times = 2;
`;

interface Message {
  readonly id?: number;
  readonly method?: string;
  readonly params?: { readonly diagnostics: readonly { readonly message: string }[] };
  readonly result?: unknown;
}

/** Messages as the protocol has them: a head with the length, an empty line, JSON. */
async function* messagesIn(stream: AsyncIterable<Buffer>): AsyncGenerator<Message, void> {
  let rest = Buffer.alloc(0);
  for await (const chunk of stream) {
    rest = Buffer.concat([rest, chunk]);
    for (;;) {
      const start = rest.indexOf("\r\n\r\n") + 4;
      const length = Number(
        /Content-Length: (\d+)/.exec(rest.subarray(0, Math.max(0, start)).toString())?.[1],
      );
      if (start < 4 || rest.length < start + length) break;
      yield JSON.parse(rest.subarray(start, start + length).toString()) as Message;
      rest = rest.subarray(start + length);
    }
  }
}

test("the language server gives errors, definitions, theorems and formatting, and then ends", async () => {
  const cwd = folder({ "counter.ado": source, "step.ado": "// How far.\nconst STEP = 1;\n" });
  const uri = pathToFileURL(`${cwd}/counter.ado`).href;
  const server = spawn(
    process.execPath,
    [launcher, "language-server", "--stdio", `--clientProcessId=${process.pid}`],
    { cwd },
  );
  const messages = messagesIn(server.stdout);
  const send = (message: object): void => {
    const text = JSON.stringify({ jsonrpc: "2.0", ...message });
    server.stdin.write(`Content-Length: ${Buffer.byteLength(text)}\r\n\r\n${text}`);
  };
  const next = async (isWanted: (message: Message) => boolean): Promise<Message> => {
    for (;;) {
      const { value } = await messages.next();
      if (value === undefined) throw new Error("the server has ended");
      if (isWanted(value)) return value;
    }
  };
  let id = 0;
  const ask = async (method: string, params: object): Promise<unknown> => {
    const own = ++id;
    send({ id: own, method, params });
    return (await next((message) => message.id === own)).result;
  };
  const errors = async (): Promise<readonly string[]> => {
    const { params } = await next(({ method }) => method === "textDocument/publishDiagnostics");
    return params!.diagnostics.map(({ message }) => message);
  };

  expect(await ask("initialize", { processId: null, rootUri: null, capabilities: {} })).toMatchObject({
    capabilities: { definitionProvider: true },
  });
  send({ method: "initialized", params: {} });
  const textDocument = { uri };
  const opened = { ...textDocument, languageId: "ado", version: 1, text: source };
  send({ method: "textDocument/didOpen", params: { textDocument: opened } });
  expect(await errors()).toEqual([]);
  const position = { line: 4, character: 31 };
  expect(await ask("textDocument/definition", { textDocument, position })).toMatchObject({
    range: { start: { line: 1, character: 9 } },
  });
  expect(await ask("textDocument/codeLens", { textDocument })).toMatchObject([
    { command: { command: "muchado.check", arguments: [`${cwd}/counter.ado:few`] } },
  ]);
  const changed = {
    textDocument: { uri, version: 2 },
    contentChanges: [{ text: "ADO Counter {shared n:int := true; }" }],
  };
  send({ method: "textDocument/didChange", params: changed });
  expect(await errors()).toHaveLength(1);
  expect(await ask("textDocument/formatting", { textDocument, options: {} })).toMatchObject([
    { newText: "ADO Counter { shared n:int := true; }\n" },
  ]);

  const text = 'import "step.ado";\nimport "counter.ado";\nconst TWICE = STEP + STEP;\n';
  const importing = { uri: pathToFileURL(`${cwd}/new.ado`).href, languageId: "ado", version: 1, text };
  send({ method: "textDocument/didOpen", params: { textDocument: importing } });
  expect(await errors()).toEqual([
    expect.stringMatching(/counter\.ado:1:30: the first value is bool, not int/),
  ]);
  const inStep = { textDocument: importing, position: { line: 2, character: 15 } };
  expect(await ask("textDocument/definition", inStep)).toEqual({
    uri: pathToFileURL(`${cwd}/step.ado`).href,
    range: { start: { line: 1, character: 6 }, end: { line: 1, character: 10 } },
  });
  expect(await ask("textDocument/hover", inStep)).toMatchObject({
    contents: { value: "```ado\nconst STEP = 1;\n```" },
  });
  const { data } = (await ask("textDocument/semanticTokens/full", { textDocument: importing })) as {
    data: number[];
  };
  // `import` is a word of the language here, and what follows a string.
  expect(data.slice(0, 10)).toEqual([0, 0, 6, 0, 0, 0, 7, 10, 1, 0]);
  const inPath = { textDocument: importing, position: { line: 0, character: 10 } };
  expect(await ask("textDocument/definition", inPath)).toMatchObject({
    uri: pathToFileURL(`${cwd}/step.ado`).href,
    range: { start: { line: 0, character: 0 } },
  });
  // What is mended in one file is mended in those that import it.
  const mended = { textDocument: { uri, version: 3 }, contentChanges: [{ text: source }] };
  send({ method: "textDocument/didChange", params: mended });
  expect([await errors(), await errors()]).toEqual([[], []]);
  const behindDot = { textDocument, position: { line: 2, character: 22 } };
  expect(await ask("textDocument/completion", behindDot)).toEqual([{ label: "count" }]);
  const unsaved = { ...opened, uri: "untitled:Untitled-1" };
  send({ method: "textDocument/didOpen", params: { textDocument: unsaved } });
  expect(await ask("textDocument/codeLens", { textDocument: unsaved })).toEqual([]);
  await ask("shutdown", {});
  send({ method: "exit" });
  expect(await new Promise((resolve) => server.on("close", resolve))).toBe(0);
});

test("the formatter keeps the line ends and the byte order mark of a file from Windows", async () => {
  const saved = `\uFEFF// A counter.\n${source}`.replaceAll("\n", "\r\n");
  const cwd = folder({ "GOOD.ADO": saved, "bad.ado": saved.replace("  shared", "shared") });
  const asked = await muchado(["format", "--check", "GOOD.ADO", "bad.ado"], { cwd });
  expect([asked.stdout, asked.exitCode]).toEqual(["bad.ado\n", 1]);
  await muchado(["format", "bad.ado"], { cwd });
  expect(readFileSync(`${cwd}/bad.ado`, "utf8")).toBe(saved);
});
