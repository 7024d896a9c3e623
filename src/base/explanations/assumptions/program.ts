/** What the host of any program assumes. Other hosts share its first two entries. */

import type { AssumptionsById } from "../entries.ts";

export const NODE_PROGRAM_ASSUMPTIONS = {
  "whole-dump": {
    contracts: ["program", "java", "python", "rust"],
    summary: "the dump shows all of a node's state",
    sentence: "the harness's dump shows the whole state of a node",
    example:
      "The dump omits a count of missed heartbeats. A missed heartbeat then seems to change nothing, so the search never reaches the state in which the node gives up on its leader.",
    remedy:
      "Put every field that influences the node's behaviour into the dump. Or give no dump: Muchado then identifies a node by the inputs that it has received, which is exact but makes many more states.",
  },
  "current-build": {
    contracts: ["program", "webassembly"],
    summary: "the code that runs was built from the current sources",
    sentence: "the code that runs is that of the current sources, and no older build",
    example: "You introduce a bug and forget to compile, so Muchado checks the old binary, which passes.",
    remedy:
      "Build before each check. The host `program` does that for you if you put the command into its option `build`.",
  },
  "program-globals": {
    contracts: ["program"],
    summary: "no node keeps state in global variables or files",
    sentence:
      "global variables, the environment and files hold no state of a node, not even what its first start sets: all nodes and their restarts share one process",
    example:
      "A node keeps its vote in a global variable and never stores it. A simulated crash does not restart the process, so the vote survives here, although production would lose it.",
    remedy: "Keep all of a node's state in one object, and create that object anew for each input `start`.",
  },
  "program-replies": {
    contracts: ["program"],
    summary: "a call has finished when the program replies",
    sentence: "a call has done all its work when the program replies, and nothing of it fails later",
    example:
      "A background thread throws after the program has replied to Muchado, so the failure is not reported.",
    remedy:
      "Have the harness finish all work for an input before it replies. Return work that should happen later as the effect `job`, which becomes a separate step.",
  },
  "program-json": {
    contracts: ["program"],
    summary: "the spelling of JSON does not matter",
    sentence:
      "it does no harm that no escape, spelling of a number or repeated key of its JSON is kept, and that observed values are compared whatever the order of their keys",
    example:
      "A node compares messages as text, and mishandles `1.0` against `1`. Muchado parses and prints each message again, so both arrive as `1` and the defect does not show.",
    remedy: "Send the encoded message as a string if its exact text matters.",
  },
  "program-build": {
    contracts: ["program"],
    summary: "nothing overwrites the build during the search",
    sentence:
      "nothing replaces what `build` has made before the search ends, not even the build of another target or of other bounds",
    example:
      "The builds of a mutant and of the original write the same output file. All builds run before the first search, so both checks run whichever program was built last.",
    remedy: "Give each variant its own output file, or check one target at a time.",
  },
} satisfies AssumptionsById;
