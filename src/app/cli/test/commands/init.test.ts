import { mkdirSync, readdirSync, readFileSync, realpathSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, test } from "vitest";
import { packageFolder } from "../../../../modelling/model/stack.ts";
import { PROJECT_TEMPLATES, templateFiles, writeTemplate } from "../../../runner/init.ts";
import { expectRefused, folder, muchado, project } from "../fixtures/command.ts";

const read = (cwd: string, path: string): string => readFileSync(join(cwd, path), "utf8");

test("without a kind, init lists the kinds and writes nothing", async () => {
  const cwd = folder();
  const { exitCode, stdout } = await muchado(["init"], { cwd });
  const listed = [...stdout.matchAll(/^ {2}(\S+) /gm)].map(([, kind]) => kind);
  expect([exitCode, listed, readdirSync(cwd)]).toEqual([0, Object.keys(PROJECT_TEMPLATES), []]);
});

test("init writes a template's files, and names them and the next command", async () => {
  const cwd = project({});
  const { exitCode, stdout } = await muchado(["init", "go"], { cwd });
  const paths = [...stdout.matchAll(/^ {2}(\S+)$/gm)].map(([, path]) => path!);
  expect(Object.fromEntries(paths.map((path) => [path, read(cwd, path)]))).toEqual(templateFiles("go"));
  expect(paths).toEqual(expect.arrayContaining(["check/main.go", "model.ts", "muchado.config.ts"]));
  expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/\nnext: npx muchado check model.ts\n$/)]);
});

test("init names the packages that a template imports, and leaves the project's package.json alone", async () => {
  const cwd = folder({ "package.json": "{}" });
  const { stdout } = await muchado(["init", "client"], { cwd });
  const imported = [...read(cwd, "stock.ts").matchAll(/ from "(.*)";/g)].map(([, name]) => name);
  expect(stdout).toContain(`\nfirst: npm install ${imported.join(" ")}\nnext: `);
  expect(read(cwd, "package.json")).toBe("{}");
});

test.for(["Java", "JVM"])("init takes %s for the kind java", async (word) => {
  const cwd = folder();
  expect((await muchado(["init", word], { cwd })).exitCode).toBe(0);
  expect(read(cwd, "model.ts")).toContain("javaProgram");
});

test.for(["model.ts", "muchado.config.json"])(
  "init writes nothing into a folder that has %s",
  async (file) => {
    const cwd = folder({ [file]: "mine" });
    const message = `init overwrites nothing, and this folder has ${file}; run it in an empty folder`;
    await expectRefused(["init", "rust"], message, { cwd });
    expect([readdirSync(cwd), read(cwd, file)]).toEqual([[file], "mine"]);
  },
);

test.for([
  ["rusty", /^there is no kind of project named rusty; did you mean\b.*rust/],
  ["haskell", /^there is no kind of project named haskell; the kinds are protocol, /],
] as const)("init refuses the unknown kind %s", ([word, message]) =>
  expectRefused(["init", word], message, { cwd: folder() }),
);

test("init points go.mod and Cargo.toml at the harness library in the nearest node_modules", () => {
  const root = project({});
  const inner = join(root, "services", "log");
  mkdirSync(inner, { recursive: true });
  writeTemplate("go", root);
  writeTemplate("rust", inner);
  expect(read(root, "check/go.mod")).toContain("muchado/node => ../node_modules/muchado/harness/go\n");
  expect(read(inner, "check/Cargo.toml")).toContain('path = "../../../node_modules/muchado/harness/rust"');
});

test("init points Cargo.toml at the running Muchado's harness library, not at another installed copy", () => {
  const cwd = realpathSync(folder({ "node_modules/muchado/package.json": "{}" }));
  writeTemplate("rust", cwd);
  const [, path] = /muchado-node = \{ path = "(\.\..*)" \}/.exec(read(cwd, "check/Cargo.toml"))!;
  expect(resolve(cwd, "check", path!)).toBe(realpathSync(join(packageFolder, "harness", "rust")));
});

test("a go.mod has quotes around a path with a space", () => {
  expect(templateFiles("go", "../my tools")["check/go.mod"]).toContain('=> "../../my tools/harness/go"\n');
});
