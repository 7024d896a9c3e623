import { execFileSync } from "node:child_process";
import { readFileSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { type Files, projectOf } from "../../../test/process/fixtures/project.ts";
import { cacheClassPathEntry } from "../class-path.ts";
import { harnessDigest } from "../harness-digest.ts";
import { MavenProject } from "../maven.ts";
import { lacksJava } from "./fixtures/java.ts";

const NOTHING = { sources: [], given: [], published: [], main: "Main", jvmOptions: [], replace: [] };

describe("the digest of a Maven project", () => {
  const code = {
    "pom.xml": "<project>\n</project>\n",
    ".mvn/maven.config": "-Dquorum=2\n",
    "src/main/java/A.java": "class A {\n}\n",
  };
  const resource = { "src/main/resources/template.java": "a\n" };
  const digestWith = (changes: Files): string => {
    const folder = projectOf({ ...code, ...resource, "kit/muchado/Host.class": "", ...changes });
    const { sources } = new MavenProject(join(folder, "pom.xml"), []);
    return harnessDigest({ ...NOTHING, folder, sources }, join(folder, "kit"));
  };
  const onWindows = (files: Files): Files =>
    Object.fromEntries(Object.entries(files).map(([name, text]) => [name, text.replaceAll("\n", "\r\n")]));

  test.for([
    "src/.DS_Store",
    "src/main/java/A.java~",
    "src/main/java/.A.java.swp",
    "src/main/java/._A.java",
    "dependency-reduced-pom.xml",
    ".flattened-pom.xml",
    ".mvn/wrapper/maven-wrapper.jar",
    "kit/muchado/Host.class",
  ])("leaves out %s", (name) => {
    expect(digestWith({ [name]: "x" })).toBe(digestWith({}));
  });

  test.for(Object.keys({ ...code, ...resource }))("covers %s", (name) => {
    expect(digestWith({ [name]: "x" })).not.toBe(digestWith({}));
  });

  test("depends on line endings in resources, but not in source code", () => {
    expect(digestWith(onWindows(code))).toBe(digestWith({}));
    expect(digestWith(onWindows(resource))).not.toBe(digestWith({}));
  });
});

test.skipIf(lacksJava)("the digest of a class path covers its files, however they are packed", () => {
  const folder = projectOf({
    "kit/muchado/Host.class": "",
    "plain/A.class": "a",
    "plain/B.class": "b",
    "laptop/A.class": "a",
    "laptop/B.class": "b",
    "laptop/.DS_Store": "",
    "laptop/muchado/Host.class": "another kit",
    "changed/A.class": "b",
    "changed/B.class": "a",
  });
  const digestOf = (entry: string): string =>
    harnessDigest(
      { ...NOTHING, folder, given: [cacheClassPathEntry(join(folder, entry))] },
      join(folder, "kit"),
    );
  utimesSync(join(folder, "laptop/A.class"), 0, 0);
  execFileSync("jar", ["-c0Mf", "../plain.jar", "B.class", "A.class"], { cwd: join(folder, "plain") });
  execFileSync("jar", ["-cMf", "laptop.jar", "-C", "laptop", "."], { cwd: folder });
  for (const entry of ["laptop", "plain.jar", "laptop.jar"]) expect(digestOf(entry)).toBe(digestOf("plain"));
  expect(digestOf("changed")).not.toBe(digestOf("plain"));

  // A jar that begins with a script counts by its bytes.
  const prefixed = ["one", "two"].map((script) => {
    writeFileSync(
      join(folder, "run.jar"),
      script + readFileSync(join(folder, "plain.jar"), "latin1"),
      "latin1",
    );
    return digestOf("run.jar");
  });
  expect(prefixed[0]).not.toBe(prefixed[1]);
});
