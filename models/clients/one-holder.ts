/** The invariant of locks whose clients call `workUnderLock` of `work.client.ts`. */

import type { ClientsView } from "../../src/systems/clients/clients.ts";

export function oneHolder({ clients }: Pick<ClientsView, "clients">): true | string {
  const working = clients.filter(({ notes }) => notes.isWorking).map(({ id }) => `c${id}`);
  return working.length <= 1 || `${working.join(" and ")} work under the lock at once`;
}
