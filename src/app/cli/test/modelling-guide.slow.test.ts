import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { transformSync } from "esbuild";
import { describe, expect, test } from "vitest";
import * as muchado from "../../../index.ts";
import { templateFiles } from "../../runner/init.ts";
import { project } from "./fixtures/command.ts";
import fastPaxos from "./fixtures/fast-paxos.ts";
import { blocksOf, codeIn, filesAfter, tableRows } from "./fixtures/guide.ts";
import observedPaxos from "./fixtures/observed-paxos.ts";

const root = fileURLToPath(new URL("../../../../../", import.meta.url));
const read = (page: string): string => readFileSync(join(root, "docs", page), "utf8");
const [reference, mistakes] = read("reference/models.md").split("## When it does not work");
const counter = filesAfter(blocksOf(read("tutorials/protocol.md"))).at(-1)!["counter.ts"]!;
const log = templateFiles("protocol")["model.ts"]!;

/** The declarations of the reference's state. */
const declarations = blocksOf(reference!).find(({ note }) => note === "state")!.text;

/** The examples of each row of the reference's tables, as one body. */
const bodies = [...reference!.matchAll(/^\|.*\|$/gm)]
  .map(([row]) => codeIn(row).filter((code) => /^s\.\w/.test(code)))
  .filter((codes) => codes.length > 0)
  .map((codes) => `${codes.join("; ")};`);
const parameters = tableRows(reference!, "parameters | what they range over").map(
  ([code]) => codeIn(code!)[0]!,
);
const properties = tableRows(reference!, "property | asks")
  .map(([code]) => codeIn(code!)[0]!)
  .filter((code) => !code.includes("…"));
const [init] = codeIn(reference!).filter((code) => code.startsWith("init: "));

/** A system of the reference's state, as a program. */
function programOf(actions: readonly string[], rest = ""): string {
  const named = actions.map((action, i) => `action${i}: action(${action})`);
  return `${declarations}
    const make = () => system(state, ({ action, always, alwaysEach, atEnd, chosen, eventually, sometimes, step, where }) => ({
      actions: { ${named} },
      ${rest}
    }));`;
}

const examples = programOf(
  [...bodies.map((body) => `{}, (s) => { ${body} }`), ...parameters.map((choice) => `${choice}, () => {}`)],
  `${init}, properties: { ${properties.map((property, i) => `property${i}: ${property}`)} }`,
);

function evaluate<T>(program: string, result: string): T {
  const { code } = transformSync(program, { loader: "ts", target: "es2022" });
  const words = { ...muchado };
  return new Function(...Object.keys(words), `"use strict"; ${code}; return ${result};`)(
    ...Object.values(words),
  ) as T;
}

/** A check of a model, some steps deep. */
function check(
  model: muchado.Model,
  { maxDepth = Infinity, ...bounds }: { readonly [name: string]: number } = {},
  faults: { readonly [name: string]: number } = {},
) {
  const instance = muchado.instantiate(model, bounds, faults);
  const exploration = muchado.explore(instance, { maxDepth, maxBytes: 2 ** 26 });
  const properties = instance.defaultProperties;
  const circumstances = { target: model.name, workers: 1, seconds: 0, repeat: "", properties };
  return { words: instance.words, ...muchado.judge(instance, exploration, circumstances) };
}

/** What is wrong with a program that makes a system of the reference's state, if anything. */
function failureOf(program: string): string | undefined {
  try {
    const system = evaluate<() => muchado.System<unknown>>(program, "make");
    return check({ name: "reference", about: "", bounds: {}, system }, { maxDepth: 1 }).failure?.message;
  } catch (error) {
    return (error as Error).message;
  }
}

/** The model that a file exports. */
function modelIn(file: string): muchado.Model {
  const program = file.replaceAll(/^import [^;]*;$/gm, "").replace("export default", "const exported =");
  return evaluate(program, "exported");
}

