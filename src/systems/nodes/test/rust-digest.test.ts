import { join } from "node:path";
import { expect, test } from "vitest";
import { folder } from "../../../app/cli/test/fixtures/command.ts";
import { digestOfCrate } from "../hosts/rust/rust-digest.ts";

const FILES = {
  "Cargo.toml": "[package]\n",
  "src/main.rs": "fn main() {}\n",
  "src/unix.rs": "\n",
  "src/windows.rs": "\n",
  "win/Cargo.toml": "\n",
  "win/src/lib.rs": "\n",
};

/** The digest of a harness, from what Cargo reports on one system. Only Windows builds the crate `win`. */
function digestOn(system: "unix" | "windows", changed = {}, kit = "kit"): string {
  const root = folder({ ...FILES, [`${kit}/Cargo.toml`]: "", [`${kit}/src/lib.rs`]: "", ...changed });
  const crate = (name: string, path: string, kind: "bin" | "lib") => ({
    manifest_path: join(root, path, "Cargo.toml"),
    target: { name, kind: [kind], src_path: join(root, path, "src", kind === "bin" ? "main.rs" : "lib.rs") },
    executable: kind === "bin" ? name : null,
  });
  const main = crate("check", ".", "bin");
  const win = crate("win", "win", "lib");
  const own = crate("muchado_node", kit, "lib");
  const dependencies = [
    { name: "win", kind: null, path: join(root, "win") },
    { name: "muchado-node", kind: null, path: join(root, kit) },
  ];
  const packages = [
    { ...main, targets: [main.target], dependencies },
    { ...win, targets: [win.target], dependencies: [] },
  ];
  const locals = system === "windows" ? [own, win, main] : [own, main];
  const files = [
    ...locals.flatMap((one) => [one.manifest_path, one.target.src_path]),
    join(root, "src", `${system}.rs`),
  ];
  return digestOfCrate({ packagesAt: () => packages }, { folder: root, files, locals, choice: [] });
}

test("a harness in Rust has one digest on Unix and in a checkout on Windows, wherever Muchado is installed", () => {
  const files = Object.entries(FILES).map(([name, text]) => [name, text.replaceAll("\n", "\r\n")]);
  expect(digestOn("windows", Object.fromEntries(files), "elsewhere")).toBe(digestOn("unix"));
});

test.each([
  ["src/windows.rs", false],
  ["win/src/lib.rs", false],
  ["win/Cargo.toml", false],
  ["kit/src/lib.rs", true],
  ["src/main.rs~", true],
  ["src/bin/tool.rs", true],
])("whether the digest of a Rust harness stays the same after a change of %s: %s", (name, isSame) => {
  expect(digestOn("unix", { [name]: "// More.\n" }) === digestOn("unix")).toBe(isSame);
});
