/** The type of each JSON document that Muchado prints or reads. The doc comment of a field here is the title of its schema. */

import type { historyDocument } from "../../src/reports/histories/history-document.ts";
import type { isolationDocument } from "../../src/reports/histories/isolation-document.ts";
import type { suiteOutcomeDocument } from "../../src/reports/pipeline/ci-json.ts";
import type { costEstimateDocument } from "../../src/reports/runs/estimate-text.ts";
import type { failureDocument } from "../../src/reports/runs/failure-document.ts";
import type { generatedMutantsDocument } from "../../src/reports/runs/generated-mutants-text.ts";
import type { killMatrixDocument } from "../../src/reports/runs/kill-matrix.ts";
import type { catalogListDocument } from "../../src/reports/runs/listing.ts";
import type { proofDocument } from "../../src/reports/runs/proof-document.ts";
import type { replayDocument } from "../../src/reports/runs/replay-text.ts";
import type { logValidationDocument } from "../../src/reports/runs/validation.ts";
import type { Config } from "../../src/verdicts/gate/config.ts";
import type { KnownViolations } from "../../src/verdicts/gate/known-violations.ts";
import type { ResultsDocument, resultsDocumentToJson } from "../../src/verdicts/judge/document.ts";
import type { StoredTrace } from "../../src/verdicts/trace/stored-trace.ts";

export interface Documents {
  /** What any command of `muchado` prints with `--json` where it has no answer */
  readonly failure: ReturnType<typeof failureDocument>;
  /** The answer of `muchado check`, `sweep` and `simulate` with `--json`, and of each file that `--out` writes */
  readonly check: ReturnType<typeof resultsDocumentToJson>;
  /** The answer of `muchado mutants --json` */
  readonly mutants: ReturnType<typeof killMatrixDocument>;
  /** The answer of `muchado mutants --generate --json` */
  readonly generate: ReturnType<typeof generatedMutantsDocument>;
  /** The answer of `muchado ci --reporter json` */
  readonly ci: ReturnType<typeof suiteOutcomeDocument>;
  /** The answer of `muchado prove --json`, and of each JSON file that its `--out` writes */
  readonly prove: ReturnType<typeof proofDocument>;
  /** The answer of `muchado estimate --json` */
  readonly estimate: ReturnType<typeof costEstimateDocument>;
  /** The answer of `muchado linearize --json` */
  readonly linearize: OneHistory | Histories;
  /** The answer of `muchado list --json` */
  readonly list: ReturnType<typeof catalogListDocument>;
  /** The answer of `muchado replay --json` */
  readonly replay: ReturnType<typeof replayDocument>;
  /** The answer of `muchado validate --json` */
  readonly validate: OneLog | Logs;
  /** The configuration of `muchado ci` */
  readonly config: Config;
  /** The file of known violations, which `--accept` writes */
  readonly known: KnownViolations;
  /** A trace file of Muchado, version 1, or version 2 for long traces; as MessagePack or as JSON */
  readonly trace: StoredTrace;
}

interface Linearizability extends ReturnType<typeof historyDocument> {}
interface Isolation extends ReturnType<typeof isolationDocument> {}
type OneHistory = Linearizability | Isolation;
interface OneLog extends ReturnType<typeof logValidationDocument> {}

/** A file that could not be read, or that an interrupt came before. */
interface Unanswered {
  readonly exitCode: number;
  readonly message: string;
}

/** The answers for several histories, in the order of their files. */
interface Histories extends Pick<ResultsDocument, "tool" | "exitCode"> {
  readonly histories: readonly (OneHistory | ({ readonly history: string } & Unanswered))[];
}

/** The answers for a folder of independent logs, in the order of their files. */
interface Logs extends Pick<ResultsDocument, "tool" | "exitCode"> {
  readonly logs: readonly (OneLog | ({ readonly log: string } & Unanswered))[];
}
