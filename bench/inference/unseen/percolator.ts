// Percolator's commit. Each transaction locks all keys, and commits by turning the lock on its
// primary key into a write. Anybody may roll the primary back, and settle other keys by its fate.
import { array, model, node, oneOf, option, record, set, system } from "../../../src/index.ts";

export default model({
  name: "percolator",
  about: "client-driven commit with a primary lock",
  theorem: "a transaction that is committed on one key is committed or still locked on every key",
  bounds: {
    transactions: { default: 2, min: 1, max: 4, about: "transactions" },
    keys: { default: 3, min: 2, max: 5, about: "keys" },
  },
  system({ transactions, keys }) {
    const txn = node(transactions, "t");
    const key = node(keys, "k");
    const state = {
      txns: array(
        txn,
        record({ phase: oneOf("new", "prewriting", "done"), primary: option(key), locked: set(key) }),
      ),
      rows: array(key, record({ lock: option(txn), committed: set(txn), rolledBack: set(txn) })),
    };
    return system(state, ({ action, always }) => ({
      actions: {
        begin: action({ by: txn, primary: key }, (s, { by, primary }) => {
          if (s.txns[by]!.phase !== "new") return false;
          s.txns[by]!.phase = "prewriting";
          s.txns[by]!.primary = primary;
        }),
        prewrite: action({ by: txn, at: key }, (s, { by, at }) => {
          const row = s.rows[at]!;
          if (s.txns[by]!.phase !== "prewriting" || row.lock !== null || row.rolledBack.has(by)) return false;
          row.lock = by;
          s.txns[by]!.locked.add(at);
        }),
        commit: action({ by: txn }, (s, { by }) => {
          const me = s.txns[by]!;
          if (me.phase !== "prewriting" || me.primary === null || me.locked.size < keys) return false;
          const row = s.rows[me.primary]!;
          if (row.lock !== by) return false;
          row.lock = null;
          row.committed.add(by);
          me.phase = "done";
        }),
        suspect: action({ of: txn }, (s, { of }) => {
          const { primary } = s.txns[of]!;
          if (primary === null || s.rows[primary]!.committed.has(of)) return false;
          if (s.rows[primary]!.lock === of) s.rows[primary]!.lock = null;
          s.rows[primary]!.rolledBack.add(of);
        }),
        resolve: action({ at: key }, (s, { at }) => {
          const row = s.rows[at]!;
          const owner = row.lock;
          if (owner === null) return false;
          const { primary } = s.txns[owner]!;
          if (primary === null) return false;
          if (s.rows[primary]!.committed.has(owner)) row.committed.add(owner);
          else if (s.rows[primary]!.rolledBack.has(owner)) row.rolledBack.add(owner);
          else return false;
          row.lock = null;
        }),
      },
      properties: {
        atomic: always((s) => {
          for (const t of txn.values()) {
            if (!key.values().some((k) => s.rows[k]!.committed.has(t))) continue;
            for (const k of key.values()) {
              const row = s.rows[k]!;
              if (!row.committed.has(t) && row.lock !== t)
                return `${txn.print(t)} is lost on ${key.print(k)}`;
            }
          }
          return true;
        }),
      },
    }));
  },
});
