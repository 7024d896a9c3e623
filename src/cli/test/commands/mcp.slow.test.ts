import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { expect, test } from "vitest";
import { counting, folder, launcher } from "../fixtures/command.ts";

interface Reply {
  readonly id: number;
  readonly result: {
    readonly tools: readonly { readonly name: string }[];
    readonly content: readonly { readonly text: string }[];
    readonly isError: boolean;
  };
}

test("an assistant checks a model, looks at a state of its counterexample, and is told of its mistakes", async () => {
  const properties = "small: always((s) => s.hands.get(0) < 2)";
  const cwd = folder({
    "wrong.ts": counting({ properties }),
    "long.ts": counting({ properties: 'wordy: always(() => "why ".repeat(9000))' }),
  });
  const server = spawn(process.execPath, [launcher, "mcp"], { cwd, stdio: ["pipe", "pipe", "inherit"] });
  const replies = createInterface(server.stdout)[Symbol.asyncIterator]();
  let id = 0;
  const say = (message: object): void => {
    server.stdin.write(`${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`);
  };
  const ask = async (method: string, params: object): Promise<Reply["result"]> => {
    say({ id: ++id, method, params });
    const reply = JSON.parse((await replies.next()).value!) as Reply;
    expect(reply.id).toBe(id);
    return reply.result;
  };
  const call = async (name: string, fields: object): Promise<string> => {
    const { content, isError } = await ask("tools/call", { name, arguments: fields });
    return `${isError ? "refused" : "answered"}: ${content[0]!.text}`;
  };

  const clientInfo = { name: "test", version: "1" };
  await ask("initialize", { protocolVersion: "2025-06-18", capabilities: {}, clientInfo });
  say({ method: "notifications/initialized" });
  expect((await ask("tools/list", {})).tools.map(({ name }) => name)).toEqual([
    "check",
    "explain",
    "state",
    "list",
  ]);
  const answer = await call("check", { target: "wrong.ts", bounds: { top: 2 } });
  expect(answer).toMatch(/^answered: violated wrong\.ts \(top=2\)/);
  const [, trace] = /^ {2}trace: (.*)$/m.exec(answer)!;
  expect(await call("state", { trace, step: 1 })).toContain("hands[h1]: 0 → 1");
  expect(await call("explain", { trace, from: 2 })).not.toContain("first state");
  expect(await call("check", { target: "none.ts" })).toContain("refused: muchado: none.ts: there is no such");
  expect(await call("check", { bounds: {} })).toMatch(/^refused: .*'target'/);
  const long = await call("check", { target: "long.ts" });
  expect(long).toMatch(/^answered: violated .* more characters.*^ {2}trace: /ms);
  server.stdin.end();
  expect(await new Promise((resolve) => server.on("close", resolve))).toBe(0);
});
