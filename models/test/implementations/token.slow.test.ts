import { readFileSync } from "node:fs";
import { main } from "assemblyscript/asc";
import { expect, test } from "vitest";
import { tokenModel } from "../../implementations/token.ts";
import { check, outcome } from "../fixtures/check.ts";

const source = readFileSync(new URL("../../../../models/implementations/token.as", import.meta.url), "utf8");

/** The module that a source compiles to. */
async function compiled(source: string): Promise<Uint8Array> {
  let module: Uint8Array | undefined;
  const words = ["token.ts", "--outFile", "token.wasm", "--runtime", "stub", "--use", "abort=", "-O"];
  const { error, stderr } = await main(words, {
    readFile: (name) => (name === "token.ts" ? source : null),
    writeFile: (_, contents) => {
      module = contents as Uint8Array;
    },
    listFiles: () => [],
  });
  if (error) throw new Error(`${stderr}`);
  return module!;
}

test("a token protocol in AssemblyScript is checked like code in C", async () => {
  expect(outcome(check(tokenModel(await compiled(source))))).toEqual([9, 8, 8]);
});

test("two servers hold the token if a server accepts the same token twice", async () => {
  const forgetful = source.replace("if (message.number <= self.seen) return;", "");
  expect(outcome(check(tokenModel(await compiled(forgetful))))).toBe(
    "exclusive, 5 steps: 2 servers hold the token",
  );
});
