/** Formats the help. It imports very little, so that `--help` answers quickly. */

import { wrapText } from "../../../reports/text/wrap.ts";
import type { CommandDeclaration } from "./command-declaration.ts";
import { type CommandName, commandDeclarations, commandSynopsis, isCommand } from "./flags.ts";
import { argumentsBeforeDoubleDash } from "./option-words.ts";

const ABOUT = "Checks models of replicated systems: every state they can reach within stated bounds.";

/** The commands, by what a user wants to do. */
const GROUPS: { readonly [title: string]: readonly CommandName[] } = {
  "Start a project": ["init"],
  "Find violations": ["check", "sweep", "simulate", "linearize", "validate"],
  "Understand a result": ["show", "replay", "explore", "explain"],
  "Trust a pass": ["mutants", "prove", "ci"],
  "Plan a run": ["list", "estimate", "worker"],
  "Editors and shells": ["format", "language-server", "mcp", "completion"],
};

const EXAMPLES = [
  ["muchado check", "take the tour of the bundled protocols and applications"],
  ["muchado check model.ts --faults crash=1", "check your own model, with one crash"],
  ["muchado show --html trace.html", "draw the last violation"],
] as const;

/** The options that most users need come first, in this order. */
const MOST_USED = [
  "bound",
  "faults",
  "property",
  "max-seconds",
  "reduce",
  "watch",
  "html",
  "verbose",
  "quiet",
  "json",
];
/** A shorter list of options is not divided. */
const FEW_OPTIONS = 12;

const EPILOGUE = [
  "`muchado check --help` lists the options of a check.",
  "Exit codes: 0 everything holds, 1 a violation, 2 inconclusive, 3 vacuous, 64 wrong usage or an unreadable model, 70 the tool or a model is at fault, 130 interrupted.",
];

const COMMON = [
  ["-h, --help", "print this"],
  ["--version", "print the version"],
] as const;

/** The command whose help `words` ask for, or `"all"` for the overview; `undefined` if they ask for no help. */
export function requestedHelp(words: readonly string[]): CommandName | "all" | undefined {
  const own = argumentsBeforeDoubleDash(words);
  const isHelp = (word: string): boolean => word === "--help" || word === "-h";
  // `muchado help`, `muchado help check` and `muchado check help`.
  const asksInWords = own.length <= 2 && own.includes("help");
  if (!asksInWords && !own.some(isHelp)) return undefined;
  const command = own.find((word) => word !== "help" && !word.startsWith("-"));
  return isCommand(command) ? command : "all";
}

/** The help in lines of at most `width` characters. */
export function helpText(asked: CommandName | "all", width: number): string {
  return `${(asked === "all" ? overview(width) : helpOf(asked, width)).join("\n")}\n`;
}

function overview(width: number): string[] {
  const rowOf = (name: CommandName): Row => [
    commandSynopsis(name, commandDeclarations[name]),
    commandDeclarations[name].about,
  ];
  const groups = Object.entries(GROUPS).map(([title, names]): Section => [title, names.map(rowOf)]);
  return [
    "muchado <command> [options]",
    "",
    ...wrapText(ABOUT, width),
    ...sections(groups, width),
    ...sections([["Examples", EXAMPLES]], width),
    ...sections([["Options", COMMON]], width),
    "",
    ...EPILOGUE.flatMap((line) => wrapText(line, width)),
  ];
}

function helpOf(name: CommandName, width: number): string[] {
  const command: CommandDeclaration = commandDeclarations[name];
  const { operand, about, options } = command;
  const rowOf = (option: string): Row => {
    const { value, about, standard } = options[option]!;
    const form = value === undefined ? `--${option}` : `--${option} ${value}`;
    return [form, standard === undefined ? about : `${about}; by default ${standard}`];
  };
  const names = Object.keys(options);
  const first = MOST_USED.filter((option) => names.includes(option)).map(rowOf);
  const rest = [...names.filter((option) => !MOST_USED.includes(option)).map(rowOf), ...COMMON];
  const parts: Section[] =
    names.length <= FEW_OPTIONS
      ? [["Options", [...names.map(rowOf), ...COMMON]]]
      : [
          ["Common options", first],
          ["More options", rest],
        ];
  return [
    ...wrapText(`muchado ${commandSynopsis(name, command)} [options]`, width),
    "",
    ...wrapText(about, width),
    ...(operand ? sections([["Arguments", [[operand.name, operand.about]]]], width) : []),
    ...sections(parts, width),
  ];
}

type Row = readonly [name: string, about: string];
type Section = readonly [title: string, rows: readonly Row[]];

const MARGIN = "  ";

/** Lays out names and descriptions in two columns, which all sections share. A name wider than half the width gets its own line. */
function sections(all: readonly Section[], width: number): string[] {
  const widest = Math.max(...all.flatMap(([, rows]) => rows.map(([name]) => name.length)));
  const column = Math.min(widest + 2 * MARGIN.length, Math.floor(width / 2));
  const linesOf = ([name, about]: Row): string[] => {
    const lines = wrapText(about, width - column).map((line) => " ".repeat(column) + line);
    const head = MARGIN + name;
    if (head.length + MARGIN.length > column) return [...wrapText(head, width, 2 * MARGIN.length), ...lines];
    return [head.padEnd(column) + lines[0]!.slice(column), ...lines.slice(1)];
  };
  return all.flatMap(([title, rows]) => ["", `${title}:`, ...rows.flatMap(linesOf)]);
}
