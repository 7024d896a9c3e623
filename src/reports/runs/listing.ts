/** Formats the catalog and single targets for `muchado list`, as text and as JSON. */

import type { CatalogEntry } from "../../modelling/model/catalog.ts";
import { unrequestedFaultNames } from "../../modelling/model/generated-parts.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import type { Bound, Model } from "../../modelling/model/model.ts";
import { countWithNoun } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { wrapText } from "../text/wrap.ts";

/** A target at its default bounds. */
export interface ListedTarget {
  readonly name: string;
  readonly instance: Instance;
  /** Its entry, if it is bundled. */
  readonly entry: CatalogEntry | undefined;
  /** The names of its mutants, and of the variants that show a finding. */
  readonly variants: readonly string[];
}

const TITLES = {
  protocol: "Protocols and libraries",
  reference: "Reference models",
  ado: "The ADO itself",
  application: "Applications",
  theorem: "Theorems about applications",
};
const INDENT = "  ";

/** The names of the targets, kind by kind. Mutants are only counted, and so are the findings that a listed target leads to. */
export function catalogOverviewText(catalog: readonly CatalogEntry[], width: number): string {
  const others = catalog.filter(({ kind }) => kind !== "mutant");
  const known = new Set(others.map(({ model }) => model.name));
  const main = others.filter(({ model: { name, expected } }) => {
    const [library, variant] = name.split("/");
    return variant === undefined || (expected === "violated" && !known.has(library!));
  });
  const kinds = Object.entries(TITLES).flatMap(([kind, title]) => {
    const names = main.flatMap((entry) => (entry.kind === kind ? entry.model.name : []));
    return names.length === 0 ? [] : [title, ...wrapIndented(names.join(", "), width)];
  });
  const counts = [
    countWithNoun(catalog.length - others.length, "mutant"),
    countWithNoun(others.length - main.length, "variant"),
  ];
  const more = [
    `There are also ${counts[0]}, and ${counts[1]} of libraries that show a finding or avoid it.`,
    "`muchado list TARGET` has the bounds, faults, properties and variants of a target or a file.",
  ];
  return [...kinds, "", ...more.flatMap((line) => wrapText(line, width)), ""].join("\n");
}

/** A paragraph for each target, with its bounds. */
export function catalogText(catalog: readonly CatalogEntry[], width: number): string {
  const lines = catalog.flatMap(({ kind, model, mutant }) => [
    ...wrapText(
      escapeUnprintable(`${model.name} (${mutant === undefined ? kind : `mutant of ${mutant.of}`})`),
      width,
    ),
    ...wrapIndented(model.about, width),
    ...wrapIndented(Object.entries<Bound>(model.bounds).map(boundText).join(" "), width),
  ]);
  return `${lines.join("\n")}\n`;
}

/** What a user can choose about one target. */
export function targetOptionsText({ name, instance, variants }: ListedTarget, width: number): string {
  const { model, budgets, properties, defaultProperties } = instance;
  const others = properties.map(([one]) => one).filter((one) => !defaultProperties.includes(one));
  const faults = [...Object.keys(budgets), ...unrequestedFaultNames(instance)].map(
    (fault) => `${fault}=${budgets[fault] ?? 0}`,
  );
  const sections: readonly (readonly [string, readonly string[]])[] = [
    [
      "Bounds (--bound NAME=N)",
      Object.entries<Bound>(model.bounds).map((one) => `${boundText(one)}: ${one[1].about}`),
    ],
    ["Faults (--faults NAME=N)", [faults.join(", ")]],
    ["Properties", [defaultProperties.join(", ")]],
    ["Properties that only --property NAME checks", [others.join(", ")]],
    ["Mutants and variants", [variants.join(", ")]],
  ];
  const lines = sections.flatMap(([title, texts]) => {
    const body = texts.flatMap((text) => wrapIndented(text, width));
    return body.length === 0 ? [] : [...wrapText(title, width), ...body];
  });
  const head = wrapText(
    escapeUnprintable([name, model.about].filter(Boolean).join(": ")),
    width,
    2 * INDENT.length,
  );
  return [...head, ...lines, ""].join("\n");
}

const boundText = ([name, bound]: readonly [string, Bound]): string =>
  `${name}=${bound.default} (${bound.min}..${bound.max})`;

const wrapIndented = (text: string, width: number): string[] =>
  text === "" ? [] : wrapText(escapeUnprintable(text), width - INDENT.length).map((line) => INDENT + line);

/** One JSON document. */
export interface TargetListDocument {
  readonly targets: readonly TargetJson[];
}

interface TargetJson {
  readonly name: string;
  /** `file` for a model that is not bundled. */
  readonly kind: CatalogEntry["kind"] | "file";
  readonly bounds: { readonly [name: string]: Pick<Bound, "default" | "min" | "max" | "about"> };
  readonly about: string;
  /** The model that a mutant varies. */
  readonly of: string | null;
  /** The default budget of each fault. This and the next two fields are present only for a target that was named. */
  readonly faults?: { readonly [name: string]: number };
  readonly properties?: readonly string[];
  /** Those that a check takes unless it is asked for others. */
  readonly defaultProperties?: readonly string[];
}

export const catalogListDocument = (catalog: readonly CatalogEntry[]): TargetListDocument => ({
  targets: catalog.map((entry) => targetJson(entry.model.name, entry.model, entry)),
});

export const targetListDocument = (targets: readonly ListedTarget[]): TargetListDocument => ({
  targets: targets.map(({ name, instance, entry }) => ({
    ...targetJson(name, instance.model, entry),
    faults: instance.budgets,
    properties: instance.properties.map(([one]) => one),
    defaultProperties: instance.defaultProperties,
  })),
});

function targetJson(name: string, model: Model, entry: CatalogEntry | undefined): TargetJson {
  const bounds = Object.entries<Bound>(model.bounds).map(
    ([bound, { default: standard, min, max, about }]) =>
      [bound, { default: standard, min, max, about }] as const,
  );
  const of = entry?.mutant?.of ?? null;
  return { name, kind: entry?.kind ?? "file", bounds: Object.fromEntries(bounds), about: model.about, of };
}
