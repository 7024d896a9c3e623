/** Builds the model that the checker explores for a compiled theorem. */

import { cartesianProduct } from "../../../base/cartesian-product.ts";
import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import type { AdoImplementation, Over } from "../../../modelling/model/implementation.ts";
import {
  BoundsError,
  type Model,
  model,
  type System,
  type Vocabulary,
} from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { node, recordKeyedByNode, recordKeyedBySharedObject } from "../../../modelling/schema/schema.ts";
import type { Method } from "../../../specifications/ado/ado-r.ts";
import {
  type CondensedAdo,
  initialCondensedAdo,
  UNLIMITED_PULL_TIMES,
} from "../../../specifications/ado/condensed.ts";
import {
  type CompiledTheorem,
  restoreOmittedSteps,
  withConsecutivePullTimes,
} from "../compile/compile-theorem.ts";
import { toleratesLateAnswers } from "../compile/late-answers.ts";
import { printAdoState } from "../compile/print-state.ts";
import type { Value } from "../compile/values.ts";
import { generateStatePartsAccessor } from "../steps/access.ts";
import { summarizeTheoremCoverage } from "../steps/account.ts";
import type { StepOrFaultKind } from "../steps/answers.ts";
import type { StateReadByClaim } from "../steps/call-observer.ts";
import { createTheoremClients, type TheoremClient } from "../steps/client.ts";
import { PackedStepGenerator } from "../steps/packed-moves.ts";
import { type ProgramStateParts, type ProgramStep, ProgramStepGenerator } from "../steps/program-moves.ts";
import { type RemainingFaultBudgets, ReturnReachabilitySearch } from "../steps/returning.ts";
import { type ObjectStateReader, programStepSummarizer } from "../steps/step-summary.ts";
import {
  actionsForStepKinds,
  stepKindsOf,
  stepKindsOfAction,
  workloadSendsRequests,
} from "../steps/workload.ts";
import { workloadCoverageNotes } from "../steps/workload-gaps.ts";
import { MAX_LOGICAL_TIMES } from "../syntax/ast.ts";
import { ProgramError } from "../syntax/errors.ts";
import { fairActions, isLivenessClaim, replenishLogicalTimes } from "./calls-return.ts";
import { type ClaimStateQueries, theoremProperties } from "./claim.ts";
import { drawAdoObject } from "./draw-object.ts";
import { defaultLogicalTimesBound, tooFewLogicalTimesWarnings } from "./enough-times.ts";
import { protocolBounds, theoremOverProtocolSystem } from "./network-model.ts";
import { attachGeneratedProgramParts } from "./program-parts.ts";
import { compiledInBounds, logicalTimesBound, type TheoremSettings, theoremSettingsOf } from "./settings.ts";
import { adoObjectStatePartType, clientRenaming, StatePartType } from "./state-part-types.ts";

const NOTHING_IS_LATE =
  "no request can be late: only calls with `?`, `+` or `!!` send one, and the clients make none";

/** The state as bodies and properties get it. Each part is read and replaced whole. */
interface Draft extends StateReadByClaim {
  readonly objects: { [name: string]: CondensedAdo };
  /** How much is spent of the budgets of faults that may happen. */
  readonly spent?: { readonly [fault: string]: number };
}

/**
 * The model of a theorem, at the bounds that it gives. `over` is the protocol that the theorem names, if there is one. A missing or
 * unsuitable protocol is reported only when the system is built.
 */
export function theoremModel(stated: CompiledTheorem, over?: Over): Model {
  const models = new Map<string, Model>();
  const modelFor = (settings: TheoremSettings): Model =>
    getOrCreate(models, JSON.stringify(settings), () => {
      const own: Model = Object.assign(modelWith(stated, settings, over), { at });
      function at(bounds: Assignments, budgets: Assignments): Model | undefined {
        const other = modelFor(
          theoremSettingsOf(stated, { bounds, budgets, protocol: protocolOf(over)?.bounds }),
        );
        return other === own ? undefined : other;
      }
      return own;
    });
  return modelFor({ numbers: {} });
}

const protocolOf = (over: Over | undefined): AdoImplementation | undefined =>
  over?.kind === "implementation" ? over.implementation : undefined;

