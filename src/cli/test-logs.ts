/** For tests: logs of two-phase commit, and the words with which they are validated. */

const mapping = `export default {
  event: ({ who, action }) => ({ action, with: who === "tm" ? {} : { at: Number(who[2]) - 1 } }),
};`;
const lines = [
  ...["rm1", "rm2", "rm3"].map((who) => ({ who, action: "prepare" })),
  { who: "tm", action: "managerCommits" },
  { who: "rm1", action: "hearCommit" },
];
const logOf = (events: readonly object[]): string => events.map((event) => JSON.stringify(event)).join("\n");
export const files = {
  "mapping.js": mapping,
  "good.log": logOf(lines),
  "bad.log": logOf(lines.with(4, { who: "rm1", action: "hearAbort" })),
};
export const words = ["--target", "two-phase-commit", "--mapping", "mapping.js", "--quiet"];
