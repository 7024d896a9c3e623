/** Reads the options of `muchado ci` from its command line and its configuration. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { displayPath } from "../../../modelling/model/stack.ts";
import { KnownViolationsFile } from "../../runner/files/known-file.ts";
import { DEFAULT_SHARDS_FOLDER } from "../../runner/plan/defaults.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { CertificateFolder } from "../../runner/suite/certificate-folder.ts";
import { type ConfigFile, readConfig } from "../../runner/suite/config-file.ts";
import { parseShard, type Shard } from "../../runner/suite/suite-parts.ts";
import type { SuiteSettings } from "../../runner/suite/suite-settings.ts";
import { workerCountOf } from "./check-options.ts";
import type { RawArguments } from "./command-line.ts";

export interface ReporterRequest {
  /** `junit=report.xml` */
  readonly text: string;
  /** The folder that its file is relative to. */
  readonly folder: string;
  /** The option or the place in the configuration that names it, for messages. */
  readonly by: string;
}

export interface CiOptions extends SuiteSettings {
  readonly reporters: readonly ReporterRequest[];
  readonly known: KnownViolationsFile | undefined;
  /** The shard to run; `undefined` for the whole suite. */
  readonly part: Shard | undefined;
  readonly isQuiet: boolean;
  readonly isPlain: boolean;
}

/** The default folder for certificates. */
const STANDARD_FOLDER = "results/certificates";

/** @throws UsageError */
export async function ciOptions(typed: RawArguments): Promise<CiOptions> {
  if (typed.targets.length > 0) {
    throw new UsageError(
      `unexpected argument ${JSON.stringify(typed.targets[0])}: the configuration names the runs`,
    );
  }
  const file = await readConfig(typed.value("config"));
  const isCertifying = typed.has("certify");
  const [shard, merged] = [typed.value("shard"), typed.value("merge")];
  if (shard !== undefined && merged !== undefined)
    throw new UsageError("--shard runs a part and --merge puts parts together: write one of them");
  if (shard !== undefined && isCertifying)
    throw new UsageError(
      "certificates are written where all parts are put together: write --certify with --merge",
    );
  if (typed.has("accept") && (shard ?? merged) !== undefined)
    throw new UsageError("--accept needs the whole suite in one process: leave out --shard and --merge");
  const { config, folder } = file;
  const path = config.known === undefined ? undefined : displayPath(join(folder, config.known));
  return {
    file,
    known: await KnownViolationsFile.open({ path, folder, accepts: typed.has("accept") }),
    reporters: reportersAsked(typed, file),
    certificates: openCertificates(file, isCertifying),
    isCertifying,
    part: shard === undefined ? undefined : parseShard(shard),
    parts: merged ?? typed.value("parts") ?? DEFAULT_SHARDS_FOLDER,
    isMerging: merged !== undefined,
    isFresh: typed.has("fresh"),
    workers: workerCountOf(typed, file.config.workers),
    isQuiet: typed.has("quiet"),
    isPlain: typed.has("no-color"),
  };
}

/** The reporters on the command line, or else those of the configuration. */
function reportersAsked(typed: RawArguments, { config, folder, place }: ConfigFile): ReporterRequest[] {
  const words = [...typed.values("reporter"), ...(typed.has("json") ? ["json"] : [])];
  if (words.length > 0) return words.map((text) => ({ text, folder: ".", by: "--reporter" }));
  return (config.reporters ?? []).map((text, i) => ({ text, folder, by: place(["reporters", i]) }));
}

function openCertificates(
  { config, folder, place }: ConfigFile,
  isCertifying: boolean,
): CertificateFolder | undefined {
  if (config.certificates === false) {
    if (isCertifying)
      throw new UsageError(`${place(["certificates"])}: no certificates are kept, so --certify has no use`);
    return undefined;
  }
  const path = displayPath(join(folder, config.certificates ?? STANDARD_FOLDER));
  if (config.certificates === undefined && !isCertifying && !existsSync(path)) return undefined;
  const certificates = new CertificateFolder(path);
  if (isCertifying) certificates.checkWritable();
  return certificates;
}
