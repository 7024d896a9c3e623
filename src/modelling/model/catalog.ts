/** The catalog of models: their names, modules and expected results. */

import type { Over } from "./implementation.ts";
import type { ModelReference } from "./load.ts";
import type { Model } from "./model.ts";

/** A model that is known by name. */
export interface CatalogEntry {
  /** A `reference` model exists to be compared with published figures; a `mutant` is a model with a known defect. */
  readonly kind: "protocol" | "reference" | "application" | "theorem" | "mutant" | "ado";
  readonly model: Model;
  readonly reference: ModelReference;
  /** The URL of the file that it is written in, if a search of that file gives the same model: `mutants --generate` edits it. */
  readonly source?: string;
  /** Runs of the pinned suite. */
  readonly pinned?: readonly PinnedRun[];
  /** Whether its system needs a compiler, or packages that must be installed. Such a mutant is tried only when it is asked for. */
  readonly needsCompiler?: boolean;
  readonly mutant?: Mutant;
  /** The implementation for programs that run over the protocol, or why there is none. */
  readonly over?: Over;
  /** The same model with an invariant, for `muchado prove`. */
  readonly proof?: ModelReference;
}

/** Loads catalog entries on demand: all of them, at least the one called `name`, or those of the pinned suite. */
export type LoadCatalog = (name?: string, only?: "pinned") => Promise<readonly CatalogEntry[]>;

/** The bounds, fault budgets and search options of a run. Omitted values take the model's defaults. */
export interface PinnedRun {
  readonly bounds?: { readonly [name: string]: number };
  readonly faults?: { readonly [name: string]: number };
  /** The default reduction, for a search that would otherwise take long. */
  readonly reduce?: "symmetry" | "all";
  /** Whether the default suite of `ci` leaves it out: stored budgets, certificates and shards know only the released runs. */
  readonly isOnlyChecked?: true;
  /** Whether a command without a target leaves it to `ci`, so that the first run stays quick. */
  readonly isDeep?: true;
}

/** A variation of a model with one defect: it shows whether the checker would notice, and at which bounds. */
export interface Mutant {
  /** The name of the model it varies. */
  readonly of: string;
  readonly model: Model;
  /** The least bounds at which it is caught; for one that is expected to survive, the largest it was tried at. */
  readonly at: PinnedRun;
  /** Smaller bounds at which it is not caught, to show that they do not suffice. */
  readonly survivesAt?: readonly PinnedRun[];
  /** For a mutant that is expected to survive, why the change is harmless. */
  readonly survives?: string;
}
