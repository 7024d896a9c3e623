/**
 * `muchado/nodes`: checks code that was not written for Muchado, by running each node as a black box. A *harness* connects one node of
 * a library to Muchado, and a *host* runs the harness. A node is a function of its inputs: a *call* gives it one input, such as a
 * message or a timer, and yields its effects, an observation and perhaps a dump of its state. The module surrounds such nodes with a
 * network, clients and crashes, and makes an ordinary `Model` of them.
 *
 * Start reading at `node-model.ts`, which builds that model. `hosts` runs the foreign code. `calls` numbers the *local states* of nodes
 * and their inputs, and remembers the outcome of each call, so that the search seldom runs real code. `steps` combines these calls into
 * the steps of a cluster, whose state is a few numbers. `running-nodes.ts` holds these parts together on each thread. After a complete
 * search, `verify` checks the search's shortcuts, and `account.ts` words what the verdict rests on. `random` and `novelty` take the same
 * steps in random runs and in sweeps, and `recovery` decides the property `recovers`.
 *
 * The invariant is that a local state and an input determine the outcome of a call. Remembered calls rely on it, but only the harness
 * can make it true, by a dump that leaves out nothing that matters. So it is tested after the search, the calls of a path that violates
 * an invariant are made again, and two outcomes of one call are an error. Two further shortcuts, dropping ignored messages and trusting
 * `symmetric`, are withdrawn where their checks fail, and the search is then repeated.
 */

export type { Ballot, PaxosReport } from "../../specifications/refine/ballot-report.ts";
export type { Members } from "../../specifications/refine/members.ts";
export type { Entry, Observation } from "../../specifications/refine/observation.ts";
export { type ConformanceTest, conformanceTests } from "./hosts/conformance.ts";
export { type GoProgramOptions, goProgram } from "./hosts/go/go-program.ts";
export {
  type Effect,
  type Host,
  HostError,
  type Input,
  type Json,
  type Outcome,
  type PointFault,
  type Points,
  type Prepared,
  type Stored,
} from "./hosts/host.ts";
export { type JavaProgramOptions, javaProgram } from "./hosts/java/java-program.ts";
export {
  defineNode,
  type Env,
  type Harness,
  type Observed,
  type ObservedPaxos,
} from "./hosts/javascript/harness.ts";
export { type JavaScriptOptions, javascript } from "./hosts/javascript/javascript.ts";
export { type ProgramOptions, program } from "./hosts/process/program.ts";
export { type PythonOptions, python } from "./hosts/python/python.ts";
export { type RustProgramOptions, rustProgram } from "./hosts/rust/rust-program.ts";
export { type WebAssemblyOptions, webassembly } from "./hosts/wasm/webassembly.ts";
export { nodeModel } from "./node-model.ts";
export type { Budget, ByBounds, NodeOptions, NodeState, Recovery } from "./node-options.ts";
export type { Request } from "./steps/requests.ts";
