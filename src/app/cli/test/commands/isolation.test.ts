import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { expectRefused, folder, muchado } from "../fixtures/command.ts";
import { late } from "../fixtures/histories.ts";

describe("muchado linearize --consistency", () => {
  test("tells a serializable history from a strictly serializable one, with the cycle", async () => {
    const cwd = folder({ "late.edn": late });
    const weaker = await muchado(["linearize", "late.edn", "--consistency", "serializable"], { cwd });
    expect(weaker.stdout).toMatch(/^serializable late\.edn: 2 transactions, 2 clients, /);
    expect(weaker.exitCode).toBe(0);
    const words = ["linearize", "late.edn", "--consistency", "strict-serializable"];
    const stronger = await muchado(words, { cwd });
    expect(stronger.stdout.split("\n").slice(1)).toEqual([
      "  No order explains these 2 transactions (G-single-realtime):",
      "    T1, line 1, by 0: append(1, 5)",
      "    T2, line 3, by 1: read(1) → null",
      "  T1 comes before T2: T1 had returned when T2 was called.",
      "  T2 comes before T1: T2 has read(1) → null, without 5 of T1.",
      "  repeat: muchado linearize late.edn --consistency strict-serializable",
      "",
    ]);
    expect(stronger.exitCode).toBe(1);
    const json = JSON.parse((await muchado([...words, "--json"], { cwd })).stdout);
    expect(schemaErrors("linearize", json)).toBeNull();
    expect(json).toMatchObject({
      verdict: "violated",
      anomalies: [
        {
          name: "G-single-realtime",
          cycle: [
            { from: 1, to: 3 },
            { from: 3, to: 1 },
          ],
        },
      ],
    });
  });

  test("refuses an unknown level", async () => {
    const words = ["linearize", "late.edn", "--consistency", "serialisable"];
    const message =
      /^unknown consistency "serialisable"; did you mean `serializable`\? there are linearizable, /;
    await expectRefused(words, message, { cwd: folder({ "late.edn": late }) });
  });
});

describe("an isolation level by Elle's name", () => {
  const cwd = folder({ "own.edn": late.replaceAll(":process 1", ":process 0") });

  test("requires a session to see its own writes if it is a strong-session level", async () => {
    const judged = (level: string) =>
      muchado(["linearize", "own.edn", "--consistency", level, "--json"], { cwd });
    const [plain, strong] = await Promise.all([
      judged(":snapshot-isolation"),
      judged("strong-session-serializable"),
    ]);
    expect(JSON.parse(plain.stdout)).toMatchObject({ consistency: "snapshot", verdict: "satisfied" });
    const json = JSON.parse(strong.stdout);
    expect(schemaErrors("linearize", json)).toBeNull();
    expect(json).toMatchObject({ exitCode: 1, anomalies: [{ name: "G-single-process" }] });
  });

  test("gets another message if it is unsupported than if it is misspelt", () => {
    const message = "read-uncommitted is not checked by itself; a history that passes read-committed has it";
    return expectRefused(["linearize", "own.edn", "--consistency", "READ UNCOMMITTED"], message, { cwd });
  });
});
