/** A theorem whose objects are clusters of a protocol: its clients and the protocol's own steps in one system. */

import { cartesianProduct } from "../../../base/cartesian-product.ts";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import { embedAction } from "../../../modelling/model/embed.ts";
import type { AdoImplementation } from "../../../modelling/model/implementation.ts";
import {
  type Action,
  type Bound,
  BoundsError,
  type Model,
  type System,
  type Vocabulary,
} from "../../../modelling/model/model.ts";
import { plainDraftOf } from "../../../modelling/model/plain.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import {
  interned,
  range,
  record,
  recordKeyedByNode,
  recordKeyedBySharedObject,
} from "../../../modelling/schema/schema.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import { printFieldValues } from "../compile/print-state.ts";
import { summarizeTheoremCoverage } from "../steps/account.ts";
import { LinearizabilityObserver } from "../steps/call-observer.ts";
import { createTheoremClients } from "../steps/client.ts";
import { emptyInvocationLedger, type InvocationLedger, printLedger, replayLog } from "../steps/ledger.ts";
import {
  type ClusterBackedObject,
  type NetworkClientStep,
  type NetworkStateDraft,
  NetworkStepGenerator,
  type NetworkStepKind,
} from "../steps/network-moves.ts";
import { type ObjectStateReader, programStepSummarizer } from "../steps/step-summary.ts";
import { actionsForStepKinds, isObjectUsedByWorkload, stepKindsOf } from "../steps/workload.ts";
import { isLivenessClaim } from "./calls-return.ts";
import { theoremProperties } from "./claim.ts";
import { drawClusterBackedObject } from "./draw-cluster-object.ts";
import { tooFewLogicalTimesWarnings } from "./enough-times.ts";
import { attachGeneratedProgramParts } from "./program-parts.ts";

type Protocol = NonNullable<CompiledTheorem["protocol"]>;
type Actions = { [name: string]: Action<NetworkStateDraft> };

/** The bounds of a protocol, with those that a theorem gives as defaults. */
export function protocolBounds({ bounds }: Protocol, implementation: AdoImplementation): Model["bounds"] {
  return Object.fromEntries(
    Object.entries(implementation.bounds).map(([bound, known]): [string, Bound] => [
      bound,
      { ...known, default: bounds.get(bound) ?? known.default },
    ]),
  );
}

/** The system of a theorem over a protocol at given bounds.  @throws BoundsError for what makes no sense there */
export function theoremOverProtocolSystem(
  theorem: CompiledTheorem,
  implementation: AdoImplementation,
  bounds: Assignments,
  budgets: Assignments,
): System<unknown> {
  const { application, claim } = theorem;
  refuse(theorem, implementation);
  const clients = createTheoremClients(theorem);
  const sites: ClusterBackedObject[] = application.objects.map((object) => ({
    ...object,
    cluster: clusterOf(theorem, implementation, bounds),
  }));
  const observer = claim.kind === "implements" ? new LinearizabilityObserver(claim.specification) : undefined;
  const moves = new NetworkStepGenerator(theorem, { clients, sites, observer });
  const starts = cartesianProduct(application.objects.map(({ type }) => type.initialStates)).map((states) =>
    states.map((state) => emptyInvocationLedger(state)),
  );
  const supplies = Object.entries(implementation.bounds).map(([bound, { max }]) => ({
    bound,
    value: bounds[bound]!,
    max,
  }));
  const fields = {
    objects: record(Object.fromEntries(sites.map(({ name, cluster }) => [name, cluster.state]))),
    ledgers: recordKeyedBySharedObject(
      Object.fromEntries(
        sites.map(({ name, type }, i) => [
          name,
          interned(starts[0]![i]!, { print: (ledger: InvocationLedger) => printLedger(type, ledger) }),
        ]),
      ),
    ),
    clients: recordKeyedByNode(
      Object.fromEntries(
        clients.map((client) => [
          `c${client.me}`,
          interned(client.first, { print: (state) => client.print(state) }),
        ]),
      ),
    ),
    ...(observer !== undefined && {
      seen: interned(observer.first, { print: (seen) => observer.print(seen) }),
    }),
  };

  const made = system(fields, (untyped) => {
    const words = untyped as unknown as Vocabulary<NetworkStateDraft>;
    const { action, fault, chosen } = words;
    const move = (...kinds: NetworkStepKind[]) => ({
      move: Object.assign(
        chosen(
          (s) => moves.of(kinds, s),
          ({ text }) => text(),
        ),
        { nodesIn: ({ client }: NetworkClientStep) => [`c${client + 1}`] },
      ),
    });
    const tells = ({ move: { attempt } }: { readonly move: NetworkClientStep }) =>
      "told" in attempt ? attempt.told : [];
    const step = (...kinds: NetworkStepKind[]) => ({
      ...action(move(...kinds), (s, choice) => moves.take(s, choice.move)),
      tells,
    });
    const { fails, lost, crashes } = theorem.bounds;
    const timeout = (budget: number) => ({
      ...fault(move("pullFails", "pushFails"), (s, choice) => moves.take(s, choice.move), { budget }),
      tells,
    });
    const kinds = stepKindsOf(theorem).flatMap((kind): NetworkStepKind[] =>
      kind === "push" ? ["push", "answer"] : [kind],
    );
    const start = {
      start: chosen(
        () => starts,
        (ledgers) => ledgers.map(({ first }, i) => printFieldValues(sites[i]!.type.fields, first)).join("; "),
      ),
    };
    return {
      init: action(start, (s, choice) => {
        for (const [i, { name }] of sites.entries()) s.ledgers[name] = choice.start[i]!;
      }),
      actions: { ...actionsForStepKinds(theorem, kinds, step), ...protocolActions(theorem, sites, moves) },
      faults: {
        crash: fault({ client: range(1, clients.length) }, (s, { client }) => moves.crashes(s, client - 1), {
          budget: crashes,
        }),
        // A client that waits in vain cannot tell whether the push was lost or only its answer.
        ...(fails !== undefined && { fails: timeout(fails + ("lost" in budgets ? 0 : lost)) }),
        ...("lost" in budgets && { lost: timeout(lost) }),
      },
      properties: theoremProperties(
        theorem,
        {
          committed(s, object) {
            const { name, type, cluster } = sites[object]!;
            const done = replayLog(type, s.ledgers[name]!, cluster.committed(s.objects[name]));
            if (done.kind === "fault") throw new Error(`${name}: ${done.message}`);
            return done.state;
          },
          returns: () => true,
          observer,
        },
        words,
      ),
      objects: (s: NetworkStateDraft) =>
        sites.map((site) => {
          const { name } = site;
          return drawClusterBackedObject(site, {
            part: s.objects[name],
            ledger: s.ledgers[name]!,
            clients: clients.length,
          });
        }),
      account: (told) => summarizeTheoremCoverage(theorem, supplies, told),
      shortfalls() {
        const { supply } = sites[0]?.cluster ?? {};
        const known = supplies.find(({ bound }) => bound === supply?.bound);
        return known === undefined ? [] : tooFewLogicalTimesWarnings(theorem, { ...known, ...supply });
      },
      warnings: theorem.warnings,
    };
  }) as System<unknown>;
  const objectIn: ObjectStateReader = (state, object) => {
    const { name, type, cluster } = sites[object]!;
    const s = plainDraftOf({ root: made.state }, { state }) as NetworkStateDraft;
    const done = replayLog(type, s.ledgers[name]!, cluster.committed(s.objects[name]));
    return done.kind === "fault" ? {} : { committed: done.state };
  };
  attachGeneratedProgramParts(made, theorem, {
    summarize: programStepSummarizer(theorem, clients, objectIn),
  });
  return made;
}

