import { array, interned, model, node, option, range, record, system } from "muchado";

/** Interned values, and records inside options. */
export default model({
  name: "journal",
  about: "writers stage an entry, and append it to a journal",
  bounds: { length: { default: 3, min: 1, max: 5, about: "entries of the journal" } },
  system({ length }) {
    const writer = node(2, "w");
    const entry = record({ by: writer, value: range(0, 1) });
    const state = { staged: array(writer, option(entry)), last: option(entry), journal: interned<readonly string[]>([]) };
    return system(state, ({ action, always, sometimes }) => ({
      actions: {
        stage: action({ by: writer, value: range(0, 1) }, (s, { by, value }) => {
          if (s.staged.get(by) !== null) return false;
          s.staged.set(by, { by, value });
        }),
        append: action({ by: writer }, (s, { by }) => {
          const staged = s.staged.get(by);
          if (staged === null || s.journal.length === length) return false;
          s.journal = [...s.journal, `${by} wrote ${staged.value}`];
          s.last = staged;
          s.staged.set(by, null);
        }),
      },
      properties: {
        recorded: always((s) => s.last === null || s.journal.at(-1) === `${s.last.by} wrote ${s.last.value}`),
        full: sometimes((s) => s.journal.length === length),
      },
    }));
  },
});
