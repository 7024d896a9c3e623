/**
 * Makes the dumps of nodes from their object graphs.
 *
 * `graph-walk.ts` writes a graph as a text. Reflection cannot see captured variables and private fields, so `insert-introspection.ts` inserts code
 * that tells them. The `module-*.ts` files keep the nodes of one process from sharing module-level state.
 */

import { hash } from "node:crypto";
import { type ModuleObjectIds, PreexistingObjectNames } from "./constant-names.ts";
import { HiddenStateError, ObjectGraphWalk, type ObjectGraphWalkContext } from "./graph-walk.ts";
import { setLongLivedKeyPredicate } from "./notes.ts";
import { PrototypeClassifier } from "./object-kinds.ts";

/** The maker of dumps for one process. Construct it after the modules have loaded, and before any node exists. */
export class NodeStateDumper {
  /** Whether the last dump has left a handler on a pending promise, whose rejection would then count as handled. */
  hasLeftHandler = false;
  readonly #constants: PreexistingObjectNames;
  readonly #kinds: PrototypeClassifier;
  readonly #ofModules: ModuleObjectIds;

  constructor(ofModules: ModuleObjectIds) {
    this.#constants = new PreexistingObjectNames(ofModules);
    this.#kinds = new PrototypeClassifier(this.#constants);
    this.#ofModules = ofModules;
    setLongLivedKeyPredicate(
      (key) => typeof key === "symbol" || ofModules.has(key) || this.#constants.nameOf(key) !== undefined,
    );
  }

  /** All that `roots` lead to and that can be read, as lines of `path = value`. */
  describe(roots: object, given: ReadonlyMap<unknown, string>): string {
    const lines: string[] = [];
    new ObjectGraphWalk(
      this.#knowledge(given, () => []),
      lines,
    ).textOf(roots);
    return lines.join("\n");
  }

  #knowledge(
    given: ObjectGraphWalkContext["given"],
    settlementOf: ObjectGraphWalkContext["settlementOf"],
  ): ObjectGraphWalkContext {
    return {
      constants: this.#constants,
      kinds: this.#kinds,
      ofModules: this.#ofModules,
      given,
      settlementOf,
    };
  }

  /**
   * A digest of all that `roots` lead to, or what hides a part of it.
   * @param given names the objects that are not to be walked
   */
  async of(roots: object, given: ReadonlyMap<unknown, string>): Promise<string | HiddenStateError> {
    const settlements = new Map<Promise<unknown>, unknown[]>();
    const settlementOf = (promise: Promise<unknown>): unknown[] => {
      if (!settlements.has(promise)) settlements.set(promise, watch(promise));
      return settlements.get(promise)!;
    };
    const knowledge = this.#knowledge(given, settlementOf);
    try {
      for (;;) {
        const known = settlements.size;
        const text = new ObjectGraphWalk(knowledge).textOf(roots);
        if (settlements.size === known) return hash("sha256", text, "base64");
        // A promise tells its state a microtask later, so the graph is walked again.
        await undefined;
      }
    } catch (error) {
      if (error instanceof HiddenStateError) return error;
      throw error;
    } finally {
      this.hasLeftHandler = [...settlements.values()].some((settlement) => settlement.length === 0);
    }
  }
}

/** A list that will tell how a promise has settled. */
function watch(promise: Promise<unknown>): unknown[] {
  const settlement: unknown[] = [];
  Promise.prototype.then.call(
    promise,
    (value) => settlement.push("fulfilled", value),
    (reason) => settlement.push("rejected", reason),
  );
  return settlement;
}
