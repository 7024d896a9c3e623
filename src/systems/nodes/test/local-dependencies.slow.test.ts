/** For each host, a library in another folder holds and is certified. Then it gets a bug, and a time that is older than any build. */

import { symlinkSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { muchado } from "../../../app/cli/test/fixtures/command.ts";
import { templateFiles } from "../../../app/runner/init.ts";
import { lacksJava } from "../hosts/java/test/fixtures/java.ts";
import { lacksPython } from "../hosts/python/test/fixtures/python.ts";
import { lacksCargo } from "./fixtures/cargo.ts";
import { lacksGo } from "./process/fixtures/go.ts";
import { type Files, projectOf, writeFiles } from "./process/fixtures/project.ts";

interface Case {
  readonly about: string;
  readonly isSkipped?: boolean;
  /** The model's expression, in which `folder` is that of the harness. */
  readonly host: string;
  /** A node's first timer fails unless the library's number is 1. */
  readonly files: Files;
  /** Its path, and its text with a 1 in it. */
  readonly library: readonly [path: string, text: string];
}

const TICK = "export function tick(node) { if (++node.ticks !== 1) throw new Error(); }";
const JAVASCRIPT = {
  host: 'javascript(new URL("node.js", folder))',
  files: {
    "check/node.js": `import { tick } from "library";
export const node = { start: () => ({ ticks: 0 }), receive() {}, observe: () => ({}), timers: { tick } };`,
    "library/package.json": '{ "name": "library", "version": "1.0.0", "type": "module" }',
  },
};
const REPLY = JSON.stringify('{"effects":[],"observed":{}}');
const FAILURE = JSON.stringify('{"failure":"wrong"}');
const manifestOf = (name: string): string =>
  `[package]\nname = "${name}"\nversion = "0.1.0"\nedition = "2021"\n`;

const CASES: readonly Case[] = [
  {
    about: "JavaScript with a package of its workspace",
    ...JAVASCRIPT,
    library: ["library/index.js", TICK],
  },
  {
    about: "JavaScript with a package that keeps its version",
    host: JAVASCRIPT.host,
    files: {
      "check/node.js": JAVASCRIPT.files["check/node.js"],
      "check/node_modules/library/package.json": JAVASCRIPT.files["library/package.json"],
    },
    library: ["check/node_modules/library/index.js", TICK],
  },
  {
    about: "Python with a folder of sources",
    isSkipped: lacksPython,
    host: 'python({ folder, sources: ["../library"] })',
    files: {
      "check/main.py": `import library, muchado
class Server(muchado.Node):
    def __init__(self, host): self.ticks = 0
    def timer(self, name): self.ticks += 1; assert self.ticks == library.NUMBER
    def observe(self): return {}
muchado.serve(Server)`,
    },
    library: ["library/library.py", "NUMBER = 1"],
  },
  {
    about: "Go with a module that a folder replaces",
    isSkipped: lacksGo,
    host: "goProgram({ folder })",
    files: {
      "go.mod": templateFiles("go")["go.mod"]!,
      "check/go.mod": templateFiles("go")["check/go.mod"]!,
      "check/main.go": `package main
import ("example.com/replog"; "muchado/node")
type peer struct{ ticks int }
func (p *peer) Timer(string) { if p.ticks++; p.ticks != replog.Number { panic("wrong") } }
func (*peer) Receive(int, string) {}
func (*peer) Request(int, string) {}
func (*peer) Observe() node.Observation { return node.Observation{} }
func main() { node.Serve(func(*node.Host) node.Node[string, string] { return &peer{} }) }`,
    },
    library: ["library.go", "package replog\nconst Number = 1"],
  },
  {
    about: "Rust with a dependency by its path",
    isSkipped: lacksCargo,
    host: "rustProgram({ folder })",
    files: {
      "library/Cargo.toml": manifestOf("library"),
      "check/Cargo.toml": `${manifestOf("check")}[dependencies]\nlibrary = { path = "../library" }\n[workspace]`,
      "check/src/main.rs": `fn main() { for line in std::io::stdin().lines() {
  println!("{}", if library::NUMBER != 1 && line.unwrap().contains("tick") { ${FAILURE} } else { ${REPLY} }); } }`,
    },
    library: ["library/src/lib.rs", "pub const NUMBER: u32 = 1;"],
  },
  {
    about: "Java with a folder of sources",
    isSkipped: lacksJava,
    host: 'javaProgram({ folder, main: "Main", sources: ["../library"] })',
    files: {
      "check/Main.java": `import muchado.*;
class Main implements Node<String, String> {
  int ticks;
  public static void main(String[] arguments) { Harness.serve(host -> new Main(), String.class, String.class); }
  public void receive(int from, String message) {}
  public void timer(String name) { assert ++ticks == Library.NUMBER; }
  public void request(int id, String request) {}
  public Observation observe() { return new Observation(); }
}`,
    },
    library: ["library/Library.java", "class Library { static final int NUMBER = 1; }"],
  },
  {
    about: "C with a header in another folder",
    host: 'webassembly({ code: { files: [new URL("node.c", folder)], options: ["-Ilibrary"] } })',
    files: {
      "check/node.c": `#include <assert.h>
#include <library.h>
#include "muchado.h"
int ticks;
void muchado_on_start(int node, int nodes) {}
void muchado_on_message(int from, muchado_value message) {}
void muchado_on_timer(muchado_value name) { assert(++ticks == NUMBER); }
void muchado_on_observe(void) {}`,
    },
    library: ["library/library.h", "#define NUMBER 1"],
  },
  {
    about: "a program with a file that its command does not name",
    host: 'program({ folder, command: [process.execPath, "node.cjs"] })',
    files: {
      "check/node.cjs": `const number = require("../library/number.json");
require("node:readline").createInterface(process.stdin).on("line", (line) =>
  console.log(number !== 1 && line.includes("tick") ? ${FAILURE} : ${REPLY}));`,
    },
    library: ["library/number.json", "1"],
  },
];

test.for(CASES.map((one) => [one.about, one] as const))(
  "the verdict on %s is recomputed when that local library changes",
  async ([, one], { skip }) => {
    skip(one.isSkipped ?? false);
    const [path, text] = one.library;
    const root = projectOf({
      ...one.files,
      [path]: text,
      "model.js": `import * as nodes from "muchado/nodes";
const folder = new URL("check/", import.meta.url);
export default nodes.nodeModel({ name: "probe", about: "a probe", host: nodes.${one.host}, nodes: 1, timers: { tick: 1 } });`,
      "muchado.config.json": JSON.stringify({
        runs: [{ target: "model.js", properties: ["no-trap"] }],
        certificates: "certificates",
      }),
    });
    symlinkSync(join(root, "library"), join(root, "node_modules/library"), "junction");
    const outcomeOf = async (...words: string[]) => {
      const { stdout, stderr, exitCode } = await muchado(
        ["ci", "--json", "--quiet", "--workers", "1", ...words],
        { cwd: root },
      );
      return [exitCode, JSON.parse(stdout).runs?.[0].verdict ?? stderr];
    };
    expect(await outcomeOf("--certify")).toEqual([0, "holds"]);
    writeFiles(root, { [path]: text.replace("1", "2") });
    utimesSync(join(root, path), 1, 1);
    expect(await outcomeOf()).toEqual([1, "violated"]);
  },
);
