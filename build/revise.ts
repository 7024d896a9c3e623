/**
 * `npm run revise [-- NAME…]` raises the revision of each built-in model whose sampled behaviour has changed. A named model is
 * raised in any case, with its mutants: the sample misses rare steps, and does not evaluate properties.
 */

import { writeFileSync } from "node:fs";
import { allRevised, REVISIONS_FILE, type Revisions, readRevisions } from "./revisions.ts";

const names = process.argv.slice(2);
const all = await allRevised();
const unknown = names.find((name) => !all.some((one) => one.name === name));
if (unknown !== undefined) {
  console.error(`${unknown} has no revision; models/revisions.json lists the names that have one`);
  process.exit(64);
}

const before = readRevisions();
const after: Revisions = {};
for (const one of all) {
  const [old, sample] = [before[one.name], one.sample()];
  const isChanged = sample !== old?.sample || names.includes(one.name) || names.includes(one.base);
  const revision = (old?.revision ?? 0) + Number(isChanged);
  after[one.name] = { revision, sample };
  if (isChanged) console.log(`${one.name}@${revision}`);
}
const lines = Object.entries(after).map(
  ([name, { revision, sample }]) =>
    `  ${JSON.stringify(name)}: { "revision": ${revision}, "sample": ${JSON.stringify(sample)} }`,
);
writeFileSync(REVISIONS_FILE, `{\n${lines.join(",\n")}\n}\n`);
