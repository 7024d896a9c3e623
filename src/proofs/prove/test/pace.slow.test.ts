import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

test("a stopped proof waits for its signal, even if nothing else keeps the thread alive", () => {
  const script = `
    import { spendOneWorkStep as tick } from "${new URL("../logic/work.js", import.meta.url)}";
    import { InterruptibleRunner as Pace } from "${new URL("../stages/pace.js", import.meta.url)}";
    const ending = new AbortController();
    const work = () => {
      setTimeout(() => ending.abort("interrupted"), 50).unref();
      tick();
    };
    new Pace(ending.signal, () => true).run(work).catch(console.log);`;
  expect(String(execFileSync(process.execPath, ["--input-type=module", "-e", script]))).toBe("interrupted\n");
});
