/** Lists all that `muchado explain` knows in one shape, in the sections of its list and of its page. */

import { ASSUMPTIONS } from "../../base/explanations/assumptions.ts";
import { CONTRACTS } from "../../base/explanations/contracts.ts";
import type { ExplanationEntry, Requirement } from "../../base/explanations/entries.ts";
import { PROPERTIES } from "../../base/explanations/properties.ts";
import { RESTRICTIONS } from "../../base/explanations/remarks.ts";
import { GUARDS, MEMBER_RULES } from "../../base/explanations/rules.ts";
import { outlineTemplate } from "../../base/explanations/template.ts";
import { guardInWords } from "../../specifications/ado/guards.ts";

export interface Topic {
  readonly id: string;
  readonly summary: string;
  /** Its paragraphs. A contract has none. */
  readonly parts: readonly { readonly label: string; readonly text: string }[];
  /** The assumptions of a contract. */
  readonly members: readonly Topic[];
}

function requirement([id, { summary, detail, example, remedy }]: readonly [string, Requirement]): Topic {
  const parts = [
    { label: "Demands", text: detail },
    { label: "Finds", text: example },
    { label: "Remedy", text: remedy },
  ];
  return { id, summary, parts, members: [] };
}

function caveat(
  label: string,
  [id, entry]: readonly [string, ExplanationEntry & { readonly sentence: string }],
): Topic {
  const parts = [
    { label, text: `${outlineTemplate(entry.sentence)}.` },
    { label: "Would miss", text: entry.example },
    { label: "Remedy", text: entry.remedy },
  ];
  return { id, summary: entry.summary, parts, members: [] };
}

const assumptionsIn = (contract: string | undefined): Topic[] =>
  Object.entries(ASSUMPTIONS)
    .filter(([, { contracts }]) => contracts?.some((id) => id === contract) ?? contract === undefined)
    .map((entry) => caveat("Assumes", entry));

export const SECTIONS = {
  Properties: Object.entries(PROPERTIES).map(requirement),
  "Rules of the ADO": [
    ...Object.entries(GUARDS).map(([id, entry]) =>
      requirement([id, { ...entry, detail: guardInWords(`${id}: `)! }]),
    ),
    ...Object.entries(MEMBER_RULES).map(requirement),
  ],
  "Restrictions of a search": Object.entries(RESTRICTIONS).map((entry) => caveat("Searches", entry)),
  Contracts: Object.entries(CONTRACTS).map(
    ([id, summary]): Topic => ({ id, summary, parts: [], members: assumptionsIn(id) }),
  ),
  "Assumptions of particular runs": assumptionsIn(undefined),
};

/** Every topic, each once. */
export const TOPICS: readonly Topic[] = [
  ...Object.values(SECTIONS).flat(),
  ...new Map(
    SECTIONS.Contracts.flatMap(({ members }) => members.map((one) => [one.id, one] as const)),
  ).values(),
];

/** The topic with this id, in any case. */
export const topicNamed = (word: string): Topic | undefined =>
  TOPICS.find(({ id }) => id.toLowerCase() === word.toLowerCase());
