/** Go-back-N over channels that keep their order and may lose a packet. */

import { list, model, range, system } from "muchado";

export default model({
  name: "sliding-window",
  about: "a sender repeats its window until it is acknowledged",
  bounds: {
    packets: { default: 8, min: 1, max: 60, about: "packets to deliver" },
    capacity: { default: 4, min: 1, max: 9, about: "packets in a channel" },
  },
  system({ packets, capacity }) {
    const window = 3;
    const number = range(0, packets);
    const channel = list(number, capacity);
    const state = { base: number, next: number, delivered: number, forth: channel, back: channel };
    return system(state, ({ action, always }) => ({
      actions: {
        send: action({}, (s) => {
          if (s.next === packets || s.next >= s.base + window || s.forth.length === capacity) return false;
          s.forth.push(s.next++);
        }),
        timeOut: action({}, (s) => {
          if (s.next === s.base) return false;
          s.next = s.base;
        }),
        receive: action({}, (s) => {
          if (s.forth.length === 0 || s.back.length === capacity) return false;
          if (s.forth.shift() === s.delivered) s.delivered++;
          s.back.push(s.delivered);
        }),
        acknowledge: action({}, (s) => {
          if (s.back.length === 0) return false;
          s.base = Math.max(s.base, s.back.shift()!);
          s.next = Math.max(s.next, s.base);
        }),
        losePacket: action({}, (s) => {
          if (s.forth.length === 0) return false;
          s.forth.shift();
        }),
        loseAnswer: action({}, (s) => {
          if (s.back.length === 0) return false;
          s.back.shift();
        }),
      },
      properties: { acknowledged: always((s) => s.base <= s.delivered) },
    }));
  },
});
