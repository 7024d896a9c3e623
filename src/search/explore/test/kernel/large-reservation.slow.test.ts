import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

test("a dictionary of 2^31 words has room, also for code that was optimized for a small one", () => {
  const module = JSON.stringify(new URL("../../kernel/tuple-dictionary.js", import.meta.url));
  const script = `import { isTupleDictionaryCrowded, reserveTupleDictionary } from ${module};
    const small = reserveTupleDictionary(4, 0);
    for (let i = 0; i < 100_000; i++) isTupleDictionaryCrowded(small);
    const large = reserveTupleDictionary(4, 2 ** 34);
    console.log(JSON.stringify([large.entries.length, isTupleDictionaryCrowded(large)]));`;
  // These flags keep the code at the tier that has the defect, and compile it at once.
  const flags = ["--no-turbofan", "--no-concurrent-recompilation", "--input-type=module"];
  const printed = execFileSync(process.execPath, [...flags, "--eval", script], { encoding: "utf8" });
  expect(JSON.parse(printed)).toEqual([2 ** 31, false]);
});
