import { array, model, node, oneOf, range, record, type State, system } from "../../../src/index.ts";

export default model({
  name: "msi-snoop",
  about: "write-back caches that snoop on an atomic bus",
  theorem: "every valid line has the value that was stored last",
  bounds: {
    cores: { default: 3, min: 1, max: 6, about: "cores" },
    values: { default: 2, min: 1, max: 4, about: "values besides 0" },
  },
  system({ cores, values }) {
    const core = node(cores, "core");
    const data = range(0, values);
    const state = {
      memory: data,
      lines: array(core, record({ tag: oneOf("I", "S", "M"), data })),
      lastStored: data, // ghost
    };
    function flush(s: State<typeof state>) {
      const dirty = s.lines.find((line) => line.tag === "M");
      if (dirty !== undefined) s.memory = dirty.data;
    }
    return system(state, ({ action, always }) => ({
      actions: {
        busRead: action({ c: core }, (s, { c }) => {
          if (s.lines[c]!.tag !== "I") return false;
          flush(s);
          for (const line of s.lines) if (line.tag === "M") line.tag = "S";
          s.lines[c] = { tag: "S", data: s.memory };
        }),
        busReadExclusive: action({ c: core }, (s, { c }) => {
          if (s.lines[c]!.tag === "M") return false;
          flush(s);
          for (let other = 0; other < cores; other++) s.lines[other] = { tag: "I", data: 0 };
          s.lines[c] = { tag: "M", data: s.memory };
        }),
        store: action({ c: core, v: data }, (s, { c, v }) => {
          if (s.lines[c]!.tag !== "M") return false;
          s.lines[c]!.data = v;
          s.lastStored = v;
        }),
        evict: action({ c: core }, (s, { c }) => {
          switch (s.lines[c]!.tag) {
            case "I":
              return false;
            case "M":
              s.memory = s.lines[c]!.data;
              break;
          }
          s.lines[c] = { tag: "I", data: 0 };
        }),
      },
      properties: {
        coherent: always(
          (s) => s.lines.every((line) => line.tag === "I" || line.data === s.lastStored) || "a stale line",
        ),
      },
    }));
  },
});
