import { channels, flag, model, range, system } from "../../../src/index.ts";

const SENDER = 0;
const RECEIVER = 1;

export default model({
  name: "alternating-bit",
  about: "the alternating bit protocol on FIFO links that lose frames",
  theorem: "the receiver delivers the items 1, 2, 3, … in order, each once",
  bounds: {
    items: { default: 4, min: 1, max: 8, about: "items to send" },
    buffer: { default: 3, min: 1, max: 6, about: "frames on a link" },
  },
  system({ items, buffer }) {
    const item = range(0, items);
    const links = channels(2, 2, { data: { bit: flag(), item }, ack: { bit: flag() } }, buffer);
    const state = { sendBit: flag(), confirmed: item, expectBit: flag(), delivered: item, links };
    return system(state, ({ action, fault, step }) => ({
      actions: {
        transmit: action({}, (s) => {
          const out = s.links[SENDER]![RECEIVER]!;
          if (s.confirmed === items || out.length >= buffer) return false;
          out.send({ type: "data", bit: s.sendBit, item: s.confirmed + 1 });
        }),
        onData: action({}, (s) => {
          const inbox = s.links[SENDER]![RECEIVER]!;
          const back = s.links[RECEIVER]![SENDER]!;
          if (inbox.length === 0 || back.length >= buffer) return false;
          const frame = inbox.at(0);
          inbox.shift();
          if (frame.type === "data" && frame.bit === s.expectBit) {
            s.delivered = frame.item;
            s.expectBit = !s.expectBit;
          }
          back.send({ type: "ack", bit: frame.bit });
        }),
        onAck: action({}, (s) => {
          const inbox = s.links[RECEIVER]![SENDER]!;
          if (inbox.length === 0) return false;
          const frame = inbox.at(0);
          inbox.shift();
          if (frame.bit === s.sendBit && s.confirmed < items) {
            s.confirmed++;
            s.sendBit = !s.sendBit;
          }
        }),
      },
      faults: {
        lose: fault(
          { from: range(0, 1) },
          (s, { from }) => {
            const link = s.links[from]![1 - from]!;
            if (link.length === 0) return false;
            link.shift();
          },
          { budget: 2 },
        ),
      },
      properties: {
        inOrder: step(
          (was, now) =>
            now.expectBit === was.expectBit || now.delivered === was.delivered + 1 || "out of order",
        ),
      },
    }));
  },
});
