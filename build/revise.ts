/**
 * `npm run revise [-- NAME…]` raises the revision of each built-in model whose sampled behaviour has changed, or that is named.
 * What is made from the model rises with it: a sample misses rare steps, and does not evaluate properties.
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
const samples = new Map(all.map((one) => [one.name, one.sample()]));
const hasChanged = (name: string): boolean =>
  names.includes(name) || samples.get(name) !== before[name]?.sample;
const after: Revisions = {};
for (const { name, base } of all) {
  const rises = hasChanged(name) || hasChanged(base);
  const revision = (before[name]?.revision ?? 0) + Number(rises);
  after[name] = { revision, sample: samples.get(name) ?? null };
  if (rises) console.log(`${name}@${revision}`);
}
const lines = Object.entries(after).map(
  ([name, { revision, sample }]) =>
    `  ${JSON.stringify(name)}: { "revision": ${revision}, "sample": ${JSON.stringify(sample)} }`,
);
writeFileSync(REVISIONS_FILE, `{\n${lines.join(",\n")}\n}\n`);
