import { expect, test } from "vitest";
import { counting, folder } from "../fixtures/command.ts";
import { connect } from "../fixtures/mcp-client.ts";

test("an assistant checks a model, looks at a state of its counterexample, and is told of its mistakes", async () => {
  const properties = "small: always((s) => s.hands.get(0) < 2)";
  const cwd = folder({
    "wrong.ts": counting({ properties }),
    "long.ts": counting({ properties: 'wordy: always(() => "why ".repeat(9000))' }),
  });
  const { ask, call, close } = await connect(cwd);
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
  expect(await close()).toBe(0);
});
