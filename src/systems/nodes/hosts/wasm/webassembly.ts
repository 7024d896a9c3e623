/**
 * The host for C, C++, Rust and whatever else compiles to WebAssembly. A node's state is its memory without the stack.
 *
 * `load-code.ts` gets the module, `sandbox.ts` runs it from a snapshot of its memory, and `wasm-node.ts` makes a call of that.
 * `known-states.ts` keeps the states that were seen, so that a call needs no replay.
 */

import { assumptionText } from "../../../../base/explanations/assumptions.ts";
import { requireOptions } from "../../../../modelling/schema/arguments.ts";
import { assumptionsOfRust } from "../../../compiled/assumptions.ts";
import { Trap } from "../../../compiled/trap.ts";
import { type Host, HostError, type Input, type Outcome, type Prepared } from "../host.ts";
import { type CachedWasmState, WasmStateCache } from "./known-states.ts";
import { loadWasmCode, type WasmSource } from "./load-code.ts";
import { WasmNode } from "./wasm-node.ts";

/** The options of `webassembly`. */
export interface WebAssemblyOptions {
  /** The harness with its library: C or C++ sources, which can include `muchado.h`, or a `.wasm` file. */
  readonly code: WasmSource;
  /**
   * When a call counts as endless; 5 unless given. Each second stands for 20 million rounds of loops, so the verdict does
   * not depend on the speed of the machine.
   */
  readonly callSeconds?: number;
  /**
   * What to leave out of a node's state, because it changes no behaviour: a field as `"server.ticks"`, all structs of a type as
   * `"statistics"`, or a static variable. `"peer[].seen"` also takes a block of `malloc` for an array of that struct.
   */
  readonly omit?: readonly string[];
}

const ROUNDS_PER_SECOND = 20_000_000;
/** The counter of rounds is an `i32`. */
const MAX_ROUNDS = 2 ** 31 - 1;
/** For the snapshots of one thread. */
const CACHE_BYTES = 64 * 2 ** 20;

/**
 * The host for a harness that is compiled to WebAssembly.
 * @throws HostError if `callSeconds` is not positive
 */
export function webassembly(options: WebAssemblyOptions): Host {
  const {
    code,
    callSeconds = 5,
    omit = [],
  } = requireOptions("webassembly", options, ["code", "callSeconds", "omit"]);
  if (!Array.isArray(omit) || omit.some((one) => typeof one !== "string"))
    throw new HostError('omit must be a list of names, such as ["server.ticks"]');
  if (!(callSeconds > 0)) throw new HostError(`callSeconds is ${callSeconds}, and must be a positive number`);
  const known = new WasmStateCache(CACHE_BYTES);
  let loaded: { readonly node: WasmNode; readonly prepared: Prepared } | undefined;
  const load = () => {
    if (loaded !== undefined) return loaded;
    const { module, digest, files, assumptions: ofCode = [] } = loadWasmCode(code);
    const node = new WasmNode(module, Math.min(MAX_ROUNDS, Math.ceil(callSeconds * ROUNDS_PER_SECOND)), omit);
    const assumptions = [
      ...node.assumptions,
      assumptionText("wasm-system"),
      assumptionText("wasm-memory"),
      node.assumptionOfState,
      assumptionText("wasm-target"),
      ...assumptionsOfRust(module),
      ...ofCode,
    ];
    loaded = { node, prepared: { digest, files, assumptions } };
    return loaded;
  };
  return {
    isDeterministic: true,
    prepare: () => load().prepared,
    run(inputs: readonly Input[]): Outcome {
      try {
        return outcomeOf(load().node, known, inputs);
      } catch (error) {
        if (error instanceof Trap) return { failure: error.message.replaceAll(/\s*\n\s*/g, " ") };
        throw error;
      }
    },
    describe(inputs, part = "dump") {
      const { node } = load();
      try {
        return node.describe(placeAfter(node, known, inputs).state!, part);
      } catch (error) {
        if (error instanceof Trap) return undefined;
        throw error;
      }
    },
  };
}

function placeAfter(node: WasmNode, known: WasmStateCache, inputs: readonly Input[]): CachedWasmState {
  let place = known.begin();
  for (const input of inputs)
    place = known.after(place, input) ?? known.add(place, input, node.step(place.state, input).after);
  return place;
}

function outcomeOf(node: WasmNode, known: WasmStateCache, inputs: readonly Input[]): Outcome {
  const place = placeAfter(node, known, inputs.slice(0, -1));
  const last = inputs.at(-1)!;
  const { after, effects, points } = node.step(place.state, last);
  known.add(place, last, after);
  const [observed, dump] = [node.observe(after), node.dump(after)];
  return { effects, observed, dump, ...points.listed, ...(node.lost.size > 0 && { lost: [...node.lost] }) };
}
