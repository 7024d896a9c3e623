/** What the host of any program assumes. Other hosts share its first two entries. */

import type { Assumptions } from "../entries.ts";

export const PROGRAM = {
  "whole-dump": {
    contracts: ["program", "java", "python", "rust"],
    summary: "the dump shows all of a node's state",
    sentence: "the harness's dump shows the whole state of a node",
    example:
      "The dump omits a count of missed heartbeats, so the state in which the node gives up is never searched.",
    remedy:
      "Put every field that influences the node into the dump, or give no dump, which is exact but makes many more states.",
  },
  "current-build": {
    contracts: ["program", "webassembly"],
    summary: "the code that runs was built from the current sources",
    sentence: "the code that runs is that of the current sources, and no older build",
    example: "You add a bug and forget to compile, so the old binary passes.",
    remedy: "Build before each check; `program` does so with its option `build`.",
  },
  "program-globals": {
    contracts: ["program"],
    summary: "no node keeps state in global variables or files",
    sentence:
      "global variables, the environment and files hold no state of a node, not even what its first start sets: all nodes and their restarts share one process",
    example: "A vote in a global variable survives a crash here, although it was never stored.",
    remedy: "Keep all state in an object that each start makes anew.",
  },
  "program-replies": {
    contracts: ["program"],
    summary: "a call has finished when the program replies",
    sentence: "a call has done all its work when the program replies, and nothing of it fails later",
    example: "A background thread throws after the reply, and nobody sees it.",
    remedy: "Wait for all work of a call before you reply, or hand it out as a job.",
  },
  "program-json": {
    contracts: ["program"],
    summary: "the spelling of JSON does not matter",
    sentence:
      "it does no harm that no escape, spelling of a number or repeated key of its JSON is kept, and that observed values are compared whatever the order of their keys",
    example: "A node compares the texts `1.0` and `1` of two messages, which arrive spelt alike here.",
    remedy: "Send the encoded message as a string if its exact text matters.",
  },
  "program-build": {
    contracts: ["program"],
    summary: "nothing overwrites the build during the search",
    sentence:
      "nothing replaces what `build` has made before the search ends, not even the build of another target or of other bounds",
    example:
      "The build of a mutant and that of the original write the same file, so the wrong one is checked.",
    remedy: "Give each variant its own output file, or check one target at a time.",
  },
} satisfies Assumptions;
