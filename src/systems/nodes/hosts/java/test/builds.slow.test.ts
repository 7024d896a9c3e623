import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { legacyDigestsOf } from "../../../../../modelling/model/foreign-code.ts";
import { isLong } from "../../../../../test/fixtures/tiers.ts";
import { START } from "../../../test/process/fixtures/inputs.ts";
import { projectOf, writeFiles } from "../../../test/process/fixtures/project.ts";
import { type JavaProgramOptions, javaProgram } from "../java-program.ts";
import { commitAll } from "./fixtures/git.ts";
import { lacksJava, lacksMaven } from "./fixtures/java.ts";

const HARNESS = `import muchado.*;
class Main implements Node<String, String> {
  public static void main(String[] arguments) { Harness.serve(host -> new Main(), String.class, String.class); }
  public void receive(int from, String message) {}
  public void timer(String name) {}
  public void request(int id, String request) {}
  public Observation observe() { return new Observation().term(target.Library.term()); }
}`;

/** Its package has the name of Maven's folder for output. */
const library = (term: number): string =>
  `package target; public class Library { public static int term() { return ${term}; } }`;

/** What version 0.2.0 computes for the harness with `library(1)` in its sources. */
const RELEASED_DIGEST = "2b50bbbebf66052e6dda3ae8805e9649685be09332d64758941e2fe6a0ca1138";

function hostIn(root: string, options: Partial<JavaProgramOptions>) {
  return javaProgram({ folder: join(root, "check"), main: "Main", ...options });
}

const termIn = (root: string, options: Partial<JavaProgramOptions>): number =>
  Object(hostIn(root, options).run([START])).observed.term;

/** Changes a file so that no tool could tell by its time. */
function backdate(root: string, file: string, text: string): void {
  writeFiles(root, { [file]: text });
  utimesSync(join(root, file), 0, 0);
}

