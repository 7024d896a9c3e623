/** The options of `clientModel`, and their validation. */

import { existsSync, realpathSync } from "node:fs";
import { type Replacement, sourcePathOf } from "../../base/toolchain/sources.ts";
import type { Answer } from "../../modelling/model/property.ts";
import { didYouMeanSuffix, requireOptions } from "../../modelling/schema/arguments.ts";
import { showValue } from "../../modelling/schema/drafts/errors.ts";
import { toPlainJsonValue } from "../../modelling/schema/plain/json.ts";
import type { SequentialObject } from "../../specifications/history/operations/sequential-object.ts";
import type { Json } from "../nodes/hosts/host.ts";
import { textsAfterReplacements } from "../nodes/hosts/process/toolchain.ts";
import type { ClientCodeOptions } from "./hosts/client-host.ts";
import { FAILURE_KINDS, type FailureKind, type Service } from "./services/service.ts";
import { CLIENT_FAULTS, type WorkloadCall } from "./steps/client-steps.ts";

/** Services by their names. */
export type Services = { readonly [name: string]: Pick<Service, "initial" | "view"> };

/** The options of `clientModel`. */
export interface ClientOptions<S extends Services = Services> {
  readonly name: string;
  readonly about?: string;
  /** The file whose exported functions are the operations: `new URL("./pay.ts", import.meta.url)`, or a `.py` file. Do not import it. */
  readonly code: URL | string;
  readonly services: S;
  /** The calls among which each client chooses, each as `["operation", ...arguments]`. Clients and their calls count from 1. */
  readonly workload:
    | readonly WorkloadCall[]
    | ((next: { readonly client: number; readonly call: number }) => readonly WorkloadCall[]);
  /** Calls that run one after the other, without faults, before the clients begin. */
  readonly setup?: readonly WorkloadCall[];
  /** The default of the bound `clients`; 2 unless given. */
  readonly clients?: number;
  /** The default of the bound `calls`, the calls of each client; 1 unless given. */
  readonly calls?: number;
  /** The default of the bound `requests`, the requests and timers of a call before it is cut off; 20 unless given. */
  readonly requests?: number;
  /** The budgets of faults. `lost`, `late` and `stale` are 1 unless given, and the others 0. */
  readonly faults?: { readonly [fault in (typeof CLIENT_FAULTS)[number]]?: number };
  /** The ways in which a client sees a request fail; all unless given. */
  readonly failures?: readonly FailureKind[];
  /** How long the fault `slow` may hold everybody up; 600 unless given. */
  readonly slowSeconds?: number;
  /** The calls must be linearizable for this object, or for the ready-made one of this name. */
  readonly object?: string | SequentialObject<unknown>;
  /** Tests of every state, by name. Each returns `true`, or else `false` or a message. */
  readonly invariants?: ClientTests<S>;
  /** Tests of the states in which no client has anything left to do. */
  readonly atEnd?: ClientTests<S>;
  /** Tests that some state must pass, or the run is vacuous. */
  readonly sometimes?: ClientTests<S>;
  /** Built-in properties to leave out. */
  readonly without?: readonly "calls-end"[];
  /** The environment of the clients. They get nothing of yours. */
  readonly env?: { readonly [name: string]: string };
  /** A file that pins packages to install into the cache: a `package-lock.json`, or pip's requirements. They come before the project's own. */
  readonly packages?: URL | string;
  /** Packages that are loaded once for all clients, because they cannot be bundled or load slowly. They must keep no state. */
  readonly shared?: readonly string[];
  /** Whether a client that is back where it was in a loop counts as the same; `true` unless given. */
  readonly closesLoops?: boolean;
  /** How much processor time a client may take for a reply before it counts as endless; 10 unless given. */
  readonly callSeconds?: number;
  /** Changes to the file `code`, to plant a defect. */
  readonly replace?: readonly Replacement[];
  /** Set this if a check is expected to find a counterexample. */
  readonly expected?: "violated";
}

/** Tests of a state, by name. */
export type ClientTests<S extends Services> = { readonly [name: string]: (state: ClientsView<S>) => Answer };

/** What a property of clients sees. It must not change it. */
export interface ClientsView<S extends Services = Services> {
  readonly services: { readonly [Name in keyof S]: ReturnType<S[Name]["view"]> };
  readonly clients: readonly ClientView[];
  /**
   * Has a new client call an operation of the real code, alone and without faults, on a copy of the services. Later calls in the same
   * test see its effects. If the operation throws, so does this, and the property is violated unless it catches that.
   */
  run(operation: string, ...args: Json[]): Json;
}

/** A client as a property sees it. */
export interface ClientView {
  /** 1 for c1. */
  readonly id: number;
  /** What it has put into `client.notes`. They stay after a crash. */
  readonly notes: { readonly [name: string]: Json };
  /** Its calls so far. One that has returned has a `value`, one that has thrown has an `error`, and one that is under way has neither. */
  readonly calls: readonly {
    readonly operation: string;
    readonly args: readonly Json[];
    readonly value?: Json;
    readonly error?: string;
  }[];
  /** Whether it has crashed. */
  readonly isDown: boolean;
}

