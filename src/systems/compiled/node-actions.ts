/** The fields, actions and crashes of a system whose nodes run compiled code. */

import type { ParameterValues } from "../../modelling/model/choice.ts";
import {
  attachForeignCodeDigest,
  noteForeignCodeAssumptions,
  noteForeignCodeWarnings,
} from "../../modelling/model/foreign-code.ts";
import type { Parameters, Parts, Vocabulary } from "../../modelling/model/model.ts";
import { ONE_OPTIONS_OBJECT_ADVICE, requireNoExtraArguments } from "../../modelling/schema/arguments.ts";
import { acknowledgeOutOfRange } from "../../modelling/schema/drafts/errors.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { asDomain, received } from "../../modelling/schema/received.ts";
import {
  array,
  interned,
  type MessageSetsType,
  type MessageTypes,
  type RecordFieldTypes,
} from "../../modelling/schema/schema.ts";
import type { MutableRecordType } from "../../modelling/schema/types/record.ts";
import type { RecordValueType } from "../../modelling/schema/types/record-values.ts";
import type { MutableSetType } from "../../modelling/schema/types/set.ts";
import { type NodeType, VolatileFieldMarker } from "../../modelling/schema/types/values.ts";
import { unwrapInternedWideType } from "../../modelling/schema/types/wide.ts";
import { messageAddressingWarnings } from "./address-warnings.ts";
import { compiledCodeAssumptions } from "./assumptions.ts";
import {
  argumentChoiceToHandlerCall,
  type ChoiceToHandlerCall,
  type HandlerCallAction,
  messageChoiceToHandlerCall,
} from "./choice-calls.ts";
import { codeDigest, compileAndAnalyzeSources } from "./compile.ts";
import { type CompiledNodes, validateCompiledNodeOptions } from "./compiled-nodes.ts";
import {
  type CrashPoint,
  crashPrefixSelectorFor,
  effectPrefixesBeforeLastStore,
  showCrashPoint,
} from "./crash-point.ts";
import { durableFields } from "./durable-fields.ts";
import { PackedNodeRecordType, packedBitsOf } from "./node-place.ts";
import {
  type CallEffect,
  CompiledNodeRunner,
  type HandlerCall,
  NO_EFFECTS,
  type NodeAndDiskDrafts,
} from "./node-runner.ts";
import { MemoizedNodeSteps } from "./node-steps.ts";
import { CrashesDuringRestart, chargeRestartCrashes } from "./restart-crashes.ts";
import { withPersistedInitialState } from "./storing-init.ts";
import { Trap } from "./trap.ts";
import { largestNumberIn } from "./widths/largest-number.ts";
import { fieldPortabilityWarnings, sourcePortabilityWarnings } from "./widths/width-warnings.ts";

/** A draft of the state, whatever the fields. */
interface Draft {
  readonly nodes: readonly object[];
  readonly disk?: readonly object[];
  readonly network: {
    readonly [type: string]: { send(message: object): void; take(message: object): void; values(): object[] };
  };
  trap: string;
}

const FAIR_CALL = 'for fairness, write { ...action, fair: "weak" }';

export class CompiledNodeActions {
  readonly fields: RecordFieldTypes;
  readonly #compiled: CompiledNodes<RecordFieldTypes, MessageTypes>;
  readonly #node: PackedNodeRecordType;
  // The code is loaded once the actions are known, because their functions tell which structs are meant.
  #runner!: CompiledNodeRunner;
  #steps!: MemoizedNodeSteps;
  #restarts!: CrashesDuringRestart;
  #prefixesOf = effectPrefixesBeforeLastStore;
  readonly #restartNames: string[] = [];
  /** The parameter `point` of each crash. It identifies the crash among the faults, whose names are known only later. */
  readonly #points = new Set<unknown>();
  readonly #faultNames = new Map<unknown, string>();
  readonly #nodes: NodeType;
  /** The type of a node's durable fields. */
  readonly #durable: MutableRecordType<object, unknown>;
  /** For each node, the crash point between two calls. */
  readonly #idlePoints: readonly CrashPoint[];
  readonly #network: MessageSetsType<MessageTypes>;
  readonly #messages: { readonly [type: string]: { readonly [field: string]: AnySchemaType } };
  /** Whether receiving a message removes it from the network. */
  readonly #isTaken: boolean;
  readonly #calls: { readonly parameters: Parameters; readonly callOf: ChoiceToHandlerCall }[] = [];

