/** Arranges the fields of a state in tables, so that the same field of all nodes is in one row. */

import { getOrCreate } from "../../base/get-or-create.ts";

/** A table with a column for each index: the cell of a row and a column is the field at `paths[column]`. */
export interface StateFieldTable {
  readonly columns: readonly string[];
  readonly rows: readonly StateFieldTableRow[];
}

export interface StateFieldTableRow {
  /** The array that the row belongs to. The rows of one array are adjacent. */
  readonly group: string;
  /** The rest of the path after the index; empty for an array of plain values. */
  readonly label: string;
  readonly paths: readonly (string | undefined)[];
}

export interface StateFieldTableLayout {
  /** One table for each set of indices, such as `n1`, `n2`, `n3`. */
  readonly arrays: readonly StateFieldTable[];
  /** The paths of the fields that are not in an array. */
  readonly single: readonly string[];
}

/** Arranges paths such as `nodes[n1].accepted.ballot`, in their order. */
export function arrangeFieldsInTables(paths: readonly string[]): StateFieldTableLayout {
  const arrays = new Map<string, Map<string, Map<string, string>>>();
  const single: string[] = [];
  for (const path of paths) {
    const [, array, index, label] = /^([^[]+)\[([^\]]*)\]\.?(.*)$/s.exec(path) ?? [];
    if (array === undefined || index === undefined || label === undefined) {
      single.push(path);
      continue;
    }
    const columns = getOrCreate(arrays, array, () => new Map<string, Map<string, string>>());
    getOrCreate(columns, index, () => new Map<string, string>()).set(label, path);
  }
  const tables = new Map<string, { columns: string[]; rows: StateFieldTableRow[] }>();
  for (const [group, byIndex] of arrays) {
    const columns = [...byIndex.keys()];
    const labels = new Set([...byIndex.values()].flatMap((fields) => [...fields.keys()]));
    const table = getOrCreate(tables, JSON.stringify(columns), () => ({
      columns,
      rows: [] as StateFieldTableRow[],
    }));
    for (const label of labels) {
      table.rows.push({ group, label, paths: columns.map((column) => byIndex.get(column)!.get(label)) });
    }
  }
  return { arrays: [...tables.values()], single };
}
