import { array, bags, model, node, option, range, received, system } from "../../../src/index.ts";

export default model({
  name: "token-epochs",
  about: "a token is passed around, and a monitor mints one of a new epoch when it seems lost",
  theorem: "no two stations hold a token of the same epoch",
  bounds: {
    stations: { default: 3, min: 2, max: 5, about: "stations" },
    epochs: { default: 3, min: 1, max: 5, about: "epochs" },
  },
  system({ stations, epochs }) {
    const station = node(stations, "st");
    const epoch = range(1, epochs);
    const wire = bags({ token: { to: station, epoch } }, epochs);
    const state = {
      minted: range(0, epochs),
      holding: array(station, option(epoch)),
      newest: array(station, range(0, epochs)),
      wire,
    };
    return system(state, ({ action, fault, always, step }) => ({
      actions: {
        regenerate: action({ to: station }, (s, { to }) => {
          if (s.minted >= epochs) return false;
          s.minted += 1;
          s.wire.token.send({ to, epoch: s.minted });
        }),
        receive: action({ token: received(wire, "token") }, (s, { token }) => {
          s.wire.token.take(token);
          if (token.epoch < s.newest.get(token.to)) return; // stale: swallow it
          s.newest.set(token.to, token.epoch);
          s.holding.set(token.to, token.epoch);
        }),
        pass: action({ from: station, to: station }, (s, { from, to }) => {
          const mine = s.holding.get(from);
          if (mine === null || from === to) return false;
          s.holding.set(from, null);
          s.wire.token.send({ to, epoch: mine });
        }),
      },
      faults: {
        lose: fault({ token: received(wire, "token") }, (s, { token }) => {
          s.wire.token.take(token);
        }),
        crash: fault({ at: station }, (s, { at }) => {
          if (s.holding.get(at) === null) return false;
          s.holding.set(at, null);
        }),
      },
      properties: {
        unique: always((s) => {
          for (let a = 0; a < stations; a++)
            for (let b = a + 1; b < stations; b++)
              if (s.holding.get(a) !== null && s.holding.get(a) === s.holding.get(b))
                return "a token is held twice";
          return true;
        }),
        neverOlder: step((was, now) =>
          now.holding.values().every((e, at) => e === null || e >= (was.holding.get(at) ?? 0)),
        ),
      },
    }));
  },
});
