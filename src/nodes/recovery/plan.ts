/** What the test of `recovers` needs to know of a model at given bounds. */

import type { Json } from "../hosts/host.ts";

export interface Plan {
  readonly elects: readonly string[];
  readonly keepsAlive: readonly string[];
  /** The first id that no request of the search has. */
  readonly firstId: number;
  request(id: number): Json;
  /** How many of so many voters must be up, both to elect and to commit. */
  needed(voters: number): number;
  /** Whether the messages that are under way arrive. Only channels promise that. */
  readonly keepsMessages: boolean;
}

export const recoveryAssumption = ({ keepsMessages }: Plan): string =>
  `for recovers, a bounded test from each state: faults stop, messages under way ${keepsMessages ? "arrive" : "are lost"}, a node hears that its latest send to each ${keepsMessages ? "peer that is down" : "peer"} has failed if that send can fail, all later messages arrive in order, and nodes that hear no leader time out one at a time; it is skipped if no node that is up knows any voters, it passes if the nodes change their voters meanwhile so that they need one that is down, and a request counts as appended once its place is compacted; docs/libraries.md describes the test`;
