/** Tellers move money between accounts under two-phase locking. */

import { array, model, node, oneOf, option, range, record, system } from "muchado";

export default model({
  name: "transfers",
  about: "no transfer makes or loses money",
  bounds: {
    tellers: { default: 3, min: 1, max: 5, about: "tellers" },
    accounts: { default: 4, min: 2, max: 6, about: "accounts" },
  },
  system({ tellers, accounts }) {
    const teller = node(tellers, "t");
    const account = range(0, accounts - 1);
    const balance = range(-1, accounts - 1);
    const state = {
      accounts: array(accounts, record({ gain: balance, holder: option(teller) })),
      tellers: array(
        teller,
        record({ at: oneOf("idle", "locking", "locked", "debited"), from: account, to: account }),
      ),
    };
    return system(state, ({ action, always }) => ({
      init: action({}, (s) => {
        for (const one of account.values()) s.accounts[one].gain = 0;
      }),
      actions: {
        begin: action({ me: teller, from: account, to: account }, (s, { me, from, to }) => {
          const self = s.tellers[me];
          if (self.at !== "idle" || from === to || s.accounts[Math.min(from, to)].holder !== null)
            return false;
          s.accounts[Math.min(from, to)].holder = me;
          self.from = from;
          self.to = to;
          self.at = "locking";
        }),
        lock: action({ me: teller }, (s, { me }) => {
          const self = s.tellers[me];
          if (self.at !== "locking" || s.accounts[Math.max(self.from, self.to)].holder !== null) return false;
          s.accounts[Math.max(self.from, self.to)].holder = me;
          self.at = "locked";
        }),
        debit: action({ me: teller }, (s, { me }) => {
          const self = s.tellers[me];
          if (self.at !== "locked" || s.accounts[self.from].gain < 0) return false;
          s.accounts[self.from].gain--;
          self.at = "debited";
        }),
        end: action({ me: teller }, (s, { me }) => {
          const self = s.tellers[me];
          if (self.at !== "locked" && self.at !== "debited") return false;
          if (self.at === "debited") s.accounts[self.to].gain++;
          s.accounts[self.from].holder = s.accounts[self.to].holder = null;
          self.at = "idle";
        }),
      },
      properties: {
        conserved: always((s) => {
          const inTransit = s.tellers.filter(({ at }) => at === "debited").length;
          return account.values().reduce((sum, one) => sum + s.accounts[one].gain, inTransit) === 0;
        }),
      },
    }));
  },
});
