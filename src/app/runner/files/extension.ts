import { extname } from "node:path";

/** The extension of a file, with its dot and in small letters: `LOCK.ADO` is a program too. */
export const extensionOf = (path: string): string => extname(path).toLowerCase();

/** Splits `path:wanted`, where `wanted` names an export. A path alone wants none. */
export function splitPathAndExport(name: string): {
  readonly path: string;
  readonly wanted: string | undefined;
} {
  const [, path = name, wanted] = /^(.+\.\w+):([\p{L}_$][\p{L}\d_$]*)$/u.exec(name) ?? [];
  return { path, wanted };
}
