import { nodeModel, python } from "muchado/nodes";

export default nodeModel({
  name: "replog",
  about: "a replicated log in Python",
  // Muchado runs main.py in this folder, which may import from the sources.
  host: python({ folder: new URL("check", import.meta.url), sources: ["../src"] }),
  // At most so many timeouts, requests and crashes happen in one execution, at any node and any time.
  timers: { election: 2 },
  request: 1,
  faults: { crash: 1 },
  // What the client of each request may ask. No two requests have the same command.
  requests: (id) => [["append", `r${id}`]],
  // The answers must fit one log on one machine, where an append returns its position.
  object: {
    initial: 0,
    apply: (length: number) => [length + 1, length + 1],
    key: (length: number) => length,
  },
});
