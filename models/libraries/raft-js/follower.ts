/** What a follower does with its leader's entries and snapshots (thesis, 3.5 and 5.1). */

import { Log } from "./log.ts";
import type { Append, Install, Reply } from "./messages.ts";
import type { Server } from "./server.ts";

export function takeEntries(server: Server, { term, after, entries, committed, reads }: Append): Reply {
  const { log } = server;
  if (after.index < log.snapshot.index) return { type: "accept", term, index: server.committed, reads };
  if (!log.has(after))
    return { type: "refuse", term, index: Math.min(after.index - 1, log.last.index), reads };
  const index = after.index + entries.length;
  server.log = log.with(after.index, entries);
  server.commit(Math.min(committed, index));
  return { type: "accept", term, index, reads };
}

export function takeSnapshot(server: Server, { term, snapshot }: Install): Reply {
  if (snapshot.index > server.committed) {
    // Entries after the snapshot may have been acknowledged.
    server.log = new Log(snapshot, server.log.has(snapshot) ? server.log.after(snapshot.index) : []);
    server.committed = snapshot.index;
    server.register = snapshot.register;
  }
  return { type: "accept", term, index: snapshot.index, reads: 0 };
}
