/** The defects that sweeps are measured on. None of them tells a sweep at which bounds it shows. */

import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadCatalog } from "../../models/all.ts";
import { root } from "../contenders.ts";
import { changedConditions } from "./conditions.ts";

export interface Defect {
  readonly name: string;
  readonly group: "model" | "harness" | "finding" | "mechanical";
  /** Writes the files that it needs into a copy of `models/libraries`.  @returns its target */
  target(libraries: string): string;
}

/** The libraries whose harnesses take seconds to build. */
const LIBRARIES = {
  "raft-js": "raft-js.ts",
  "etcd-raft": "deployed.ts",
  "hashicorp-raft": "hashicorp-raft.ts",
};

const RAFT_JS_FILES = ["raft", "election", "follower", "leader", "log", "progress", "server"];
const ETCD_FILES = ["raft", "log", "log_unstable", "rawnode", "read_only", "tracker/progress"];
const ETCD_MODULE = "go.etcd.io/raft/v3";

const digestOf = ({ name }: Defect): string => hash("sha256", name);

/** A third is set aside by its names. Nothing may be tuned on it. */
export const isHeldOut = (defect: Defect): boolean =>
  Number.parseInt(digestOf(defect).slice(-6), 16) % 3 === 0;

/** In an order that depends only on their names, so that the first few of a group are a fair sample. */
export async function allDefects(): Promise<Defect[]> {
  const defects = [...(await bundledDefects()), ...raftJsDefects(), ...etcdDefects()];
  return defects.sort((a, b) => (digestOf(a) < digestOf(b) ? -1 : 1));
}

async function bundledDefects(): Promise<Defect[]> {
  return (await loadCatalog()).flatMap(({ model, mutant, needsCompiler }): Defect[] => {
    const { name } = model;
    const library = name.split("/")[0] as keyof typeof LIBRARIES;
    const isLibrary = "deviations" in model.bounds;
    if (isLibrary ? !(library in LIBRARIES) : needsCompiler) return [];
    if (mutant)
      return mutant.survives ? [] : [{ name, group: isLibrary ? "harness" : "model", target: () => name }];
    if (!isLibrary || model.expected !== "violated") return [];
    return [{ name, group: "finding", target: (libraries) => writeFinding(libraries, library, name) }];
  });
}

/** The target of a finding has the bounds that show it. This one has those of its library. */
function writeFinding(libraries: string, library: keyof typeof LIBRARIES, name: string): string {
  const file = join(libraries, `${name}.defect.ts`);
  const source = `import library from "./${LIBRARIES[library]}";
import { findings } from "./findings.ts";
const { expected, ...finding } = findings.find(({ name }) => name === ${JSON.stringify(name)});
const bounds = Object.fromEntries(Object.keys(finding.bounds).map((name) => [name, library.bounds[name]]));
export default { ...finding, bounds, system: (at, faults) => finding.system(at, { crash: 1, ...faults }) };
`;
  writeFileSync(file, source);
  return file;
}

/** Copies a library's folder for one defect, and lets `change` edit the copy.  @returns the copy */
function copyOf(libraries: string, library: string, name: string, change: (folder: string) => void): string {
  const folder = join(libraries, name.replaceAll(/\W/g, "-"));
  if (existsSync(folder)) return folder;
  cpSync(join(libraries, library), folder, { recursive: true });
  change(folder);
  return folder;
}

function raftJsDefects(): Defect[] {
  return RAFT_JS_FILES.flatMap((file) => {
    const source = readFileSync(`${root}models/libraries/raft-js/${file}.ts`, "utf8");
    return changedConditions(source, "ts").map(({ line, how, text }): Defect => {
      const name = `raft-js/${file}.ts:${line} ${how}`;
      const change = (folder: string): void => writeFileSync(join(folder, `${file}.ts`), text);
      const target = (libraries: string): string =>
        join(copyOf(libraries, "raft-js", name, change), "raft-js.ts");
      return { name, group: "mechanical", target };
    });
  });
}

function etcdDefects(): Defect[] {
  const cwd = `${root}models/libraries/etcd-raft`;
  const listed = execFileSync("go", ["mod", "download", "-json", ETCD_MODULE], { cwd, encoding: "utf8" });
  const { Dir: module } = JSON.parse(listed) as { Dir: string };
  return ETCD_FILES.flatMap((file) =>
    changedConditions(readFileSync(join(module, `${file}.go`), "utf8"), "go").map(
      ({ line, how, text }): Defect => {
        const name = `etcd-raft/${file}.go:${line} ${how}`;
        const change = (folder: string): void => {
          cpSync(module, join(folder, "library"), { recursive: true });
          // Go's cache of modules is read-only.
          execFileSync("chmod", ["-R", "u+w", join(folder, "library")]);
          writeFileSync(join(folder, "library", `${file}.go`), text);
          writeFileSync(join(folder, "go.mod"), `\nreplace ${ETCD_MODULE} => ./library\n`, { flag: "a" });
          writeFileSync(join(folder, "defect.ts"), ETCD_MODEL);
        };
        const target = (libraries: string): string =>
          join(copyOf(libraries, "etcd-raft", name, change), "defect.ts");
        return { name, group: "mechanical", target };
      },
    ),
  );
}

/** It has only the deployed harness, so that one build serves all bounds. */
const ETCD_MODEL = `import { nodeModel } from "muchado/nodes";
import { deployedOptions } from "./deployed.ts";
export default nodeModel(deployedOptions());
`;
