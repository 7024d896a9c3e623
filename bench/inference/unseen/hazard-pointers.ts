// Michael's hazard pointers around one shared pointer. A reader loads it, announces it, and loads it
// again. A writer swaps in a free block, and frees the old one after scanning all announcements.
import { array, model, node, oneOf, option, record, set, system } from "../../../src/index.ts";

export default model({
  name: "hazard-pointers",
  about: "safe memory reclamation",
  theorem: "no reader uses a freed block",
  bounds: {
    readers: { default: 2, min: 1, max: 4, about: "readers" },
    blocks: { default: 3, min: 2, max: 5, about: "blocks of memory" },
  },
  system({ readers, blocks }) {
    const reader = node(readers, "r");
    const block = node(blocks, "b");
    const phase = oneOf("idle", "loaded", "announced", "using");
    const state = {
      shared: option(block),
      blocks: array(block, record({ status: oneOf("free", "live", "retired"), scanned: set(reader) })),
      readers: array(reader, record({ phase, pointer: option(block), hazard: option(block) })),
    };
    return system(state, ({ action, always }) => ({
      actions: {
        load: action({ at: reader }, (s, { at }) => {
          const me = s.readers[at]!;
          if (me.phase !== "idle" || s.shared === null) return false;
          me.pointer = s.shared;
          me.phase = "loaded";
        }),
        announce: action({ at: reader }, (s, { at }) => {
          const me = s.readers[at]!;
          if (me.phase !== "loaded") return false;
          me.hazard = me.pointer;
          me.phase = "announced";
        }),
        validate: action({ at: reader }, (s, { at }) => {
          const me = s.readers[at]!;
          if (me.phase !== "announced") return false;
          me.phase = s.shared === me.pointer ? "using" : "idle";
        }),
        finish: action({ at: reader }, (s, { at }) => {
          const me = s.readers[at]!;
          if (me.phase !== "using") return false;
          me.pointer = null;
          me.hazard = null;
          me.phase = "idle";
        }),
        replace: action({ fresh: block }, (s, { fresh }) => {
          if (s.blocks[fresh]!.status !== "free") return false;
          if (s.shared !== null) s.blocks[s.shared]!.status = "retired";
          s.blocks[fresh]!.status = "live";
          s.shared = fresh;
        }),
        scan: action({ old: block, of: reader }, (s, { old, of }) => {
          if (s.blocks[old]!.status !== "retired" || s.readers[of]!.hazard === old) return false;
          s.blocks[old]!.scanned.add(of);
        }),
        free: action({ old: block }, (s, { old }) => {
          if (s.blocks[old]!.status !== "retired" || s.blocks[old]!.scanned.size < readers) return false;
          s.blocks[old]!.status = "free";
          s.blocks[old]!.scanned.clear();
        }),
      },
      properties: {
        "no-use-after-free": always((s) => {
          for (const at of reader.values()) {
            const { phase, pointer } = s.readers[at]!;
            if (phase === "using" && pointer !== null && s.blocks[pointer]!.status === "free") {
              return `${reader.print(at)} uses ${block.print(pointer)}, which is free`;
            }
          }
          return true;
        }),
      },
    }));
  },
});
