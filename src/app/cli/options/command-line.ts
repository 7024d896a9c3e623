/** Parses the command line into a command and its options, or throws a one-line error. */

import yargs, { type Options } from "yargs";
import { didYouMean } from "../../../base/suggestion.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { CommandDeclaration } from "./command-declaration.ts";
import { type CommandName, commandDeclarations, commandSynopsis, commandWord, isCommand } from "./flags.ts";
import { argumentsBeforeDoubleDash } from "./option-words.ts";

/** A parsed command line. */
export interface ParsedCommandLine {
  readonly kind: CommandName;
  readonly typed: RawArguments;
}

/** Options as typed: nothing is converted yet. */
export interface RawArguments {
  readonly targets: readonly string[];
  /** All values of an option that takes one; none where it is not given. */
  values(option: string): readonly string[];
  /** The value of an option that can be given once.  @throws UsageError if it is given twice. */
  value(option: string): string | undefined;
  has(option: string): boolean;
}

/** A placeholder for a lone dash, which yargs would drop. */
const DASH = "\0-";

/** A description that keeps yargs from making a help of its own after each command. */
const HIDDEN = false;

const NOTHING_TO_DO = "say what to do, for instance `muchado check`; `muchado --help` lists the commands";

/** @throws UsageError */
export function readCommandLine(words: readonly string[]): ParsedCommandLine {
  let invocation: ParsedCommandLine | undefined;
  const parser = Object.entries<CommandDeclaration>(commandDeclarations)
    .reduce((parser, [name, command]) => {
      const { operand, options } = command;
      return parser.command(
        commandSynopsis(name, command),
        HIDDEN,
        (own) =>
          (operand ? own.positional(operand.name, { type: "string" }) : own).options(forYargs(options)),
        (found) => {
          invocation = {
            kind: name as CommandName,
            typed: typedArguments(found as Found, operand?.name ?? "target"),
          };
        },
      );
    }, yargs())
    .help(false)
    .version(false)
    .strict()
    .locale("en")
    .exitProcess(false)
    .parserConfiguration({
      "boolean-negation": false,
      "camel-case-expansion": false,
      "dot-notation": false,
      "duplicate-arguments-array": true,
      "parse-numbers": false,
      "parse-positional-numbers": false,
      "short-option-groups": false,
    });
  refuseValuesOfFlags(words);
  refuseDash(words);
  const shown = words.map((word) => (word === "-" ? DASH : word));
  parser.parse(shown, (error: Error | undefined) => {
    if (error) throw new UsageError(explain(error.message, words));
  });
  if (invocation === undefined) {
    throw new UsageError(NOTHING_TO_DO);
  }
  return invocation;
}

/** The result of yargs. Words after `--` are in `_`, behind the command. */
interface Found {
  readonly _: readonly (string | number)[];
  readonly [option: string]: unknown;
}

function forYargs(options: CommandDeclaration["options"]): { [option: string]: Options } {
  const entries = Object.entries(options).map(([name, { value, standard }]): [string, Options] => {
    const kind: Options = value === undefined ? { type: "boolean" } : { type: "string", requiresArg: true };
    return [name, { ...kind, hidden: true, ...(standard !== undefined && { default: standard }) }];
  });
  return Object.fromEntries(entries);
}

/** @param positional the name under which yargs stores the positional arguments. */
function typedArguments(found: Found, positional: string): RawArguments {
  const values = (option: string): string[] => {
    const given = found[option];
    const all: string[] = given === undefined ? [] : Array.isArray(given) ? given : [given as string];
    return all.map((value) => (value === DASH ? "-" : value));
  };
  return {
    targets: [...values(positional), ...found._.slice(1).map(String)],
    values,
    value(option) {
      const given = values(option);
      if (given.length > 1) throw new UsageError(`--${option} is given ${given.length} times`);
      return given[0];
    },
    has: (option) => found[option] === true,
  };
}

/** `--json=yes` would be read as false, and the word behind a flag as its value if it is `true` or `false`. */
function refuseValuesOfFlags(words: readonly string[]): void {
  for (const [i, word] of argumentsBeforeDoubleDash(words).entries()) {
    const [, flag, given] = /^--([\w-]+)(=)?/.exec(word) ?? [];
    const name = given === "=" || /^(true|false)$/.test(words[i + 1] ?? "") ? flag : undefined;
    const known = Object.values<CommandDeclaration>(commandDeclarations).map(
      ({ options }) => options[name ?? ""],
    );
    if (known.some((option) => option && option.value === undefined))
      throw new UsageError(`--${name} takes no value`);
  }
}

/** A lone dash means standard input. Commands that do not read it would silently ignore the dash. */
function refuseDash(words: readonly string[]): void {
  if (
    !["linearize", "validate"].includes(commandWord(words) ?? "") &&
    argumentsBeforeDoubleDash(words).includes("-")
  )
    throw new UsageError("- is standard input, which only `muchado linearize` and `muchado validate` read");
}

/** Rewords an error of yargs, and adds a suggestion. */
function explain(message: string, words: readonly string[]): string {
  const [, missing] = /^Not enough arguments following: (.+)$/.exec(message) ?? [];
  if (missing !== undefined) return `--${missing} needs a value`;
  const [, unknown] = /^Unknown arguments?: ([^,]+)/.exec(message) ?? [];
  if (unknown === undefined) return message.replaceAll(/\s+/g, " ");
  const command = commandWord(words);
  // Without a known command, yargs reports every option as unknown.
  if (command === undefined) return NOTHING_TO_DO;
  if (!isCommand(command)) {
    const suggestion =
      didYouMean(command, Object.keys(commandDeclarations)) ?? "`muchado --help` lists the commands";
    return `unknown command ${JSON.stringify(command)}; ${suggestion}`;
  }
  const option = words.find(
    (word) => /^--?/.test(word) && word.replace(/^--?/, "").split("=")[0] === unknown,
  );
  if (command === "ci" && unknown.startsWith("max-"))
    return `ci has no --${unknown}; set its limits with \`budget\` or \`runBudget\` in the configuration`;
  if (option !== undefined) {
    const suggestion = didYouMean(unknown, Object.keys(commandDeclarations[command].options))?.replace(
      "`",
      "`--",
    );
    return `unknown option ${option.split("=")[0]}${suggestion ? `; ${suggestion}` : ""}`;
  }
  return `unexpected argument ${JSON.stringify(unknown)}`;
}
