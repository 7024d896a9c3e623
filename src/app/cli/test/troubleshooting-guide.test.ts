import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageFolder } from "../../../modelling/model/stack.ts";
import { codeIn } from "./fixtures/guide.ts";

const read = (file: string): string => readFileSync(join(packageFolder, file), "utf8");

/** The lines of the product's code, without its tests and comments. */
const lines = ["bin", "src"]
  .flatMap((folder) =>
    readdirSync(join(packageFolder, folder), { recursive: true, encoding: "utf8" }).map((file) =>
      join(folder, file),
    ),
  )
  .filter((file) => /\.[jt]s$/.test(file) && !/[\\/]test[\\/]/.test(file))
  .flatMap((file) => read(file).split("\n"))
  .filter((line) => !/^\s*(\/\/|\/?\*)/.test(line));

/** Whether one line has all parts of a message, in which `…` stands for what varies. */
function isInSource(message: string): boolean {
  const parts = message.split("…");
  return lines.some((line) => parts.every((part) => line.includes(part)));
}

test("each message that a heading of the troubleshooting page quotes occurs in the source", () => {
  const messages = read("docs/how-to/troubleshooting.md")
    .match(/^### .*$/gm)!
    .flatMap(codeIn);
  expect(messages).toContain("no model is exported");
  expect(messages.filter((message) => !isInSource(message))).toEqual([]);
});

test("the test of the troubleshooting page would notice a reworded message", () => {
  expect(isInSource("action … has never happened")).toBe(false);
});
