/** Reads and writes the certificates of a suite, one JSON file each. They are looked up by content, not by file name. */

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { writeAtomically } from "../../../base/atomic-write.ts";
import { jsonText } from "../../../modelling/schema/plain/json-text.ts";
import {
  CERTIFICATE_FORMAT,
  CERTIFICATE_VERSION,
  type Certificate,
  type CertifiedRunSettings,
  certificateDifference,
  isSameRun,
} from "../../../verdicts/gate/certificate.ts";
import { makeFolder } from "../files/make-folder.ts";
import { runFileStem, UniqueFileNames } from "../files/run-name.ts";
import { checkFolderWritable } from "../files/writable.ts";
import { UsageError } from "../process/usage-error.ts";

interface Kept {
  readonly file: string;
  readonly certificate: Certificate;
}

export class CertificateFolder {
  readonly #path: string;
  readonly #kept: Kept[];

  /** Reads the certificates at `path`; none if the folder does not exist.  @throws UsageError */
  constructor(path: string) {
    this.#path = path;
    if (existsSync(path) && !statSync(path).isDirectory())
      throw new UsageError(`${path}: it is not a folder`);
    const files = existsSync(path) ? readdirSync(path).filter((file) => file.endsWith(".json")) : [];
    this.#kept = files.sort().map((file) => ({ file, certificate: readCertificate(join(path, file)) }));
  }

  /** @throws UsageError if certificates cannot be written here */
  checkWritable(): void {
    checkFolderWritable(this.#path);
  }

  /** The stored certificate of a run. */
  of(run: CertifiedRunSettings): Certificate | undefined {
    return this.#find(run)?.certificate;
  }

  /** Why the stored certificate does not match `now`; `undefined` if it does. */
  objection(now: Certificate): string | undefined {
    const kept = this.#find(now);
    if (kept === undefined) return `there is no certificate in ${this.#path}`;
    const difference = certificateDifference(kept.certificate, now);
    return difference && `${difference} (${join(this.#path, kept.file)})`;
  }

  /** A message for each certificate that belongs to none of `runs`. */
  leftOver(runs: readonly CertifiedRunSettings[]): string[] {
    return this.#kept
      .filter(({ certificate }) => !runs.some((run) => isSameRun(run, certificate)))
      .map(({ file }) => `${join(this.#path, file)} belongs to no run of the configuration: remove it`);
  }

  /** Writes a certificate, replacing the stored one of its run.  @returns the file */
  write(certificate: Certificate): string {
    const file = this.#find(certificate)?.file ?? this.#freshName(certificate);
    makeFolder(this.#path);
    writeAtomically(join(this.#path, file), jsonText(certificate));
    const others = this.#kept.filter((kept) => kept.file !== file);
    this.#kept.splice(0, this.#kept.length, ...others, { file, certificate });
    return join(this.#path, file);
  }

  #find(run: CertifiedRunSettings): Kept | undefined {
    return this.#kept.find(({ certificate }) => isSameRun(certificate, run));
  }

  #freshName(run: CertifiedRunSettings): string {
    const names = new UniqueFileNames(this.#kept.map(({ file }) => file));
    return names.next(
      [runFileStem(run), ...run.reductions, ...(run.proof ? ["proof"] : [])].join("-"),
      ".json",
    );
  }
}

function readCertificate(path: string): Certificate {
  let read: Partial<Certificate> | null;
  try {
    read = JSON.parse(readFileSync(path, "utf8")) as Partial<Certificate> | null;
  } catch (error) {
    throw new UsageError(`${path}: it cannot be read as a certificate (${(error as Error).message})`);
  }
  const isOurs = read?.format === CERTIFICATE_FORMAT && read.version === CERTIFICATE_VERSION;
  const isWhole =
    isOurs &&
    [read?.target, read?.digest].every((text) => typeof text === "string") &&
    [read?.bounds, read?.faults].every((values) => typeof values === "object" && values !== null) &&
    Array.isArray(read?.properties) &&
    Array.isArray(read?.reductions);
  if (!isWhole) {
    throw new UsageError(`${path}: it is not a certificate of version ${CERTIFICATE_VERSION}`);
  }
  return read as Certificate;
}
