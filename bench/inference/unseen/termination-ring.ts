// Termination detection by Dijkstra, Feijen and van Gasteren (EWD 840). A token travels down a ring
// past idle machines. Who wakes another turns black, and blackens the token, which voids the probe.
import { array, flag, model, range, record, system } from "../../../src/index.ts";

export default model({
  name: "termination-ring",
  about: "termination detection with a coloured token",
  theorem: "termination is announced only when all machines are idle",
  bounds: { machines: { default: 4, min: 2, max: 8, about: "machines in the ring" } },
  system({ machines }) {
    const machine = range(0, machines - 1);
    const state = {
      machines: array(machine, record({ isIdle: flag(), isBlack: flag() })),
      token: record({ at: machine, isWhite: flag() }),
      isAnnounced: flag(),
    };
    return system(state, ({ action, always }) => ({
      actions: {
        wake: action({ from: machine, to: machine }, (s, { from, to }) => {
          if (from === to || s.machines[from]!.isIdle) return false;
          s.machines[to]!.isIdle = false;
          s.machines[from]!.isBlack = true;
        }),
        rest: action({ at: machine }, (s, { at }) => {
          if (s.machines[at]!.isIdle) return false;
          s.machines[at]!.isIdle = true;
        }),
        probe: action({}, (s) => {
          if (s.token.at !== 0 || s.isAnnounced) return false;
          s.token.at = machines - 1;
          s.token.isWhite = true;
          s.machines[0]!.isBlack = false;
        }),
        pass: action({}, (s) => {
          const holder = s.machines[s.token.at]!;
          if (s.token.at === 0 || !holder.isIdle) return false;
          if (holder.isBlack) s.token.isWhite = false;
          holder.isBlack = false;
          s.token.at--;
        }),
        announce: action({}, (s) => {
          const first = s.machines[0]!;
          if (s.token.at !== 0 || !s.token.isWhite || first.isBlack || !first.isIdle) return false;
          s.isAnnounced = true;
        }),
      },
      properties: {
        terminated: always(
          (s) =>
            !s.isAnnounced ||
            machine.values().every((at) => s.machines[at]!.isIdle) ||
            "a machine still works",
        ),
      },
    }));
  },
});
