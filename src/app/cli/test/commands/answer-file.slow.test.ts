import { createHash } from "node:crypto";
import { chmodSync, existsSync, readdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { folder, muchado } from "../fixtures/command.ts";

const MODEL = `import { model, node, system } from "muchado";

export default model({
  name: "ball",
  about: "nodes pass a ball",
  bounds: { nodes: { default: 2, min: 2, max: 4, about: "nodes" } },
  system: ({ nodes }) =>
    system({ at: node(nodes), was: node(nodes) }, ({ action, step }) => ({
      actions: {
        pass: action({ to: node(nodes) }, (s, { to }) => {
          if (to === s.at) return false;
          s.was = s.at;
          s.at = to;
        }),
      },
      properties: { moves: step((_, now) => now.at !== now.was) },
    })),
});
`;

/** A folder with the model and a cache. @param commands what its program `solver` does with a script */
function project(commands = "") {
  const cwd = folder({
    "ball.js": MODEL,
    "muchado.config.json": JSON.stringify({ proofs: [{ target: "ball.js" }], certificates: "kept" }),
    solver: `#!/bin/sh\n[ "$1" = --version ] && echo "Z3 version 0" && exit\ncat >/dev/null\n${commands}\n`,
  });
  chmodSync(join(cwd, "solver"), 0o755);
  const environment = { XDG_CACHE_HOME: join(cwd, "cache"), TMPDIR: folder() };
  const run = (line: string) => muchado(line.split(" "), { cwd, environment });
  const json = async (line: string) => JSON.parse((await run(`${line} --json --quiet`)).stdout);
  const cache = join(cwd, "cache/muchado");
  const recalled = async (): Promise<number> => (await json("prove ball.js")).proofs[0].recalled;
  return { cwd, cache, run, json, recalled, kept: () => (existsSync(cache) ? readdirSync(cache) : []) };
}

test("a solver without memory leaves a proof open with a warning, and is asked again the next time", async () => {
  const { cwd, run } = project(`echo >> asked; echo '(error "out of memory")'; exit 1`);
  const first = await run("prove ball.js --solver ./solver --quiet");
  expect(first).toMatchObject({ exitCode: 2, stdout: expect.stringMatching(/^unknown/) });
  expect(first.stdout).toContain("warning: the solver ran out of memory");
  renameSync(join(cwd, "asked"), join(cwd, "asked-before"));
  expect((await run("prove ball.js --solver ./solver --quiet")).stdout).toContain("ran out of memory");
  expect(existsSync(join(cwd, "asked"))).toBe(true);
});

test("a failed proof keeps none of the solver's answers", async () => {
  const { run, kept } = project("[ -e asked ] && kill -KILL $$; touch asked; echo unsat");
  const { exitCode, stdout } = await run("prove ball.js --solver ./solver --workers 1 --quiet");
  expect([exitCode, kept()]).toEqual([70, []]);
  expect(stdout).toContain("the solver was killed by SIGKILL");
});

test.runIf(isLong)(
  "the solver's answers are recalled, unless their file has the first format or others can write it",
  async () => {
    const { cache, run, recalled, kept } = project();
    expect(await recalled()).toBe(0);
    expect(await recalled()).toBeGreaterThan(0);

    const [file] = kept();
    renameSync(
      join(cache, file!),
      join(cache, `proof-${createHash("sha256").update("ball").digest("hex")}.json`),
    );
    expect(await recalled()).toBe(0);

    chmodSync(join(cache, file!), 0o666);
    expect(await recalled()).toBe(0);

    chmodSync(cache, 0o777);
    const { exitCode, stdout, stderr } = await run("prove ball.js --quiet");
    expect([exitCode, stdout.includes("unchanged")]).toEqual([0, false]);
    expect(stderr).toMatch(/^muchado: another user can write \S+, so the cache is in \S+\n$/);
  },
);

test.runIf(isLong)(
  "ci proves a certified proof again with cached solver answers, and --merge accepts a shard's proof",
  async () => {
    const { json, run } = project();
    expect((await json("ci --certify")).certified).toHaveLength(1);
    const { exitCode, runs } = await json("ci");
    expect([exitCode, runs[0].isRecalled]).toEqual([0, undefined]);
    expect(runs[0].proof.recalled).toBeGreaterThan(0);

    await run("ci --shard 1/1 --fresh --quiet");
    expect(await json("ci --merge muchado-parts")).toMatchObject({
      exitCode: 0,
      runs: [{ proof: { recalled: 0 } }],
    });
  },
);
