/** Multi-Paxos in C with one defect each, of the sort that code has and models do not. */

import type { Mutant, PinnedRun } from "../../src/index.ts";
import type { Replacement } from "../../src/systems/compiled/compiled-system.ts";
import { mutantsOf } from "../mutants/mutants-of.ts";
import { multiPaxosC } from "./multi-paxos-c.ts";

/** What makes the defect, by the name of the mutant: the servers can be built with it too. */
export const replacements = new Map<string, readonly Replacement[]>();

const mutant = mutantsOf("multi-paxos-c", (name, about, replace: readonly Replacement[]) => {
  replacements.set(name, replace);
  return multiPaxosC(name, about, replace);
});

const at = (ballots: number, clients: number, crash = 0): PinnedRun => ({
  bounds: { ballots, clients },
  faults: { crash },
});
const replace = (text: string, by: string): readonly Replacement[] => [{ text, by }];

export const mutants: readonly Mutant[] = [
  mutant(
    "replies-before-persist",
    "an acceptor says that it has a log before it has stored it",
    replace(
      `    store(self);
  }
  send_accepted(owner_of(ballot), &(struct accepted){.ballot = ballot, .length = message->log_length});`,
      `  }
  send_accepted(owner_of(ballot), &(struct accepted){.ballot = ballot, .length = message->log_length});
  store(self);`,
    ),
    { at: at(2, 1, 1), survivesAt: [at(2, 1)] },
  ),
  mutant(
    "persists-one-field",
    "the promise is stored, and not the log behind it",
    replace("fixed + self->log_length * sizeof *self->log", "sizeof self->promised"),
    { at: at(2, 1, 1), survivesAt: [at(2, 1)] },
  ),
  mutant(
    "quorum-off-by-one",
    "half of the servers are taken for a majority",
    replace("servers > NODES / 2", "servers >= NODES / 2"),
    { at: at(1, 1) },
  ),
  mutant(
    "leader-counted-twice",
    "a leader counts itself, and then once more among all",
    replace(
      "holders += self->stored[node] >= length",
      "holders += node == self->id || self->stored[node] >= length",
    ),
    { at: at(1, 1) },
  ),
  mutant(
    "log-as-buffer",
    "a candidate copies what it is promised over its own log, and compares the two afterwards",
    replace(
      "  uint32_t theirs =",
      "  copy_log(self, message->log, message->log_length);\n  uint32_t theirs =",
    ),
    { at: at(2, 1), survivesAt: [at(1, 1)] },
  ),
  mutant(
    "index-too-far",
    "an entry is written one place behind the end of the log",
    replace("self->log[self->log_length++] =", "self->log[++self->log_length] ="),
    { at: at(1, 1) },
  ),
  mutant(
    "ballot-wraps",
    "after the last ballot a server begins again with its first one",
    replace(
      "if (BALLOT_MAX - self->promised < 1 + ahead) return;",
      "if (BALLOT_MAX - self->promised < 1 + ahead) self->promised = 0, ahead = self->id;",
    ),
    { at: at(3, 1) },
  ),
  mutant(
    "role-not-reset",
    "a leader that takes part in a later ballot goes on as if it led that one",
    replace("  self->role = role;\n", "  if (role != FOLLOWER) self->role = role;\n"),
    { at: at(2, 1), survivesAt: [at(1, 1)] },
  ),
  mutant(
    "restart-forgets-promise",
    "a server begins again as if it had promised nothing",
    replace("join(self, self->promised, FOLLOWER)", "join(self, 0, FOLLOWER)"),
    { at: at(2, 1, 1), survivesAt: [at(2, 1)] },
  ),
  mutant(
    "log-cut-too-long",
    "an acceptor that has more entries than it is sent keeps them behind those",
    replace(
      "    copy_log(self, message->log, message->log_length);\n    store(self);",
      `    uint32_t length = self->log_length;
    copy_log(self, message->log, message->log_length);
    if (length > self->log_length) self->log_length = length;
    store(self);`,
    ),
    { at: at(2, 2), survivesAt: [at(1, 2)] },
  ),
  mutant(
    "answers-last-client",
    "whatever is committed, the client that asked last is answered",
    replace(".client = entry->client}", ".client = self->log[self->log_length - 1].client}"),
    { at: at(1, 2), survivesAt: [at(1, 1)] },
  ),
  mutant(
    "request-appended-twice",
    "a request that is sent again takes effect again",
    replace(
      "entry->client != message->client || ",
      "entry->client != message->client || length <= self->committed || ",
    ),
    { at: at(1, 2), survivesAt: [at(1, 1)] },
  ),
  mutant(
    "commits-inherited",
    "a leader commits what it adopted before it has appended anything",
    [
      ...replace("if (self->log_length == 0) propose(self);", "if (1) propose(self);"),
      ...replace(" || last_ballot(message->log, message->log_length) != ballot) return;", ") return;"),
    ],
    { at: at(2, 1), survivesAt: [at(1, 1)] },
  ),
];
