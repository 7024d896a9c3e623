/**
 * Decides random programs with this build and with that of a commit, on the ADO and over Multi-Paxos: `verdicts COMMIT`.
 * It fails where a verdict or the length of a shortest trace differs.
 */

import { pathToFileURL } from "node:url";
import * as fc from "fast-check";
import { checkedProgram, formedProgram, program } from "../../src/systems/language/test/fixtures/programs.ts";
import { root } from "../contenders.ts";
import { buildOf } from "../two-builds.ts";

const PROGRAMS = 500;
/** Larger searches are counted as skipped, and another program is drawn. */
const MAX_STATES = 20_000;

const say = (line: string): void => void process.stdout.write(`${line}\n`);

/** Gives the answer of a build for a program; `undefined` if it has too many states. */
async function deciderIn(folder: string): Promise<(source: string) => string | undefined> {
  const load = (file: string) => import(pathToFileURL(`${folder}dist/${file}.js`).href);
  const { explore, instantiate }: typeof import("../../src/index.ts") = await load("src/index");
  const { theoremsOf }: typeof import("../../src/systems/language/load.ts") =
    await load("src/systems/language/load");
  const { overOf }: typeof import("../../models/catalog.ts") = await load("models/catalog");
  return (source) => {
    const read = theoremsOf("random.ado", source, overOf);
    if ("errors" in read) throw new Error(`${read.errors[0]!.message}\n${source}`);
    const { ending, violations, witnesses } = explore(instantiate(read.entries[0]!.model), {
      maxStates: MAX_STATES,
      maxBytes: 2 ** 28,
    });
    const found = violations[0] ?? witnesses[0];
    if (found !== undefined)
      return `${violations.length > 0 ? "violated" : "witnessed"} after ${found.depth} steps`;
    return ending === "states" ? undefined : ending;
  };
}

/** The release has no initial values for objects. */
const onAdo = fc
  .oneof(program, formedProgram, checkedProgram)
  .filter((text) => text.includes("(x: R, y: R)"));
const overMultiPaxos = onAdo
  .filter((text) => !text.includes("A returns"))
  .map((text) =>
    text
      .replace(" given ", " over multi-paxos(nodes = 2, ballots = 2, entries = 1) given ")
      .replace(/, times = [^;]*/, ""),
  );

const ours = await deciderIn(root);
const theirs = await deciderIn(buildOf(process.argv[2] ?? "HEAD", say));
for (const [name, programs] of Object.entries({ "on the ADO": onAdo, "over Multi-Paxos": overMultiPaxos })) {
  const counts: { [answer: string]: number } = {};
  const differences: string[] = [];
  const compare = (source: string): void => {
    const now = ours(source);
    const before = now && theirs(source);
    const kind = before?.split(" ")[0] ?? "skipped";
    counts[kind] = (counts[kind] ?? 0) + 1;
    fc.pre(before !== undefined);
    if (now !== before) differences.push(`${now}, but ${before} before:${source}`);
  };
  await fc.assert(fc.property(programs, compare), { numRuns: PROGRAMS, seed: 22, endOnFailure: true });
  for (const difference of differences) say(difference);
  say(`${name}: ${differences.length} of ${PROGRAMS} programs differ ${JSON.stringify(counts)}`);
  if (differences.length > 0) process.exitCode = 1;
}
