/** Builds a model of clients and services. `clientModel` checks the options once, and `clientSystem` joins the parts at given bounds. */

import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { assumptionText } from "../../base/explanations/assumptions.ts";
import { getOrCreate } from "../../base/get-or-create.ts";
import { portableFilesDigest } from "../../base/toolchain/source-digest.ts";
import {
  attachForeignCodeDigest,
  foreignCodeCallHooks,
  foreignCodeFiles,
  noteForeignCodeAssumptions,
} from "../../modelling/model/foreign-code.ts";
import { type ClientCode, setGeneratedSystemHooks } from "../../modelling/model/generated-parts.ts";
import type { Model, System, Vocabulary } from "../../modelling/model/model.ts";
import { system } from "../../modelling/model/vocabulary.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { HostError } from "../nodes/hosts/host.ts";
import { sequentialObjectOf } from "../nodes/node-bounds.ts";
import { ClientAccount } from "./account.ts";
import type { ClientCodeOptions, ClientHost } from "./hosts/client-host.ts";
import { javascriptClientHost } from "./hosts/javascript/javascript-host.ts";
import { pythonClientHost } from "./hosts/python/python-host.ts";
import {
  type ClientOptions,
  checkClientOptions,
  codeOptionsOf,
  requireCalls,
  type Services,
} from "./options.ts";
import { clientProperties } from "./properties.ts";
import { FAILURE_KINDS, type Service } from "./services/service.ts";
import { type ClientsDraft, clientStateFields } from "./state-fields.ts";
import { clientStepRole } from "./step-roles.ts";
import { clientStepTraffic } from "./step-traffic.ts";
import { ClientCallObserver } from "./steps/call-observer.ts";
import { ClientReactions } from "./steps/client-reactions.ts";
import {
  CLIENT_ACTIONS,
  CLIENT_FAULTS,
  type ClientStep,
  ClientStepGenerator,
  type ClientStepKind,
  type ClientStepRules,
} from "./steps/client-steps.ts";
import { ClientHistories } from "./steps/histories.ts";
import { CallProgressSearch } from "./steps/progress.ts";
import { LoneCallRunner, type ServicesAndClock } from "./steps/run-alone.ts";
import { type NamedService, ServiceEffects } from "./steps/service-effects.ts";
import { type ClientSystemState, newClientState, ValueNumbers } from "./steps/state.ts";
import { ClientStepWriter, callText } from "./steps/step-text.ts";

type ClientBounds = { readonly [name in "clients" | "calls" | "requests"]: number };
type Budgets = { readonly [fault: string]: number };

const DEFAULT_BUDGETS = { fails: 0, lost: 1, late: 1, crash: 0, outage: 0, slow: 0, stale: 1 };

/**
 * A model of clients that run your code, unchanged, against services whose requests can fail, lose their replies, or arrive late.
 * @throws TypeError for an option that is unknown or of the wrong kind
 */
export function clientModel<const S extends Services>(given: ClientOptions<S>): Model {
  const options = given as unknown as ClientOptions;
  checkClientOptions(options);
  return modelAndProcessOf(options, {}).model;
}

/** @param replaced the texts to run in place of their files */
function modelAndProcessOf(
  options: ClientOptions,
  replaced: ClientCodeOptions["replaced"],
): ReturnType<ClientCode["modelWith"]> {
  const {
    name,
    about = "clients of services with partial failures",
    expected,
    clients = 2,
    calls = 1,
    requests = 20,
  } = options;
  let host: ClientHost | undefined;
  const preparedHost = (): ClientHost => {
    const hostOf = String(options.code).endsWith(".py") ? pythonClientHost : javascriptClientHost;
    host ??= hostOf(withTexts(codeOptionsOf(options), replaced));
    host.prepare();
    return host;
  };
  const model: Model = {
    name,
    about,
    ...(expected && { expected }),
    asymmetry: "each client has its own ids and random numbers",
    bounds: {
      clients: { default: clients, min: 1, max: 16, about: "clients, each in a process of its own" },
      calls: { default: calls, min: 1, max: 64, about: "calls of each client" },
      requests: {
        default: requests,
        simulated: Math.max(requests, 200),
        min: 1,
        max: 10_000,
        isCutOff: true,
        about: "requests and timers of a call, after which it is cut off",
      },
    },
    prepare: () => void preparedHost(),
    system: (bounds, budgets) =>
      clientSystem(options, preparedHost(), bounds as ClientBounds, {
        ...DEFAULT_BUDGETS,
        ...options.faults,
        ...budgets,
      }),
  };
  return { model, close: () => host?.endProcess() };
}

