import { array, list, messages, model, node, range, received, system } from "../../../src/index.ts";

export default model({
  name: "log-shipping",
  about: "a primary ships its log, entry by entry, and commits what all standbys have",
  theorem: "every standby has every committed entry",
  bounds: {
    standbys: { default: 2, min: 1, max: 4, about: "standbys" },
    entries: { default: 2, min: 1, max: 4, about: "entries" },
    commands: { default: 2, min: 1, max: 3, about: "different commands" },
  },
  system({ standbys, entries, commands }) {
    const standby = node(standbys, "b");
    const command = range(1, commands);
    const position = range(0, entries);
    const net = messages({ append: { index: position, command }, ack: { from: standby, length: position } });
    const state = {
      log: list(command, entries),
      matched: array(standby, position),
      committed: position,
      copies: array(standby, list(command, entries)),
      net,
    };
    return system(state, ({ action, fault, always, step }) => ({
      actions: {
        submit: action({ command }, (s, { command }) => {
          if (s.log.length >= entries) return false;
          s.net.append.send({ index: s.log.length, command });
          s.log.push(command);
        }),
        onAppend: action({ at: standby, m: received(net, "append") }, (s, { at, m }) => {
          const copy = s.copies[at]!;
          if (m.index !== copy.length) return false;
          copy.push(m.command);
          s.net.ack.send({ from: at, length: copy.length });
        }),
        onAck: action({ m: received(net, "ack") }, (s, { m }) => {
          if (m.length <= s.matched[m.from]!) return false;
          s.matched[m.from] = m.length;
        }),
        commit: action({}, (s) => {
          if (!s.matched.values().every((n) => n > s.committed)) return false;
          s.committed++;
        }),
      },
      faults: {
        primaryRestart: fault({}, (s) => {
          for (let b = 0; b < standbys; b++) s.matched[b] = 0;
        }),
      },
      properties: {
        durable: always((s) => {
          for (const copy of s.copies) {
            if (copy.length < s.committed) return "a committed entry is missing";
            for (let i = 0; i < s.committed; i++) if (copy.at(i) !== s.log.at(i)) return `entry ${i} differs`;
          }
          return true;
        }),
        monotonic: step((before, after) => after.committed >= before.committed),
      },
    }));
  },
});
