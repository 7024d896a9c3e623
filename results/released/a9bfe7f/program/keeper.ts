import { nodeModel, program } from "muchado/nodes";

const keeper = (name: string, request: string) =>
  nodeModel({
    name,
    about: "nodes that keep requests for each other",
    host: program({ command: [process.execPath, "keeper.mjs"], folder: new URL(".", import.meta.url) }),
    nodes: 2,
    timers: { flush: 1 },
    request: 1,
    requests: () => [request],
    settings: () => ({ result: "kept" }),
    faults: { crash: 1 },
    without: ["refines-ado"],
  });

export const keeps = keeper("keeps", "keep");
export const fails = keeper("fails", "fail");
