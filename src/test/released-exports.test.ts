import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import * as muchado from "../index.ts";
import * as language from "../systems/language/load.ts";

/** What programs written for the first release import. Its types stand in `fixtures/released-types.ts`. */
const RELEASED = `
  BoundsError HistoryFileError HistoryRecorder NoSymmetry OutOfRange STRATEGIES UnreadableTrace adoSpecification
  apply array bags best branch builtInSpecifications canonicalText channels
  decodeTrace defineConfig documentTrace elementOf encodeTrace exitCodeOf explain explore
  exploreParallel findSymmetry findingsOf flag forget instantiate interchangeable interned
  judge layOut linearize list majority matchesBranch messages model
  node oneOf option parseHistory persist range received record
  recordingOf refusal replay replaySorted sequence set shapes simulate
  smrSpecification subset system verdictOf volatile
`;

test("All that the first release exported is exported still", () => {
  const names = RELEASED.trim().split(/\s+/);
  expect(Object.keys(muchado)).toEqual(expect.arrayContaining(names));
  expect(Object.keys(language)).toEqual(
    expect.arrayContaining(["formatError", "formatErrors", "protocolsOf", "theoremsOf"]),
  );
});

test("What a model's declaration says of its actions names no type that the package does not export", () => {
  const declaration = readFileSync(
    new URL("../../models/protocols/two-phase-commit.d.ts", import.meta.url),
    "utf8",
  );
  expect(declaration).toContain("readonly prepare: {\n        readonly at: number;");
  const ofModel = declaration.slice(declaration.indexOf("declare const _default"));
  expect(ofModel.match(/import\("[^"]+"\)/g)).toEqual(['import("../../src/index.ts")']);
});
