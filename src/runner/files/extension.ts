import { extname } from "node:path";

/** The extension of a file, with its dot and in small letters: `LOCK.ADO` is a program too. */
export const extensionOf = (path: string): string => extname(path).toLowerCase();