describe("docs/reference/models.md", () => {
  test("has examples that pass the type check", async () => {
    const names = Object.keys(muchado).join(", ");
    const cwd = project({ "examples.ts": `import { ${names} } from "muchado"; ${examples}; make();` });
    const options = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2026", "--skipLibCheck"];
    const compiler = join(root, "node_modules/.bin/tsc");
    const run = promisify(execFile)(compiler, [...options, "examples.ts"], { cwd });
    expect(
      await run.then(
        () => "",
        ({ stdout }) => stdout,
      ),
    ).toBe("");
  });

  test("has examples that can be run", () => {
    expect(failureOf(examples)).toBeUndefined();
  });

  test("gives the sizes of the counter's states", () => {
    const sizes = [2, 5].map((clients) => check(modelIn(counter), { clients, maxDepth: 0 }).words);
    expect(sizes).toEqual([2, 8]);
  });

  test.each(tableRows(mistakes!, "you write | the tool says | write instead"))(
    "gives the real answer to %s",
    (written, said) => {
      const [code] = codeIn(written!);
      const isBody = /\bs\./.test(code!);
      const program = isBody ? programOf([`{}, (s) => { ${code} }`]) : `${programOf([])}; ${code};`;
      expect(failureOf(program)).toContain(codeIn(said!)[0]);
    },
  );
});

/** The properties that a model violates without crashes, once `wrong` stands in the place of `right`. */
function violationsWith(
  file: string,
  [right, wrong]: readonly [string, string],
  bounds: { readonly [name: string]: number },
) {
  expect(file).toContain(right);
  return violationsOf(check(modelIn(file.replace(right, wrong)), bounds, { crash: 0 }));
}

function violationsOf({ properties }: ReturnType<typeof check>) {
  return properties.flatMap(({ name, why }) => (why ? { name, why } : []));
}

describe("the log of `init protocol`", () => {
  test.each([
    ["a leader keeps its own log", "refines-ado", "votes[0]!.log", "leader.log", 2],
    ["a leader adopts the longest log", "refines-ado", "b.logTerm - a.logTerm || ", "", 3],
    [
      "a leader commits without a majority",
      "committed-on-quorum",
      "!isOnQuorum(s, term, log.length)",
      "false",
      2,
    ],
    ["a minority elects a leader", "refines-ado", "votes.length < quorum.length", "votes.length === 0", 2],
    ["a minority commits", "committed-on-quorum", ".length > NODES / 2", ".length >= 1", 2],
  ])("is refused at the bounds of its configuration if %s", (_, property, right, wrong, terms) => {
    expect(violationsWith(log, [right, wrong], { terms }).map(({ name }) => name)).toContain(property);
  });
});

describe("docs/tutorials/refinement.md", () => {
  test("observes Paxos with ballots from 0 so that it holds, unless proposers ignore earlier votes", () => {
    const { text } = blocksOf(read("tutorials/refinement.md")).at(-1)!;
    const fixture = readFileSync(join(root, "src/app/cli/test/fixtures/observed-paxos.ts"), "utf8");
    expect(fixture.replaceAll(/^ {6}/gm, "")).toContain(text);
    expect(check(observedPaxos).verdict).toBe("holds");
    expect(violationsOf(check(observedPaxos, { adopts: 0 }))).toMatchObject([{ name: "refines-ado" }]);
  });
});

describe("docs/how-to/write-a-view.md", () => {
  const viewed = filesAfter(blocksOf(read("how-to/write-a-view.md"))).at(-1)!["model.ts"]!;
  const committed = "log.slice(inherited), committed }";
  const committing = (index: string): string => `log.slice(inherited), committed: ${index} }`;

  test.each([
    ["PullPre: parent (0,0) < committed (1,1)", "= votes[0]!", "= (votes[0] = leader)"],
    [
      "PushPre: later owner of round 2 adopted (0,0) < (1,1)",
      committed,
      committing(
        "round === 1 && s.history[2].isElected && s.history[2].inherited === 0 ? log.length || -1 : committed",
      ),
    ],
    [
      "the parent of round 2 changed",
      "positionOf(s, parentTerm, inherited)",
      "positionOf(s, round === 2 && s.history[1].isElected ? 1 : parentTerm, inherited)",
    ],
    [
      "a commit of round 1 was undone",
      committed,
      committing('s.nodes[leaderOf(round)].role === "leader" ? committed : -1'),
    ],
    [
      "the first state has round 1 of n1 after (0,0): [] already",
      "=> s.history[term]!.isElected",
      "=> term > 0",
    ],
  ])("has a view that one mistake makes fail as the reference says: %s", (says, right, wrong) => {
    expect(read("reference/refinement.md")).toContain(says);
    expect(violationsWith(viewed, [right, wrong], { requests: 1 })[0]?.why).toBe(says);
  });

  test("advises a view under which Fast Paxos holds, unless its fast quorum is too small", () => {
    expect(check(fastPaxos).verdict).toBe("holds");
    expect(check(fastPaxos, { fastQuorum: 2 }).verdict).toBe("violated");
  });
});