const OPTION_NAMES = [
  ...[
    "name",
    "about",
    "code",
    "services",
    "workload",
    "setup",
    "clients",
    "calls",
    "requests",
    "faults",
    "failures",
    "slowSeconds",
  ],
  ...[
    "object",
    "invariants",
    "atEnd",
    "sometimes",
    "without",
    "env",
    "packages",
    "shared",
    "closesLoops",
    "callSeconds",
    "replace",
    "expected",
  ],
];

const BUILT_IN_CLIENT_PROPERTIES = ["no-trap", "linearizable", "calls-end", "succeeds", "ends"];

/** @throws TypeError for an option that is unknown or of the wrong kind */
export function checkClientOptions(options: ClientOptions): void {
  const {
    name,
    code,
    services,
    workload,
    setup = [],
    faults = {},
    failures = FAILURE_KINDS,
  } = requireOptions("clientModel", options, OPTION_NAMES);
  if (typeof name !== "string" || name === "") throw new TypeError("clientModel needs a `name`");
  const refuse = (problem: string): never => {
    throw new TypeError(`${name}: ${problem}`);
  };
  if (typeof code !== "string" && !(code instanceof URL))
    refuse('`code` names the file with the operations, as in new URL("./pay.ts", import.meta.url)');
  const named = Object.entries(services ?? {});
  if (named.length === 0)
    refuse("`services` names what the clients talk to, as in { db: dynamodb({ tables }) }");
  for (const [key, service] of named)
    if (typeof (service as Service | undefined)?.serve !== "function")
      refuse(
        `services.${key} is no service: make it with dynamodb, s3, etcd, httpService, methodService or adoService`,
      );
  if (typeof workload !== "function") requireCalls(`${name}: workload`, workload);
  requireCalls(`${name}: setup`, setup);
  requireOptions("faults", faults, CLIENT_FAULTS);
  const numbers = { ...faults, clients: options.clients, calls: options.calls, requests: options.requests };
  for (const [key, value = 0] of Object.entries(numbers))
    if (!Number.isInteger(value) || value < 0) refuse(`${key} is ${showValue(value)}: write a whole number`);
  for (const key of ["slowSeconds", "callSeconds"] as const)
    if (!((options[key] ?? 1) > 0)) refuse(`${key} is ${showValue(options[key])}, and must be above 0`);
  if (
    !Array.isArray(failures) ||
    failures.length === 0 ||
    failures.some((how) => !FAILURE_KINDS.includes(how))
  )
    refuse(`failures is ${showValue(failures)}: list some of ${FAILURE_KINDS.join(", ")}`);
  checkProperties(options, refuse);
}

function checkProperties(options: ClientOptions, refuse: (problem: string) => never): void {
  const names = [...BUILT_IN_CLIENT_PROPERTIES];
  for (const kind of ["invariants", "atEnd", "sometimes"] as const) {
    const tests = options[kind] ?? {};
    if (
      typeof tests !== "object" ||
      Array.isArray(tests) ||
      Object.values(tests).some((test) => typeof test !== "function")
    )
      refuse(`${kind} has a name for each test, as in { "charged-once": ({ services }) => … }`);
    for (const name of Object.keys(tests)) {
      if (names.includes(name)) refuse(`the name of the property ${name} is taken: rename it`);
      names.push(name);
    }
  }
  for (const name of options.without ?? [])
    if (name !== "calls-end")
      refuse(`only calls-end can be left out, and not ${name}${didYouMeanSuffix(name, ["calls-end"])}`);
}

/** Returns the calls.  @throws TypeError unless each is a list of a name and plain arguments */
export function requireCalls(title: string, calls: readonly WorkloadCall[]): readonly WorkloadCall[] {
  if (!Array.isArray(calls) || calls.some((call) => !Array.isArray(call) || typeof call[0] !== "string"))
    throw new TypeError(`${title} is a list of calls, as in [["put", "key", 1], ["get", "key"]]`);
  return toPlainJsonValue(calls, title);
}

/** @throws TypeError if a file is missing */
export function codeOptionsOf(options: ClientOptions): ClientCodeOptions {
  const { name, env = {}, shared = [], closesLoops = true, callSeconds = 10, replace = [] } = options;
  const pathOf = (file: URL | string): string => {
    const path = sourcePathOf(file);
    // As in an import, `pay.js` may stand for `pay.ts`.
    const found = [path, path.replace(/js$/, "ts")].find(existsSync);
    if (found !== undefined) return realpathSync(found);
    throw new TypeError(
      `${name}: there is no file ${path}; for one beside the model, write new URL("./NAME", import.meta.url)`,
    );
  };
  const code = pathOf(options.code);
  const packages = options.packages === undefined ? undefined : pathOf(options.packages);
  const replaced = Object.fromEntries(textsAfterReplacements([code], replace));
  return { code, env, packages, shared, closesLoops, callSeconds, replaced };
}