function modelWith(stated: CompiledTheorem, settings: TheoremSettings, over: Over | undefined): Model {
  const restated = Object.keys(settings.numbers).length === 0 ? stated : stated.restated(settings.numbers);
  const { late = restated.bounds.late } = settings;
  const theorem = { ...restated, bounds: { ...restated.bounds, late } };
  const { name, text: about, protocol } = theorem;
  const common = {
    name,
    about,
    ...(theorem.expected === "holds" ? { theorem: about } : { expected: "violated" as const }),
  };
  const fixed = compiledInBounds(theorem, settings);
  if (protocol !== undefined) {
    const implementation = protocolOf(over);
    return model({
      ...common,
      bounds: { ...fixed, ...(implementation && protocolBounds(protocol, implementation)) },
      system(all, budgets = {}) {
        if (implementation === undefined)
          throw new BoundsError(`${name}: ${protocolRefusal(protocol.name, over)}`);
        const given = Object.entries(all).filter(([bound]) => !(bound in fixed));
        return theoremOverProtocolSystem(theorem, implementation, Object.fromEntries(given), budgets);
      },
    });
  }
  const times =
    theorem.bounds.times ??
    (settings.times === "chosen" ? defaultLogicalTimesBound(theorem, settings.budgets) : settings.times && 1);
  const isBounded = times !== undefined && times !== UNLIMITED_PULL_TIMES;
  const whole = restoreOmittedSteps(theorem);
  return model<string>({
    ...common,
    // Only files that earlier releases stored have the omitted steps, and those releases always bounded the times.
    ...(whole !== theorem && isBounded && { whole: () => theoremModel(restoreOmittedSteps(stated)) }),
    ...(holdsOverProtocols(theorem) && { composes: "program" }),
    ...(times === UNLIMITED_PULL_TIMES && { unbounded: ["times"] }),
    get asymmetry() {
      const names = theorem.clientNames();
      return typeof names === "string" ? names : undefined;
    },
    bounds: { ...fixed, ...(isBounded && { times: logicalTimesBound(theorem, times) }) },
    system: (bounds, budgets = {}) =>
      theoremSystem(theorem, bounds.times ?? times ?? defaultLogicalTimesBound(theorem, budgets), budgets),
  });
}

/**
 * Whether the theorem, if it holds on the ADO, holds over every protocol that refines the ADO. It must be a safety claim that stays
 * true if answers arrive late, and its program must not act on the answers of a deposed leader.
 */
function holdsOverProtocols({ claim, expected, trustsPushesOnly, application }: CompiledTheorem): boolean {
  if (expected !== "holds" || !trustsPushesOnly) return false;
  switch (claim.kind) {
    case "implements":
      return true;
    case "always":
    case "never":
      return toleratesLateAnswers(
        claim.predicate.term,
        claim.kind === "never",
        application.procedures.values(),
      );
    default:
      return false;
  }
}

/** The error message for a protocol that does not exist, or that programs cannot run over. */
function protocolRefusal(protocol: string, over: Over | undefined): string {
  return over?.kind === "refused"
    ? `nothing runs over ${protocol}: ${over.why}`
    : `there is no protocol called ${protocol} that programs can run over`;
}

