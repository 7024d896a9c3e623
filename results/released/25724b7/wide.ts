import { array, model, node, range, system } from "muchado";

/** A state of more than eight words, which the search folds. */
export default model({
  name: "wide",
  about: "nodes fill their rows with large numbers",
  bounds: { cells: { default: 8, min: 1, max: 12, about: "cells of a row" } },
  system({ cells }) {
    const at = node(3);
    const state = { filled: array(at, range(0, cells)), rows: array(at, array(cells, range(0, 1_000_000))) };
    return system(state, ({ action, always }) => ({
      actions: {
        fill: action({ at }, (s, { at }) => {
          const cell = s.filled.get(at);
          if (cell === cells) return false;
          s.rows[at].set(cell, 1_000_000 - cell);
          s.filled.set(at, cell + 1);
        }),
      },
      properties: {
        inOrder: always((s) =>
          s.rows.every((row, at) => row.values().every((value, cell) => value > 0 === cell < s.filled.get(at))),
        ),
      },
    }));
  },
});
