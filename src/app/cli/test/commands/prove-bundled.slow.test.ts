import { expect, test } from "vitest";
import { sampleOf } from "../../../../test/fixtures/tiers.ts";

import { project, proof } from "../fixtures/prove-command.ts";

const PROOFS = [
  ["paxos"],
  ["single-paxos"],
  ["multi-paxos"],
  ["multi-paxos", "--bound", "inherited=1"],
  ["cas-paxos"],
  ["vertical-paxos"],
  ["vertical-paxos", "--bound", "variant=2"],
  ["raft"],
  ["chain-replication"],
];
const FREE: { readonly [name: string]: string[] } = {
  raft: ["servers", "terms", "entries"],
  "chain-replication": ["servers", "epochs", "updates"],
};

test.for(sampleOf(PROOFS, 1).map((words) => [words.join(" ")]))("%s is proved", async ([words]) => {
  const result = await proof(project(""), ...words!.split(" "));
  expect(result).toMatchObject({
    exitCode: 0,
    verdict: "proved",
    uncovered: [],
    free: expect.arrayContaining(FREE[words!] ?? ["ballots"]),
  });
});