const withTexts = (code: ClientCodeOptions, texts: ClientCodeOptions["replaced"]): ClientCodeOptions => ({
  ...code,
  replaced: { ...code.replaced, ...texts },
});

function clientSystem(
  options: ClientOptions,
  host: ClientHost,
  bounds: ClientBounds,
  budgets: Budgets,
): System<unknown> {
  const { failures = FAILURE_KINDS, slowSeconds = 600, invariants = {}, sometimes = {} } = options;
  const services = Object.entries(options.services).map(([name, service]) => ({
    name,
    service: service as Service,
  }));
  const numbers = new ValueNumbers();
  const histories = new ClientHistories(host);
  const rules = {
    histories,
    numbers,
    services: new ServiceEffects(services, numbers),
    maxInputs: bounds.requests,
  };
  const object = sequentialObjectOf(options);
  const observer = object && new ClientCallObserver(object, numbers);
  const workload = workloadOf(options, bounds);
  const steps = new ClientStepGenerator({
    services: rules.services,
    reactions: new ClientReactions(rules),
    observer,
    callsOf: ({ id, calls }) => workload[id - 1]![calls.length] ?? [],
    failures,
    slowMilliseconds: Math.ceil(1000 * slowSeconds),
    seesEnds: Object.keys({ ...invariants, ...sometimes }).length > 0 || budgets.crash! > 0,
  });
  const alone = new LoneCallRunner(rules);
  const clients = Array.from({ length: bounds.clients }, (_, i) => newClientState(i + 1));
  const first: ClientSystemState = {
    clients,
    ...runSetup(options, services, alone),
    late: [],
    seen: observer?.first ?? [],
  };
  // Taking the first steps here reports a missing operation or service as the user's mistake. In the search, a step would get the blame.
  for (const { after } of steps.of("call", first)) steps.of("serve", after);

  const textOf = (file: string): string =>
    codeOptionsOf(options).replaced[file] ?? readFileSync(file, "utf8");
  const writer = new ClientStepWriter(services, histories, textOf);
  const account = new ClientAccount(histories, writer);
  const { fields, read, write } = clientStateFields(first, { services, histories, writer, object });
  const canBeStale = services.some(({ service }) => service.mayBeStale !== undefined);
  const staleReadsLeft = (s: ClientsDraft): number =>
    canBeStale && budgets.stale! > 0 ? budgets.stale! - s.spent!.stale! : 0;
  const operations = [...new Set(workload.flat(2).map(({ operation }) => operation))];

  const made = system(fields, (given) => {
    const words = given as unknown as Vocabulary<ClientsDraft>;
    const transition = (kind: ClientStepKind) => {
      const choose = (s: ClientsDraft) => {
        // A sweep counts its work, and these steps cost far more than compiled ones.
        foreignCodeCallHooks.onCall(0);
        return steps.of(kind, read(s), staleReadsLeft(s) > Number(kind === "stale"));
      };
      return {
        ...words.action({ move: words.chosen(choose, (move) => writer.label(move)) }, (s, { move }) =>
          write(s, move.after),
        ),
        tells: ({ move }: { readonly move: ClientStep }) => account.notesOn(move),
        mayBeAbsent: !["call", "serve"].includes(kind),
      };
    };
    const faults = CLIENT_FAULTS.filter((kind) => kind !== "stale" || canBeStale);
    const progress = new CallProgressSearch(steps, numbers);
    return {
      actions: Object.fromEntries(CLIENT_ACTIONS.map((kind) => [kind, transition(kind)])),
      faults: Object.fromEntries(
        faults.map((kind) => [kind, { ...transition(kind), budget: budgets[kind]! }]),
      ),
      properties: clientProperties(options, { words, read, services, steps, alone, progress }),
      // The steps are pure if the clients are deterministic, which each replay tests.
      isPure: true,
      account: (told: Budgets) => account.remarks(told, { operations, failures, requests: bounds.requests }),
      cost: (state: object) => traceCostOf(state as ClientsDraft),
    } as never;
  }) as System<unknown>;
  noteForeignCode(fields.now, host, [...services.map(({ service }) => service), object ?? {}]);
  setGeneratedSystemHooks(made, {
    runsClients: true,
    clientCode: {
      texts: () => new Map(host.prepare().files.map((file) => [file, textOf(file)])),
      operations: [...operations, ...(options.setup ?? []).map(([operation]) => operation)],
      modelWith: (texts) => modelAndProcessOf(options, Object.fromEntries(texts)),
    },
    roleOf: (kind, before, after) =>
      clientStepRole(services, {
        kind: kind as ClientStepKind,
        before: read(before as ClientsDraft),
        after: read(after as ClientsDraft),
      }),
    trafficOf: (before, { move }) =>
      clientStepTraffic({ services, writer }, read(before as ClientsDraft), move as ClientStep),
    summarize: (before, { label }) =>
      writer.summarize(read(before as ClientsDraft), label.choice.move as ClientStep),
  });
  return made;
}

