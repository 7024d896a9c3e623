import { execFileSync } from "node:child_process";
import { delimiter, join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { projectOf } from "../../../test/process/fixtures/project.ts";
import { classPathEntries } from "../class-path.ts";
import { lacksJava } from "./fixtures/java.ts";

const FILES = { "my libs/b 1.jar": "", "my libs/A.JAR": "", "my libs/notes.txt": "", "classes/A.class": "" };
const JARS = [join("my libs", "A.JAR"), join("my libs", "b 1.jar")];

const entriesIn = (root: string, ...classPath: (string | URL)[]): string[] =>
  classPathEntries(classPath, root).map((entry) => relative(root, entry));

describe("a class path", () => {
  test("may have wildcards, in paths and URLs", () => {
    const root = projectOf(FILES);
    for (const wildcard of ["my libs/*", "my libs/*.jar", new URL("my libs/*", pathToFileURL(`${root}/`))])
      expect(entriesIn(root, wildcard)).toEqual(JARS);
  });

  test("can be one text as Gradle prints it, with folders that are missing", () => {
    const printed = `${["classes", "resources", "my libs/*"].join(delimiter)}\n`;
    expect(entriesIn(projectOf(FILES), printed)).toEqual(["classes", ...JARS]);
  });

  test("is not split within a name that exists", () => {
    const name = `a${delimiter}b`;
    expect(entriesIn(projectOf({ [`${name}/c.jar`]: "" }), name, `${name}/*`)).toEqual([
      name,
      join(name, "c.jar"),
    ]);
  });

  test.skipIf(lacksJava).for(["-cfm", "-c0fm"])("follows the manifest of a jar made with %s", (flags) => {
    const manifest = `Class-Path: app.jar 100%.jar ${"missing.jar ".repeat(9)}my%20libs/b%201.jar\n`;
    const root = projectOf({ ...FILES, manifest, "classes/old/META-INF/MANIFEST.MF": "" });
    execFileSync("jar", [flags, "app.jar", "manifest", "-C", "classes", "."], { cwd: root });
    expect(entriesIn(root, "app.jar", "classes")).toEqual(["app.jar", JARS[1], "classes"]);
  });
});
