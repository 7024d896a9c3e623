import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";
import { EditorProgramAnalyzer } from "../../targets/open-programs.ts";

const source = `enum bool { NO, YES }
ADO Counter { shared count : int := 0; method add() { this.count := this.count + 1; } }
theorem few: always Counter count < 3 given clients = 1, each add(), times = 2;
`;
const cwd = folder({ "counter.ado": source });

function diagnosticsOf(text: string): object[] {
  const open = { uri: pathToFileURL(`${cwd}/new.ado`).href, getText: () => text };
  return new EditorProgramAnalyzer({ all: () => [open] }).diagnosticsOf(open);
}

test("an editor shows a warning at its place, or at the import of its file", () => {
  expect(diagnosticsOf(source)).toMatchObject([
    { severity: 2, range: { start: { line: 0, character: 5 }, end: { line: 0, character: 9 } } },
  ]);
  expect(diagnosticsOf('\nimport "counter.ado";')).toMatchObject([
    { severity: 2, range: { start: { line: 1 } }, message: expect.stringContaining("counter.ado:1:6: ") },
  ]);
  expect(diagnosticsOf("const A = B;")).toMatchObject([{ severity: 1 }]);
});

test("a run reports the same warning as the editor", async () => {
  const { stdout, exitCode } = await muchado(["check", "counter.ado", "--json"], { cwd });
  expect(JSON.parse(stdout).runs).toMatchObject([
    { verdict: "holds", warnings: [expect.stringMatching(/^counter\.ado:1:6: `bool` is built in/)] },
  ]);
  expect(exitCode).toBe(0);
});
