/** Lists all that `muchado explain` knows in one shape, in the sections of its list and of its page. */

import { ASSUMPTIONS } from "../../base/explanations/assumptions.ts";
import { ASSUMPTION_CONTRACTS } from "../../base/explanations/contracts.ts";
import type { ExplanationEntry, RequirementExplanation } from "../../base/explanations/entries.ts";
import { PROPERTY_EXPLANATIONS } from "../../base/explanations/properties.ts";
import { SEARCH_RESTRICTION_REMARKS } from "../../base/explanations/remarks.ts";
import { ADO_GUARD_EXPLANATIONS, MEMBERSHIP_RULE_EXPLANATIONS } from "../../base/explanations/rules.ts";
import { formatTemplateForReader } from "../../base/explanations/template.ts";
import { explainAdoGuard } from "../../specifications/ado/guards.ts";

export interface HelpTopic {
  readonly id: string;
  readonly summary: string;
  /** Its paragraphs. A contract has none. */
  readonly parts: readonly { readonly label: string; readonly text: string }[];
  /** The assumptions of a contract. */
  readonly members: readonly HelpTopic[];
}

function requirement([id, { summary, detail, example, remedy }]: readonly [
  string,
  RequirementExplanation,
]): HelpTopic {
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
): HelpTopic {
  const parts = [
    { label, text: `${formatTemplateForReader(entry.sentence)}.` },
    { label: "Would miss", text: entry.example },
    { label: "Remedy", text: entry.remedy },
  ];
  return { id, summary: entry.summary, parts, members: [] };
}

const assumptionsIn = (contract: string | undefined): HelpTopic[] =>
  Object.entries(ASSUMPTIONS)
    .filter(([, { contracts }]) => contracts?.some((id) => id === contract) ?? contract === undefined)
    .map((entry) => caveat("Assumes", entry));

export const HELP_TOPIC_SECTIONS = {
  Properties: Object.entries(PROPERTY_EXPLANATIONS).map(requirement),
  "Rules of the ADO": [
    ...Object.entries(ADO_GUARD_EXPLANATIONS).map(([id, entry]) =>
      requirement([id, { ...entry, detail: explainAdoGuard(`${id}: `)! }]),
    ),
    ...Object.entries(MEMBERSHIP_RULE_EXPLANATIONS).map(requirement),
  ],
  "Restrictions of a search": Object.entries(SEARCH_RESTRICTION_REMARKS).map((entry) =>
    caveat("Searches", entry),
  ),
  Contracts: Object.entries(ASSUMPTION_CONTRACTS).map(
    ([id, summary]): HelpTopic => ({ id, summary, parts: [], members: assumptionsIn(id) }),
  ),
  "Assumptions of particular runs": assumptionsIn(undefined),
};

/** Every topic, each once. */
export const HELP_TOPICS: readonly HelpTopic[] = [
  ...Object.values(HELP_TOPIC_SECTIONS).flat(),
  ...new Map(
    HELP_TOPIC_SECTIONS.Contracts.flatMap(({ members }) => members.map((one) => [one.id, one] as const)),
  ).values(),
];

/** The topic with this id, in any case. */
export const findHelpTopic = (word: string): HelpTopic | undefined =>
  HELP_TOPICS.find(({ id }) => id.toLowerCase() === word.toLowerCase());
