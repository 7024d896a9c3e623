import { describe, expect, test } from "vitest";
import type { CommandDeclaration } from "../../options/command-declaration.ts";
import { type CommandName, commandDeclarations } from "../../options/flags.ts";
import { helpText, requestedHelp } from "../../options/help.ts";

describe("the help", () => {
  test.each<[string, ReturnType<typeof requestedHelp>]>([
    ["--help", "all"],
    ["-h", "all"],
    ["help", "all"],
    ["help check", "check"],
    ["check help", "check"],
    ["show a.trace --help", "show"],
    ["no-such-command --help", "all"],
    ["check", undefined],
    ["check help me", undefined],
    ["check a -- --help", undefined],
    ["", undefined],
  ])("is asked for by %j: %s", (words, asked) => {
    expect(requestedHelp(words.split(" ").filter((word) => word !== ""))).toBe(asked);
  });

  test.each(Object.entries<CommandDeclaration>(commandDeclarations))(
    "describes %s, however narrow the terminal",
    (name, { options }) => {
      expect(helpText("all", 100)).toContain(`\n  ${name} `);
      for (const width of [30, 60, 100]) {
        const text = helpText(name as CommandName, width);
        for (const option of Object.keys(options)) expect(text).toContain(`\n  --${option}`);
        const tooLong = text.split("\n").filter((line) => line.length > width);
        expect(tooLong).toEqual([]);
      }
    },
  );

  test("puts descriptions beside the names of options, or below them if there is no room", () => {
    expect(helpText("replay", 40)).toContain(
      "\n  --no-color        print no colours\n                    (also NO_COLOR)\n",
    );
    expect(helpText("replay", 24)).toContain("\n  --target TARGET\n            another\n");
  });
});
