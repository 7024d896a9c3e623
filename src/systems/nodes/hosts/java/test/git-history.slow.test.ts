import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folder } from "../../../../../app/cli/test/fixtures/command.ts";
import { projectOf } from "../../../test/process/fixtures/project.ts";
import { cloneGitHistory, workTreeOf } from "../git-history.ts";
import { commitAll, git } from "./fixtures/git.ts";

test("a project's copy has the commit and tags of its work tree, in a repository of its own", () => {
  const root = projectOf({ "java/pom.xml": "" });
  const linked = join(folder(), "linked");
  commitAll(root);
  git(root, "tag", "v1");
  git(root, "worktree", "add", "--quiet", "--detach", linked);
  for (const workTree of [root, linked]) {
    expect(workTreeOf(join(workTree, "java"))).toBe(workTree);
    const copy = folder();
    cloneGitHistory(workTree, copy);
    expect(readdirSync(copy)).toEqual([".git"]);
    expect(git(copy, "describe", "--tags")).toBe("v1\n");
    expect(git(copy, "rev-parse", "--git-path", "hooks")).toBe(".git/hooks\n");
  }
});

test("a repository that Git cannot read does not stop a build", () => {
  const [root, copy] = [folder(), folder()];
  mkdirSync(join(root, ".git"));
  cloneGitHistory(root, copy);
  expect(readdirSync(copy)).toEqual([]);
});