  constructor(compiled: CompiledNodes<RecordFieldTypes, MessageTypes>) {
    validateCompiledNodeOptions(compiled);
    const { code, nodes, state, network } = compiled;
    this.#compiled = compiled;
    const node = new PackedNodeRecordType(state);
    this.#node = node;
    attachForeignCodeDigest(node, codeDigest(code));
    const durable = new PackedNodeRecordType(durableFields(state));
    this.#durable = durable;
    const hasDisk = durable.fields.length > 0;
    this.#nodes = nodes;
    this.#idlePoints = nodes.values().map((at) => ({ at, node: nodes.print(at) }));
    this.#network = network as MessageSetsType<MessageTypes>;
    const sets = this.#network.fields as unknown as readonly [string, MutableSetType<object, never>][];
    this.#isTaken = sets.some(([, { isBag }]) => isBag);
    this.#messages = Object.fromEntries(
      sets.map(([type, { item }]) => [
        type,
        Object.fromEntries((unwrapInternedWideType(item) as RecordValueType<object>).fields),
      ]),
    );
    this.fields = {
      nodes: array(nodes, node),
      ...(hasDisk && { disk: array(nodes, durable) }),
      network: this.#network,
      trap: interned("", { capacity: 1024, print: (text) => text || "none" }),
    };
  }

  #load(calls: readonly (readonly [string, HandlerCallAction])[]): void {
    const {
      code,
      state,
      struct = "node",
      fixed = {},
      senders = {},
      persist = "persist",
      host = {},
    } = this.#compiled;
    const types = Object.entries(this.#messages).map(([type, fields]) => {
      const named = Object.keys(senders).filter((name) => senders[name] === type);
      const receivers = calls.filter(([, { receives }]) => receives === type).map(([name]) => name);
      return [type, { fields, receivers, senders: named.length > 0 ? named : [`send_${type}`] }] as const;
    });
    const built =
      code instanceof Uint8Array ? { module: code, findings: undefined } : compileAndAnalyzeSources(code);
    this.#runner = new CompiledNodeRunner({
      module: built.module,
      handlers: [...calls.map(([name]) => name), ...this.#restartNames],
      struct,
      state: this.#node,
      durable: this.#durable.fields.length > 0 ? this.#durable : undefined,
      fixed,
      messages: Object.fromEntries(types),
      persist: [persist],
      host,
    });
    this.#steps = new MemoizedNodeSteps(this.#runner, this.#prefixesOf);
    this.#restarts = new CrashesDuringRestart(this.#runner, this.#durable, this.#isTaken, this.#prefixesOf);
    const { warnings, structs } = this.#runner;
    const widths = built.findings
      ? sourcePortabilityWarnings(built.findings, this.#largestInput(calls))
      : fieldPortabilityWarnings(structs);
    noteForeignCodeWarnings(this.#node, [
      ...warnings,
      ...widths,
      ...messageAddressingWarnings(this.#messages, this.#isTaken),
    ]);
    const facts = {
      module: built.module,
      describesItself: this.#runner.machine.defines("structs"),
      crashes: [...this.#faultNames.values()],
      volatileFields: Object.keys(state).filter((name) => state[name] instanceof VolatileFieldMarker),
      crashesAnywhere: this.#prefixesOf !== effectPrefixesBeforeLastStore,
    };
    noteForeignCodeAssumptions(this.#node, (run) => compiledCodeAssumptions(facts, run));
  }

  /** The largest number that the model gives the code in a field or an argument. */
  #largestInput(calls: readonly (readonly [string, HandlerCallAction])[]): number {
    const { fixed = {}, nodes } = this.#compiled;
    const parameters = calls.flatMap(([, call]) => (call.receives ? [] : Object.values(call.parameters)));
    const types = [
      this.#node,
      ...Object.values(this.#messages).flatMap(Object.values),
      ...parameters.flatMap((one) => asDomain(one).type ?? []),
    ];
    const constants = Object.values(fixed).flatMap((of) => nodes.values().map((at) => Math.abs(of(at))));
    return Math.max(...types.map(largestNumberIn), ...constants);
  }

  words({ chosen, fault }: Vocabulary<unknown>): object {
    return {
      receives: (type: string, ...more: []): HandlerCallAction => {
        requireNoExtraArguments("receives(type)", more, FAIR_CALL);
        const fields = this.#messages[type];
        if (fields === undefined)
          throw new TypeError(
            `there are no messages ${type}; there are ${Object.keys(this.#messages).join(", ")}`,
          );
        const message = received(this.#network, type);
        return {
          parameters: { message, ...(!("to" in fields) && { at: this.#nodes }) },
          given: ["message"],
          receives: type,
          body: () => false,
          callsOf: messageChoiceToHandlerCall,
        };
      },
      called: (parameters: Parameters = {}, ...more: []): HandlerCallAction => {
        requireNoExtraArguments("called(parameters)", more, FAIR_CALL);
        return {
          parameters: { at: this.#nodes, ...parameters },
          given: Object.keys(parameters).filter((name) => name !== "at"),
          receives: undefined,
          body: () => false,
          callsOf: (name) => argumentChoiceToHandlerCall(name, parameters, this.#runner.machine.debug),
        };
      },
      crash: (restart: string, options?: { budget?: number }, ...more: []) => {
        requireNoExtraArguments("crash(restart, options)", more, ONE_OPTIONS_OBJECT_ADVICE);
        this.#restartNames.push(restart);
        const point = Object.assign(
          chosen(
            (s) => this.#restarts.after(this.#crashPoints(s as Draft), restart, this.#disksOf(s as Draft)),
            showCrashPoint,
          ),
          { nodesIn: ({ node }: CrashPoint) => [node] },
        );
        this.#points.add(point);
        return fault(
          { point },
          (s, choice) =>
            chargeRestartCrashes(s as Draft, this.#faultNames.get(point), choice.point as CrashPoint) &&
            this.#crash(s as Draft, restart, choice.point as CrashPoint),
          options,
        );
      },
    };
  }

  /** Builds the bodies of the calls, and adds the property `no-trap`. */
  complete(made: Parts<unknown>, { always }: Vocabulary<unknown>): Parts<unknown> {
    for (const [name, { parameters }] of Object.entries(made.faults ?? {}))
      if (this.#points.has(parameters.point)) this.#faultNames.set(parameters.point, name);
    this.#prefixesOf = crashPrefixSelectorFor(made, this.#isTaken);
    const named = Object.entries(made.actions).filter(
      (entry): entry is [string, HandlerCallAction] => "callsOf" in entry[1],
    );
    this.#load(named);
    for (const name of this.#restartNames) this.#runner.machine.requireHandler(name);
    const calls = named.map(([name, { callsOf, given, receives, ...action }]) => {
      const from = receives !== undefined && this.#runner.tellsSender(receives) ? ["from"] : [];
      this.#runner.machine.requireHandler(name, [...given, ...from], from.length);
      const callOf = callsOf(name);
      this.#calls.push({ parameters: action.parameters, callOf });
      const body = (s: Draft, choice: ParameterValues): boolean => {
        const call = callOf(choice);
        return call !== undefined && s.trap === "" && this.#runHandler(s, call, false);
      };
      return [name, { ...action, body }];
    });
    return {
      ...made,
      ...(made.init &&
        this.#durable.fields.length > 0 && {
          init: withPersistedInitialState(made.init, this.fields.disk as AnySchemaType),
        }),
      actions: { ...made.actions, ...Object.fromEntries(calls) },
      properties: {
        "no-trap": always((s) => (s as Draft).trap === "" || (s as Draft).trap),
        ...made.properties,
      },
    };
  }

  /** Calls a handler and sends its messages. If the code traps, it records that in the state. */
  #runHandler(s: Draft, call: HandlerCall, isRestart: boolean): boolean {
    const { handler, message } = call;
    try {
      const effects = this.#steps.take(this.#draftsOf(s, call.at), call, isRestart);
      const isTaken = message !== undefined && this.#isTaken;
      if (isTaken) s.network[message.type]!.take(message);
      for (const effect of effects) if (effect.kind === "send") this.#send(s, handler, effect);
      return effects !== NO_EFFECTS || isTaken;
    } catch (error) {
      if (!(error instanceof Trap)) throw error;
      s.trap = error.message;
      return true;
    }
  }

  #send(s: Draft, handler: string, { type, message }: CallEffect & { kind: "send" }): void {
    try {
      s.network[type]!.send(message);
    } catch (error) {
      if (acknowledgeOutOfRange(error))
        throw new Trap(`${handler} sends a ${type} in which ${error.message}`);
      throw error;
    }
  }

  /** The crash points that matter: between two calls, and after some effects of a call. */
  #crashPoints(s: Draft): readonly CrashPoint[] {
    if (s.trap !== "") return [];
    if (!isPlain(s) && !this.#steps.canBeCut) return this.#idlePoints;
    const points = [...this.#idlePoints];
    for (const { parameters, callOf } of this.#calls) {
      for (const choice of this.#choices(s, Object.entries(parameters))) {
        const call = callOf(choice);
        if (call === undefined) continue;
        for (const effects of this.#prefixesOf(
          this.#steps.previewEffects(this.#draftsOf(s, call.at), call),
          call,
        )) {
          const during = { call, message: this.#print(call), effects };
          points.push({ at: call.at, node: this.#nodes.print(call.at), during });
        }
      }
    }
    return points;
  }

  *#choices(
    s: Draft,
    parameters: readonly (readonly [string, Parameters[string]])[],
  ): Generator<ParameterValues> {
    const [first, ...rest] = parameters;
    if (first === undefined) return yield {};
    const domain = asDomain(first[1]);
    const type = this.#network.fields.find(([, place]) => place === domain.within)?.[0];
    const values = domain.choices(type && s.network[type]!.values(), s);
    for (const value of values)
      for (const others of this.#choices(s, rest)) yield { [first[0]]: value, ...others };
  }

  #print({ message }: HandlerCall): string {
    if (message === undefined) return "";
    const place = this.#network.fields.find(([type]) => type === message.type)![1] as MutableSetType<
      object,
      never
    >;
    return place.item.print(message);
  }

  #crash(s: Draft, restart: string, { at, during, restarts }: CrashPoint): boolean {
    const call = { handler: restart, at, values: [] };
    try {
      if (during) this.#cutShort(s, during.call, during.effects);
      for (const effects of restarts ?? []) this.#cutShort(s, call, effects);
    } catch (error) {
      if (!(error instanceof Trap)) throw error;
      s.trap = error.message;
      return true;
    }
    return this.#runHandler(s, call, true) || during !== undefined || restarts !== undefined;
  }

  /** Applies the effects that a call had before its node crashed.  @throws Trap */
  #cutShort(s: Draft, { handler, at, message }: HandlerCall, effects: readonly CallEffect[]): void {
    if (message && this.#isTaken) s.network[message.type]!.take(message);
    for (const effect of effects) if (effect.kind === "send") this.#send(s, handler, effect);
    try {
      this.#runner.store(this.#disksOf(s)?.[at], effects);
    } catch (error) {
      if (acknowledgeOutOfRange(error)) throw new Trap(`${handler} leaves ${error.message}`);
      throw error;
    }
  }

  #draftsOf(s: Draft, at: number): NodeAndDiskDrafts {
    return { node: s.nodes[at]!, disk: this.#disksOf(s)?.[at] };
  }

  /** If all fields are volatile, the state has no disks, and its draft refuses that name. */
  #disksOf(s: Draft): Draft["disk"] {
    return this.#durable.fields.length > 0 ? s.disk : undefined;
  }
}

/** Whether a draft is plain data. Few steps run on plain data, so those can skip the shortcuts. */
const isPlain = ({ nodes }: Draft): boolean => packedBitsOf(nodes[0]!) === undefined;
