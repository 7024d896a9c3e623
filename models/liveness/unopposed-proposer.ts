/** Two proposers of whom one gives up: the other one, unopposed from then on, has a value chosen. */

import { proposers } from "./proposers.ts";

export default proposers("unopposed-proposer", "two proposers of Paxos, one of whom gives up at some point", {
  givesUp: true,
});
