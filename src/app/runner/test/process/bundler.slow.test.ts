import { spawn } from "node:child_process";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";

test.skipIf(process.platform === "win32")(
  "the bundler works on after Ctrl-C has ended its process",
  async () => {
    const module = new URL("../../../../modelling/model/bundling/bundler.js", import.meta.url).href;
    const script = `
    const { transformWithEsbuild: transform } = await import(${JSON.stringify(module)});
    process.on("SIGINT", () => {});
    await transform("1", {});
    process.kill(-process.pid, "SIGINT");
    for (const { code } of await Promise.all([transform("a( )", {}), transform("b( )", {})])) process.stdout.write(code);`;
    const child = spawn(process.execPath, ["--input-type=module", "-e", script], { detached: true });
    expect(await text(child.stdout)).toBe("a();\nb();\n");
  },
);
