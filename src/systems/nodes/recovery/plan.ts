/** What the test of `recovers` needs to know of a model at given bounds. */

import type { Json } from "../hosts/host.ts";

export interface RecoveryCheckSettings {
  readonly elects: readonly string[];
  readonly keepsAlive: readonly string[];
  /** The timers that have a leader leave a joint configuration; `undefined` if a change of members need not end. */
  readonly leavesJoint: readonly string[] | undefined;
  /** The first id that no request of the search has. */
  readonly firstId: number;
  request(id: number): Json;
  /** How many of so many voters must be up, both to elect and to commit. */
  needed(voters: number): number;
  /** Whether the messages that are under way arrive. Only channels promise that. */
  readonly keepsMessages: boolean;
}