/** Prefers a trace with few faults and delayed replies. One that wastes them would suggest that the violation depends on it. */
function traceCostOf({ spent = {}, clients }: ClientsDraft): number {
  const delayed = Object.values(clients).flatMap(({ requests }) => requests.filter(({ reply }) => reply));
  return Object.values(spent).reduce((sum, count) => sum + count, delayed.length);
}

/** By client and by the number of its call, both from 0, the calls among which it chooses. */
function workloadOf(
  { name, workload }: ClientOptions,
  { clients, calls }: ClientBounds,
): ReturnType<ClientStepRules["callsOf"]>[][] {
  const known = new Map<string, ReturnType<ClientStepRules["callsOf"]>>();
  const choicesOf = (client: number, call: number) => {
    const listed =
      typeof workload === "function"
        ? requireCalls(`${name}: the result of workload`, workload({ client, call }))
        : workload;
    return getOrCreate(known, JSON.stringify(listed), () =>
      listed.map(([operation, ...args]) => ({ kind: "call", operation, args }) as const),
    );
  };
  return Array.from({ length: clients }, (_, i) =>
    Array.from({ length: calls }, (_, k) => choicesOf(i + 1, k + 1)),
  );
}

/** The services and the clock after the calls of the set-up.  @throws HostError if one of them throws */
function runSetup(
  { setup = [] }: ClientOptions,
  services: readonly NamedService[],
  alone: LoneCallRunner,
): ServicesAndClock {
  let state: ServicesAndClock = {
    services: services.map(({ service }) => ({ current: service.initial, earlier: [] })),
    now: null,
  };
  for (const [i, [operation, ...args]] of setup.entries()) {
    const { result, ...after } = alone.run(state, -i, [operation, ...args]);
    if ("error" in result)
      throw new HostError(`the set-up's ${callText({ operation, args })} fails: ${result.error}`);
    state = after;
  }
  return state;
}

/** Tells certificates, `--watch` and the verdict about the code that the model runs from outside its module. */
function noteForeignCode(part: AnySchemaType, host: ClientHost, definedInFiles: readonly object[]): void {
  const { digest, files, assumptions } = host.prepare();
  const ofServices = definedInFiles.flatMap((one: Pick<Service, "files">) => one.files ?? []);
  for (const file of [...files, ...ofServices]) foreignCodeFiles.add(file);
  attachForeignCodeDigest(
    part,
    ofServices.length === 0 ? digest : portableFilesDigest(dirname(ofServices[0]!), ofServices, digest),
  );
  const general = (["client-services", "client-time", "client-chance"] as const).map((id) =>
    assumptionText(id),
  );
  noteForeignCodeAssumptions(part, () => [...general, ...assumptions]);
}