/** @throws BoundsError where there is no such cluster for so many clients */
function clusterOf(
  { name, bounds: { clients } }: CompiledTheorem,
  implementation: AdoImplementation,
  bounds: { readonly [bound: string]: number },
) {
  try {
    return implementation.cluster(bounds, clients);
  } catch (error) {
    throw error instanceof BoundsError ? new BoundsError(`${name}: over ${error.message}`) : error;
  }
}

/** @throws BoundsError for a theorem that makes no sense over the protocol */
function refuse(
  { name, claim, protocol, bounds }: CompiledTheorem,
  { name: over, bounds: known }: AdoImplementation,
): void {
  const where = `${name}: over ${over}`;
  const its = `its bounds: ${Object.keys(known).join(", ")}`;
  for (const [bound, value] of protocol!.bounds) {
    const range = Object.hasOwn(known, bound) ? known[bound] : undefined;
    if (range === undefined) throw new BoundsError(`${where}: there is no bound "${bound}"; ${its}`);
    if (value < range.min || value > range.max)
      throw new BoundsError(`${where}: ${bound} = ${value} is not in ${range.min}..${range.max}`);
  }
  if (bounds.times !== undefined)
    throw new BoundsError(`${where}: \`times\` bounds the ADO, and the protocol bounds itself; ${its}`);
  if (bounds.late > 0)
    throw new BoundsError(
      `${where}: no request can be late, since each client is its own leader; check \`late\` without \`over\`, and the result carries over by refinement`,
    );
  if (claim.kind === "returns" || isLivenessClaim(claim)) {
    throw new BoundsError(
      `${where}: whether calls can return is a question about the ADO; over a protocol any call may wait for ever`,
    );
  }
}

/** The steps of the clusters, each under the name of its object. */
function protocolActions(
  theorem: CompiledTheorem,
  sites: readonly ClusterBackedObject[],
  moves: NetworkStepGenerator,
): Actions {
  const actions: Actions = {};
  for (const [index, { name, cluster }] of sites.entries()) {
    if (!isObjectUsedByWorkload(theorem, index)) continue;
    const path = ["objects", name];
    for (const [what, step] of Object.entries(cluster.network))
      actions[`${name}.${what}`] = embedAction(step, path);
    for (const [what, election] of Object.entries(cluster.elections)) {
      const { parameters, body } = embedAction(election, path);
      actions[`${name}.${what}`] = {
        parameters,
        body: (s, choice) => moves.wins(s, index, election.winner(choice), () => body(s, choice)),
        // The choice does not say what the client came to; the body has just found out.
        tells: () => moves.toldOfWin,
      };
    }
  }
  return actions;
}
