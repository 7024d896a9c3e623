/** Maps instructions to source lines, by running the program in `.debug_line` (DWARF 4, section 6.2). */

import { ByteReader } from "../wasm/byte-reader.ts";

interface SourceFile {
  /** The file's name, without its folder. */
  readonly file: string;
  /** Whether it belongs to the standard library of Rust or C++. */
  readonly isInLibrary: boolean;
}

export interface CSourceLine extends SourceFile {
  readonly line: number;
}

export interface LineTableRow extends CSourceLine {
  /** Where its code begins, counted from the contents of the code section. */
  readonly address: number;
}

const NO_FILE: SourceFile = { file: "", isInLibrary: false };

const LIBRARY =
  /(?:^|[\\/])(?:library[\\/](?:core|alloc|std)[\\/]src|c\+\+[\\/]v1|libcxx(?:abi)?[\\/]src)[\\/]/;

export interface LineTable {
  /** In the order of their addresses. */
  readonly lines: readonly LineTableRow[];
  /** The files of each unit, by the offset of its program. */
  readonly files: ReadonlyMap<unknown, readonly SourceFile[]>;
}

export function lineTableOf(section: Uint8Array): LineTable {
  const reader = new ByteReader(section);
  const lines: LineTableRow[] = [];
  const files = new Map<unknown, SourceFile[]>();
  while (!reader.isAtEnd) {
    const start = reader.at;
    const end = reader.u32() + reader.at;
    const version = reader.u16();
    if (version <= 4) files.set(start, readUnit(reader, end, lines));
    reader.at = end;
  }
  return { lines: lines.sort((a, b) => a.address - b.address), files };
}

/** The instructions of a line number program that matter here (DWARF 4, section 6.2.5). */
const OPCODE = {
  extended: 0,
  copy: 1,
  advancePc: 2,
  advanceLine: 3,
  setFile: 4,
  constAddPc: 8,
  fixedAdvancePc: 9,
};
const EXTENDED = { endSequence: 1, setAddress: 2 };

/** Adds the lines of a unit, and returns its files. */
function readUnit(reader: ByteReader, end: number, lines: LineTableRow[]): SourceFile[] {
  const program = reader.u32() + reader.at;
  const least = reader.u8();
  reader.skip(2); // operations of an instruction, and whether lines are statements at first
  const lineBase = reader.i8();
  const lineRange = reader.u8();
  const firstSpecial = reader.u8();
  const operands = Array.from({ length: firstSpecial - 1 }, () => reader.u8());
  const files = readFiles(reader);
  reader.at = program;

  let address = 0;
  let file = 1;
  let line = 1;
  // The linker gives removed code an address of 2^31 or more.
  const add = (): void => {
    if (address < 2 ** 31) lines.push({ address, ...(files[file] ?? NO_FILE), line });
  };
  while (reader.at < end) {
    const code = reader.u8();
    if (code >= firstSpecial) {
      const step = code - firstSpecial;
      address += Math.floor(step / lineRange) * least;
      line += lineBase + (step % lineRange);
      add();
    } else if (code === OPCODE.extended) {
      const next = reader.unsigned() + reader.at;
      const kind = reader.u8();
      if (kind === EXTENDED.endSequence) [address, file, line] = [0, 1, 1];
      if (kind === EXTENDED.setAddress) address = reader.u32();
      reader.at = next;
    } else if (code === OPCODE.copy) add();
    else if (code === OPCODE.advancePc) address += reader.unsigned() * least;
    else if (code === OPCODE.advanceLine) line += reader.signed();
    else if (code === OPCODE.setFile) file = reader.unsigned();
    else if (code === OPCODE.constAddPc) address += Math.floor((255 - firstSpecial) / lineRange) * least;
    else if (code === OPCODE.fixedAdvancePc) address += reader.u16();
    else for (let left = operands[code - 1]!; left > 0; left--) reader.unsigned();
  }
  return files;
}

/** Reads the tables of folders and files in the header of a unit. */
function readFiles(reader: ByteReader): SourceFile[] {
  const folders = [""];
  for (let name = reader.text(); name !== ""; name = reader.text()) folders.push(name);
  const files = [NO_FILE];
  for (let name = reader.text(); name !== ""; name = reader.text()) {
    const isInLibrary = LIBRARY.test(`${folders[reader.unsigned()]}/${name}`);
    files.push({ file: name.replace(/^.*[\\/]/, ""), isInLibrary });
    for (let i = 0; i < 2; i++) reader.unsigned();
  }
  return files;
}