describe.skipIf(lacksJava)("a Java library", () => {
  const files = { "check/Main.java": HARNESS, "src/target/Library.java": library(1) };

  test("is compiled from its current sources, which replacements leave unchanged", () => {
    const root = projectOf(files);
    const options = { sources: ["../src"] };
    const { digest, files: watched } = hostIn(root, options).prepare!();
    expect(watched).toEqual(Object.keys(files).map((file) => join(root, file)));
    const strays = { "check/._Main.java": "\0", "src/.DS_Store": "" };
    expect(hostIn(projectOf({ ...files, ...strays }), options).prepare!().digest).toBe(digest);
    expect(legacyDigestsOf(digest)).toEqual([RELEASED_DIGEST]);
    expect(termIn(root, { ...options, replace: [{ text: "return 1", by: "return 3" }] })).toBe(3);
    backdate(root, "src/target/Library.java", library(2));
    expect(termIn(root, options)).toBe(2);
    expect(hostIn(root, options).prepare!().digest).not.toBe(digest);
  });

  test("is built before its class path is read, and a rebuild does not affect a prepared host", () => {
    const root = projectOf(files);
    const build = ["javac", "-d", "../classes", "../src/target/Library.java"] as const;
    const early = hostIn(root, { build, classPath: ["../classes"] });
    early.prepare!();
    backdate(root, "src/target/Library.java", library(2));
    expect(termIn(root, { build, classPath: ["../classes"] })).toBe(2);
    expect(early.run([START])).toMatchObject({ observed: { term: 1 } });

    execFileSync("jar", ["--create", "--file", "library.jar", "-C", "classes", "."], { cwd: root });
    expect(termIn(root, { classPath: ["../*"] })).toBe(2);
  });

  test("runs despite a module-info.java, custom GC and heap options, and output at class loading", () => {
    const root = projectOf({
      ...files,
      "check/Main.java": HARNESS.replace("{\n", '{ static { System.out.println("loading"); }\n'),
      "src/module-info.java": "module library { exports target; }",
    });
    vi.stubEnv("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Xms2g -Xmx4g -Xlog:gc");
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(termIn(root, { sources: ["../src"], jvmOptions: ["-XX:+UseParallelGC"] })).toBe(1);
    expect(() => termIn(root, { sources: ["../src"], main: "Mane" })).toThrow(/lacks the main class Mane/);
  });

  test("is named in the error if it is missing", () => {
    const root = projectOf(files);
    expect(() => termIn(root, {})).toThrow(/Main.java:7: error: package target does not exist/);
    expect(() => termIn(root, { classPath: ["lib.jar"] })).toThrow(/lib.jar is on the harness's class path/);
    expect(() => termIn(root, { pom: "../pom.xml" })).toThrow(/pom.xml, does not exist/);
  });
});

const pom = (name: string, body: string): string => `<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId><artifactId>${name}</artifactId><version>1</version>
  <properties><maven.compiler.source>25</maven.compiler.source><maven.compiler.target>25</maven.compiler.target></properties>
  ${body}
</project>`;

const MODULES = {
  "pom.xml": pom(
    "all",
    "<packaging>pom</packaging><modules><module>core</module><module>app</module></modules>",
  ),
  "core/pom.xml": pom("core", ""),
  "core/src/main/java/target/Library.java": library(1),
  "app/pom.xml": pom(
    "app",
    "<dependencies><dependency><groupId>example</groupId><artifactId>core</artifactId><version>1</version></dependency></dependencies>",
  ),
  "check/Main.java": HARNESS,
};

// Maven first downloads its compiler.
test.skipIf(lacksMaven || !isLong)(
  "Maven builds the current sources of the modules that a harness needs, outside the project",
  () => {
    const root = projectOf({ ...MODULES, "runs/earlier.trace": "" });
    const options = { pom: "../app/pom.xml" };
    expect(termIn(root, options)).toBe(1);
    backdate(root, "core/src/main/java/target/Library.java", library(2));
    expect(termIn(root, options)).toBe(2);
    expect(existsSync(join(root, "core/target"))).toBe(false);
    expect(hostIn(root, options).prepare!().files).toHaveLength(Object.keys(MODULES).length);
  },
);

test.skipIf(lacksMaven || !isLong)(
  "Maven picks up changes to a parent POM without modules, and to a rebuilt jar",
  () => {
    const parentWith = (jar: string): string =>
      pom(
        "parent",
        `<packaging>pom</packaging><dependencies><dependency><groupId>example</groupId><artifactId>terms</artifactId>
      <version>1</version><scope>system</scope><systemPath>${join(root, jar)}</systemPath></dependency></dependencies>`,
      );
    const root = projectOf({
      "core/pom.xml": pom(
        "core",
        "<parent><groupId>example</groupId><artifactId>parent</artifactId><version>1</version></parent>",
      ),
      "core/src/main/java/target/Library.java": library(1).replace("return 1", "return Terms.FIRST"),
      "check/Main.java": HARNESS,
    });
    const terms = ["a.jar", "a.jar", "b.jar"].map((jar, i) => {
      writeFiles(root, {
        "pom.xml": parentWith(jar),
        "Terms.java": `package target; public class Terms { public static final int FIRST = ${i + 1}; }`,
      });
      execFileSync("javac", ["-d", "classes", "Terms.java"], { cwd: root });
      execFileSync("jar", ["--create", "--file", jar, "-C", "classes", "."], { cwd: root });
      return termIn(root, { pom: "../core/pom.xml" });
    });
    expect(terms).toEqual([1, 2, 3]);
  },
);

const plugin = (coordinates: string, goal: string): string => {
  const [group, name, version] = coordinates.split(":");
  return `<build><plugins><plugin>
    <groupId>${group}</groupId><artifactId>${name}</artifactId><version>${version}</version>
    <executions><execution><goals><goal>${goal}</goal></goals></execution></executions>
  </plugin></plugins></build>`;
};

test.skipIf(lacksMaven || !isLong)(
  "Maven builds with a module's test-jar, and with a plugin that reads .git",
  () => {
    const root = projectOf({
      "java/pom.xml": MODULES["pom.xml"],
      "java/core/pom.xml": pom("core", plugin("org.apache.maven.plugins:maven-jar-plugin:3.4.1", "test-jar")),
      "java/core/src/test/java/target/Library.java": library(4),
      "java/app/pom.xml": pom(
        "app",
        `<dependencies><dependency>
        <groupId>example</groupId><artifactId>core</artifactId><version>1</version><type>test-jar</type><scope>test</scope>
      </dependency></dependencies>
      ${plugin("io.github.git-commit-id:git-commit-id-maven-plugin:9.0.1", "revision")}`,
      ),
      "java/app/src/test/java/UsesHarness.java": "class UsesHarness extends Main {}",
      "check/Main.java": HARNESS,
    });
    commitAll(root);
    expect(termIn(root, { pom: "../java/app/pom.xml" })).toBe(4);
  },
);

// Few machines have Gradle itself, since its projects bring a wrapper.
test.runIf(isLong && spawnSync("gradle", ["--version"]).status === 0)(
  "Gradle gathers the jars of a library",
  () => {
    const root = projectOf({
      "settings.gradle": 'rootProject.name = "app"',
      "build.gradle": 'plugins { id "application" }\napplication { mainClass = "target.Library" }',
      "src/main/java/target/Library.java": library(5),
      "check/Main.java": HARNESS,
    });
    const build = ["gradle", "--no-daemon", "-p", "..", "installDist"] as const;
    expect(termIn(root, { build, classPath: ["../build/install/app/lib/*"] })).toBe(5);
  },
);

test.skipIf(lacksJava)("without Maven, a harness tells where to get it", () => {
  const printed = spawnSync("java", ["-XshowSettings:properties", "-version"], { encoding: "utf8" }).stderr;
  const root = projectOf(MODULES);
  vi.stubEnv("JAVA_HOME", /java.home = (.*)/.exec(printed)![1]);
  vi.stubEnv("PATH", root);
  expect(() => termIn(root, { pom: "../app/pom.xml" })).toThrow(/`mvn`, which was not found: install Maven/);
  vi.unstubAllEnvs();
});
