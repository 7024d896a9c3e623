/** `muchado/nodes`: checks code that was not written for Muchado, by running each node as a black box. */

export type { Members } from "../refine/members.ts";
export type { Entry, Observation } from "../refine/observation.ts";
export { type ConformanceTest, conformanceTests } from "./hosts/conformance.ts";
export { type GoProgramOptions, goProgram } from "./hosts/go/go-program.ts";
export {
  type Effect,
  type Host,
  HostError,
  type Input,
  type Json,
  type Outcome,
  type Prepared,
  type Stored,
} from "./hosts/host.ts";
export { type JavaProgramOptions, javaProgram } from "./hosts/java/java-program.ts";
export { defineNode, type Env, type Harness, type Observed } from "./hosts/javascript/harness.ts";
export { type JavaScriptOptions, javascript } from "./hosts/javascript/javascript.ts";
export { type ProgramOptions, program } from "./hosts/process/program.ts";
export { type RustProgramOptions, rustProgram } from "./hosts/rust/rust-program.ts";
export { type WebAssemblyOptions, webassembly } from "./hosts/wasm/webassembly.ts";
export { nodeModel } from "./node-model.ts";
export type { Budget, ByBounds, NodeOptions, NodeState, Recovery } from "./node-options.ts";
export type { Request } from "./steps/requests.ts";
