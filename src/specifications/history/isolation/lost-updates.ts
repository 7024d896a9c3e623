/** Detects the lost update anomaly. */

import type { Anomaly, KeyVersions, VersionRead } from "./versions.ts";

/** Each two transactions that saw the same version of a key and wrote the next: one of them wrote over what it had not seen. */
export function lostUpdates(versions: readonly KeyVersions[]): Anomaly[] {
  return versions.flatMap(({ key, chain, loose, reads }) => {
    const writers = new Set([...chain, ...loose]);
    const updates = new Map<string, VersionRead>();
    const anomalies: Anomaly[] = [];
    for (const read of reads) {
      const { transaction, sources, after, value } = read;
      if (sources.length > 1 || !writers.has(transaction)) continue;
      const version = `${after} ${sources[0]}`;
      const other = updates.get(version);
      if (other === undefined) updates.set(version, read);
      else
        anomalies.push({
          kind: "lost-update",
          transactions: [other.transaction, transaction],
          key,
          value,
          other: value,
        });
    }
    return anomalies;
  });
}
