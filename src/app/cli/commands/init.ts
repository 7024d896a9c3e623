/** `muchado init`: writes a small working project into the current folder, and prints the next command. */

import {
  PROJECT_TEMPLATES,
  type ProjectTemplate,
  type TemplateKind,
  templateKindNamed,
  writeTemplate,
} from "../../runner/init.ts";
import type { RawArguments } from "../options/command-line.ts";
import { print } from "../output/streams.ts";

const KINDS = Object.keys(PROJECT_TEMPLATES) as TemplateKind[];

/** Without a kind, it lists them.  @returns the exit code.  @throws UsageError */
export function initCommand(typed: RawArguments): number {
  const [word] = typed.targets;
  print(word === undefined ? kindsText() : startProject(templateKindNamed(word)));
  return 0;
}

function kindsText(): string {
  const width = Math.max(...KINDS.map((kind) => kind.length));
  const rows = KINDS.map((kind) => `  ${kind.padEnd(width)}  ${PROJECT_TEMPLATES[kind].about}\n`);
  return `muchado init KIND writes a small working project into this folder:\n${rows.join("")}`;
}

/** Writes the files, and returns what to tell the user. */
function startProject(kind: TemplateKind): string {
  const { about, target, guide, dependencies }: ProjectTemplate = PROJECT_TEMPLATES[kind];
  const paths = writeTemplate(kind, ".");
  const lines = [
    `wrote ${about}:`,
    ...paths.map((path) => `  ${path}`),
    `guide: ${guide} in Muchado's package`,
    ...(dependencies ? [`first: npm install ${dependencies.join(" ")}`] : []),
    `next: npx muchado check ${target}`,
  ];
  return `${lines.join("\n")}\n`;
}
