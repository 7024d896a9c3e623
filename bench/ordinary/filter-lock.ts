/** Peterson's filter lock for several threads, one read or write a step. */

import { array, model, oneOf, range, record, system } from "muchado";

export default model({
  name: "filter-lock",
  about: "mutual exclusion from reads and writes",
  bounds: { threads: { default: 4, min: 2, max: 6, about: "threads" } },
  system({ threads }) {
    const id = range(0, threads - 1);
    const thread = record({ at: oneOf("idle", "yield", "scan", "check", "inside"), level: id, other: id });
    return system({ threads: array(threads, thread), victims: array(threads, id) }, ({ action, always }) => ({
      actions: {
        step: action({ me: id }, (s, { me }) => {
          const self = s.threads[me];
          const climb = (): void => {
            self.at = self.level === threads - 1 ? "inside" : "yield";
            if (self.at === "yield") self.level++;
          };
          if (self.at === "idle") climb();
          else if (self.at === "yield") {
            s.victims.set(self.level, me);
            self.other = 0;
            self.at = "scan";
          } else if (self.at === "scan") {
            if (self.other !== me && s.threads[self.other].level >= self.level) self.at = "check";
            else if (self.other === threads - 1) climb();
            else self.other++;
          } else if (self.at === "check") {
            if (s.victims.get(self.level) === me) self.at = "scan";
            else climb();
          } else {
            self.level = 0;
            self.at = "idle";
          }
        }),
      },
      properties: { exclusion: always((s) => s.threads.filter(({ at }) => at === "inside").length <= 1) },
    }));
  },
});
