import { describe, expect, test } from "vitest";
import { counting, folder, muchado } from "../fixtures/command.ts";
import { estimated, unbounded } from "../fixtures/estimates.ts";

describe.concurrent("muchado estimate", () => {
  test("says if it cannot estimate, and what would help", async () => {
    const far = ["--bound", "top=100000", "--max-seconds", "0.1"];
    const cwd = folder({ "far.ts": counting(), "unbounded.ts": unbounded });
    const [known, unknown] = await Promise.all([
      muchado(["estimate", "far.ts", ...far], { cwd }),
      muchado(["estimate", "unbounded.ts", "--max-seconds", "0.1"], { cwd }),
    ]);
    expect(known.stdout).toMatch(/\n {2}states {3}at least [\d,]+: /);
    expect(known.stdout).toMatch(/cannot tell: .* more time/);
    expect(unknown.stdout).toMatch(/cannot tell: .* no bound can be made smaller\n/);
    expect(await estimated(["far.ts", ...far], cwd)).toMatchObject({ states: null, isExact: false });
  });

  test("needs a target", async () => {
    const { exitCode, stderr } = await muchado(["estimate"], { cwd: folder() });
    expect(exitCode).toBe(64);
    expect(stderr).toMatch(/estimate needs a target/);
  });
});