function theoremSystem(
  theorem: CompiledTheorem,
  times: number,
  budgets: { readonly [fault: string]: number },
): System<unknown> {
  const { application, bounds } = theorem;
  const clients = createTheoremClients(theorem);
  const budget = { fails: bounds.fails ?? 0, lost: bounds.lost, late: bounds.late, ...budgets };
  const moves = new ProgramStepGenerator(
    times === UNLIMITED_PULL_TIMES ? withConsecutivePullTimes(theorem) : theorem,
    clients,
    budget.fails > 0,
  );
  const starts = cartesianProduct(application.objects.map(({ type }) => type.initialStates));
  const firstObjects = starts.map((states) =>
    states.map((state) => initialCondensedAdo(state as Method, times)),
  );

  const names = theorem.clientNames();
  const restatesOf = typeof names === "string" ? undefined : names;
  const ids = restatesOf && node(clients.length, "c");
  const objectTypes = new Map(
    application.objects.map(({ name, type }, i) => {
      const restate = restatesOf?.(name);
      return [type, adoObjectStatePartType(type, firstObjects[0]![i]!, moves.objects, ids, restate)];
    }),
  );
  const clientNames = clients.map(({ me }) => `c${me}`);
  const clientType = (client: TheoremClient) =>
    new StatePartType(client.first, { print: (state) => client.print(state) });
  // Clients that are interchangeable print alike.
  const shared = ids && clientType(clients[0]!);
  const clientTypes = clients.map((client) => shared ?? clientType(client));
  const { observer } = moves;
  const fields = {
    objects: recordKeyedBySharedObject(
      Object.fromEntries(application.objects.map(({ name, type }) => [name, objectTypes.get(type)!])),
    ),
    clients: recordKeyedByNode(
      Object.fromEntries(clientNames.map((name, i) => [name, clientTypes[i]!])),
      ids,
    ),
    ...(observer !== undefined && {
      seen: new StatePartType(observer.first, {
        print: (seen) => observer.print(seen),
        ...(ids && {
          ids: {
            of: ids,
            rename: (seen, image) => observer.renamed(seen, clientRenaming(image)),
            signOf: (seen, id) => observer.signOf(seen, id + 1),
          },
        }),
      }),
    }),
  };
  const objectNames = application.objects.map(({ name }) => name);
  const { read, write } = generateStatePartsAccessor<Draft>(objectNames, clientNames, observer !== undefined);
  // A pull that wastes times helps no call to return, unless a client can tell that it has pulled late.
  const returning = new ReturnReachabilitySearch(
    theorem.showsLatePulls ? moves : new ProgramStepGenerator(withConsecutivePullTimes(theorem), clients),
  );
  // A fault with a budget of 0 has no counter.
  const left = (s: Draft, fault: keyof RemainingFaultBudgets) =>
    budget[fault] === 0 ? 0 : budget[fault] - s.spent![fault]!;
  const queries: ClaimStateQueries<Draft> = {
    observer,
    committed: (s, object) => s.objects[objectNames[object]!]!.committed as readonly Value[],
    returns: (s) =>
      returning.judge(read(s), { fails: left(s, "fails"), lost: left(s, "lost"), late: left(s, "late") }),
  };
  // A liveness claim is about infinite runs, so times must not run out.
  const isLiveness = isLivenessClaim(theorem.claim);
  const take = (s: Draft, move: ProgramStep): void => {
    if (move.broken !== undefined) throw new ProgramError(move.broken);
    observer?.recordEvent(move.event);
    write(s, isLiveness ? replenishLogicalTimes(move, times) : move);
  };

  const supply = { bound: "times", value: times, max: MAX_LOGICAL_TIMES };
  const possible = stepKindsOf(theorem);
  const made = system(fields, (words) => {
    const { action, fault, chosen } = words as unknown as Vocabulary<Draft>;
    const move = (find: (parts: ProgramStateParts) => readonly ProgramStep[]) => ({
      move: chosen(
        (s) => find(read(s)),
        ({ text }) => text(),
      ),
    });
    const tells = ({ move: { told } }: { readonly move: ProgramStep }) => told;
    const step = (...kinds: StepOrFaultKind[]) => ({
      ...action(
        move((parts) => moves.of(kinds, parts)),
        (s, choice) => take(s, choice.move),
      ),
      tells,
    });
    const failure = (kind: StepOrFaultKind, budget: number) => ({
      ...fault(
        move((parts) => moves.of([kind], parts)),
        (s, choice) => take(s, choice.move),
        { budget },
      ),
      tells,
    });
    const start = {
      start: chosen(
        () => firstObjects,
        (objects) =>
          objects.map((object, i) => printAdoState(application.objects[i]!.type.fields, object)).join(", "),
      ),
    };
    return {
      init: action(start, (s, choice) => {
        for (const [i, name] of objectNames.entries()) s.objects[name] = choice.start[i]!;
      }),
      actions: isLiveness
        ? fairActions(words as unknown as Vocabulary<Draft>, theorem, moves, read, take)
        : {
            ...actionsForStepKinds(theorem, possible, step),
            ...(bounds.late > 0 && { arrive: { ...step("arrive"), mayBeAbsent: true } }),
          },
      faults: {
        crash: fault(
          move((parts) => moves.crashes(parts)),
          (s, choice) => take(s, choice.move),
          {
            budget: bounds.crashes,
          },
        ),
        lost: failure("lost", bounds.lost),
        ...(bounds.fails !== undefined && { fails: failure("fails", bounds.fails) }),
        // Stored files know a run by its budgets, so a run that does not name this fault has none for it.
        ...((bounds.late > 0 || "late" in budgets) && { late: failure("late", bounds.late) }),
      },
      properties: theoremProperties(theorem, queries, words as unknown as Vocabulary<Draft>),
      objects: (s: Draft) =>
        application.objects.map(({ name, type }) => drawAdoObject(name, type.fields, s.objects[name]!)),
      isPure: true,
      warnings: [
        ...theorem.warnings,
        ...(bounds.late > 0 && !workloadSendsRequests(theorem) ? [NOTHING_IS_LATE] : []),
      ],
      // The actions of a liveness claim count no events.
      account: (told) =>
        isLiveness
          ? { vacuous: [], remarks: workloadCoverageNotes(theorem) }
          : summarizeTheoremCoverage(theorem, [supply], told),
      // These warnings are about times that run out, which never happens under a liveness claim.
      ...(!isLiveness && {
        shortfalls: () => (times === UNLIMITED_PULL_TIMES ? [] : tooFewLogicalTimesWarnings(theorem, supply)),
      }),
      // Prefer traces with few faults and times. One that wastes them would suggest that the violation depends on it.
      cost(state) {
        const { objects, spent = {} } = state as Draft;
        const amounts = [...Object.values(spent), ...Object.values(objects).map(({ left }) => -left)];
        return amounts.reduce((sum, amount) => sum + amount, 0);
      },
    };
  }) as System<unknown>;
  const kindsOf: { readonly [name: string]: StepOrFaultKind[] } = {
    ...Object.fromEntries(possible.map((kind, i) => [kind, stepKindsOfAction(possible, i)])),
    lost: ["lost"],
    fails: ["fails"],
    late: ["late"],
    arrive: ["arrive"],
  };
  const objectIn: ObjectStateReader = (state, object) => {
    const { committed, ado } = (state as Draft).objects[objectNames[object]!]!;
    return { committed: committed as readonly Value[], uncommitted: ado.tree.length };
  };
  attachGeneratedProgramParts(made, theorem, {
    faultNames: workloadSendsRequests(theorem)
      ? [...new Set([...Object.keys(made.faults!), "late"])]
      : undefined,
    summarize: programStepSummarizer(theorem, clients, objectIn),
    packedSteps: isLiveness
      ? undefined
      : (instance) => new PackedStepGenerator(instance, moves, objectNames, kindsOf),
  });
  return made;
}
