/** What a client that leads a cluster has invoked, and what becomes of that when it stops leading. */

import type { Leadership } from "../../../modelling/model/implementation.ts";
import { type InvocationLedger, leaderTenureOf, removeLedgerCalls, withLeaderTenure } from "./ledger.ts";

/** A cache key for a client's leadership. It omits `nameOf`, which depends only on the round. */
export function leadershipCacheKey(lead: Leadership | undefined): string {
  if (lead === undefined) return "follows";
  return `${lead.round} ${lead.log} ${lead.appended} ${lead.most} ${lead.committed}`;
}

/** The names of the methods that the leader has invoked in its round but not yet appended to the cluster's log. */
export function unappendedMethods({ appended, nameOf }: Leadership, invoked: number): string[] {
  return Array.from({ length: invoked - appended }, (_, i) => nameOf(appended + i + 1));
}

/** The ledger after a client stops leading: without its tenure, and without the methods that it has not sent. */
export function releaseLeadership(
  ledger: InvocationLedger,
  me: number,
  lead: Leadership | undefined,
): InvocationLedger {
  const tenure = leaderTenureOf(ledger, me);
  if (tenure === undefined) return ledger;
  const unsent = lead === undefined ? [] : unappendedMethods(lead, tenure.invoked);
  return withLeaderTenure(removeLedgerCalls(ledger, unsent), me, undefined);
}
