/** Two proposers who overtake each other, for ever if they like. */

import { proposers } from "./proposers.ts";

export default proposers("duelling-proposers", "two proposers of Paxos who overtake each other", {
  givesUp: false,
});
