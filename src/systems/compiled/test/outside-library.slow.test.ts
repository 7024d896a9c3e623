import { chmodSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { expect, test } from "vitest";
import { folder, muchado } from "../../../app/cli/test/fixtures/command.ts";
import { compileAndAnalyzeSources } from "../compile.ts";

const SOURCE = `struct node { unsigned char count; };
void tick(struct node *self) { if (self->count < LIMIT) self->count++; }`;

const MODEL = `import { messages, model, node, range } from "muchado";
import { compiledSystem } from "muchado/compiled";
const code = { files: [new URL("node.c", import.meta.url)], options: ["-L/opt/limits", "-llimit"] };
export default model({
  name: "counter",
  about: "a counter whose limit is in a library",
  bounds: {},
  system: () =>
    compiledSystem({ code, nodes: node(1), state: { count: range(0, 9) }, network: messages({}) }, ({ always, called }) => ({
      actions: { tick: called() },
      properties: { small: always((s) => s.nodes[0].count <= 3) },
    })),
});`;

test.skipIf(process.platform === "win32")(
  "no certificate or checkpoint stays valid after a change to a library that clang links",
  async () => {
    const cwd = folder({
      "node.c": SOURCE,
      "model.js": MODEL,
      "muchado.config.json": '{ "runs": [{ "target": "model.js" }], "certificates": "certificates" }',
      // This compiler gives what the real one would make of the library.
      "bin/clang": '#!/bin/sh\n[ "$1" = --version ] || cp "$(dirname "$0")/linked.wasm" muchado-out.wasm\n',
    });
    chmodSync(join(cwd, "bin/clang"), 0o755);
    const setLimit = (LIMIT: number): void =>
      writeFileSync(
        join(cwd, "bin/linked.wasm"),
        compileAndAnalyzeSources({ files: [join(cwd, "node.c")], defines: { LIMIT } }).module,
      );
    const environment = { PATH: join(cwd, "bin") + delimiter + process.env.PATH };
    const run = (line: string) => muchado(`${line} --quiet --workers 1`.split(" "), { cwd, environment });

    setLimit(3);
    expect(await run("ci --certify")).toMatchObject({ exitCode: 0 });
    await run("check model.js --max-depth 1 --checkpoint saved");
    setLimit(4);
    expect((await run("ci")).exitCode).toBe(1);
    expect((await run("check model.js --resume saved")).stderr).toContain("executable has changed since");
  },
);
