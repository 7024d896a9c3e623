import { describe, expect, test } from "vitest";
import { type CommandPlatform, wrapBatchFileInShell } from "../../hosts/process/batch-file.ts";

const FILES = [
  "C:\\my app\\gradlew",
  "C:\\my app\\gradlew.bat",
  "C:\\maven\\mvn",
  "C:\\maven\\mvn.cmd",
  "C:\\maven\\make.bat",
  "C:\\tools\\make.exe",
];
const windows: CommandPlatform = {
  platform: "win32",
  env: { Path: '"C:\\maven";C:\\tools', ComSpec: "C:\\Windows\\cmd.exe" },
  isFile: (path) => FILES.includes(path),
};
const folder = "C:\\my app\\check";

const lineOf = (...command: string[]) =>
  wrapBatchFileInShell({ command, folder }, windows).env?.MUCHADO_COMMAND;

describe("on Windows", () => {
  test("a shell runs a batch file, and expands its command line only once", () => {
    expect(wrapBatchFileInShell({ command: ["mvn", "compile"], folder, env: { A: "1" } }, windows)).toEqual({
      command: ["C:\\Windows\\cmd.exe", "/d", "/v:off", "/c", "%MUCHADO_COMMAND%"],
      folder,
      env: { A: "1", MUCHADO_COMMAND: "C:\\maven\\mvn.cmd compile" },
    });
  });

  test.for(["../gradlew", "..\\gradlew.bat"])("%s is found from the folder of the harness", (program) => {
    expect(lineOf(program, "-p", "..")).toBe('"C:\\my app\\gradlew.bat" -p ..');
  });

  test.for([
    ["", '""'],
    ["a&b|c>d^(e)", '"a&b|c>d^(e)"'],
    ["-Pa=1,2;3", '"-Pa=1,2;3"'],
    ["%PATH%!PATH!", '"%PATH%!PATH!"'],
    ['say "a&b"', '"say ""a&b"""'],
    ['a\\"b', '"a\\\\""b"'],
    ["C:\\my app\\", '"C:\\my app\\\\"'],
  ])("the argument %j stays text", ([word, quoted]) => {
    expect(lineOf("mvn", word!)).toBe(`C:\\maven\\mvn.cmd ${quoted}`);
  });

  test("a line break in an argument is refused", () => {
    expect(() => lineOf("mvn", "a\nb")).toThrow(/mvn.cmd is a batch file, so its arguments cannot contain/);
  });

  test.for(["make", "missing", "missing.bat"])("%s is run without a shell", (program) => {
    const call = { command: [program, "a\nb"], folder };
    expect(wrapBatchFileInShell(call, windows)).toBe(call);
  });
});

test("systems other than Windows do not treat batch files specially", () => {
  const call = { command: ["mvn"], folder };
  expect(wrapBatchFileInShell(call, { ...windows, platform: "linux" })).toBe(call);
});
