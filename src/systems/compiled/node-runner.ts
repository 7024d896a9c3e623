/** Runs a node's step in compiled code: writes its fields into the struct, calls the handler, and reads the fields back. */

import { acknowledgeOutOfRange } from "../../modelling/schema/drafts/errors.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { MutableRecordType } from "../../modelling/schema/types/record.ts";
import type { CStruct } from "./debug/c-type.ts";
import type { HostFunctions } from "./host.ts";
import { WasmMachine } from "./machine.ts";
import { markNonPaddingBits } from "./structs/bit-fields.ts";
import {
  type CopyChangedStructFields,
  type ReadStruct,
  StructMarshaller,
  type WriteStruct,
} from "./structs/marshal.ts";
import { type ModelStructDescription, resolveStructDefinition } from "./structs/struct-choice.ts";
import { ImpureCode, Trap } from "./trap.ts";

/** A side effect of a call. */
export type CallEffect =
  | { readonly kind: "send"; readonly type: string; readonly message: object }
  /** The call stores these bytes of the struct durably. */
  | { readonly kind: "persist"; readonly offset: number; readonly bytes: Uint8Array };

/** The result of running a handler. */
interface Made {
  /** The struct before the call, followed by the struct after it, if it changed. */
  readonly change: DataView | undefined;
  readonly effects: readonly CallEffect[];
  /** The trap, if the code ran into one. */
  readonly trap: Trap | undefined;
}

export interface MessageType {
  /** The fields of the struct, plus `from` and `to` if the host supplies them. */
  readonly fields: { readonly [name: string]: AnySchemaType };
  /** The functions that the code calls to send it. */
  readonly senders: readonly string[];
  /** The functions that the model calls with it. */
  readonly receivers: readonly string[];
}

export interface NodeRunnerOptions {
  readonly module: Uint8Array;
  /** The functions that the model calls. */
  readonly handlers: readonly string[];
  /** The name of a node's struct, the type of its fields, and the type of those that survive a crash. */
  readonly struct: string;
  readonly state: MutableRecordType<object, unknown>;
  readonly durable: MutableRecordType<object, unknown> | undefined;
  /** Fields that are constant for each node. The state leaves them out. */
  readonly fixed: { readonly [field: string]: (node: number) => number };
  readonly messages: { readonly [type: string]: MessageType };
  /** The functions that the code calls to store part of the state. */
  readonly persist: readonly string[];
  readonly host: HostFunctions;
}

/** The drafts of a node and of its durable state. */
export interface NodeAndDiskDrafts {
  readonly node: object;
  readonly disk: object | undefined;
}

/** A call of a handler. */
export interface HandlerCall {
  readonly handler: string;
  readonly at: number;
  readonly message?: { readonly type: string };
  /** Arguments after the state and the message. */
  readonly values: readonly number[];
}

interface MessageStruct {
  readonly write: WriteStruct;
  readonly read: ReadStruct;
  readonly size: number;
  readonly isFor: boolean;
  readonly isFrom: boolean;
}

/** A field that is constant for each node. */
interface FixedField {
  readonly name: string;
  readonly write: WriteStruct;
  readonly of: (node: number) => number;
  /** Its bits in the struct. */
  readonly mask: Uint8Array;
}

export class CompiledNodeRunner {
  readonly machine: WasmMachine;
  /** The structs of the node and of the messages. */
  readonly structs: CStruct[] = [];
  readonly warnings: string[] = [];
  readonly #write: WriteStruct;
  readonly #update: CopyChangedStructFields;
  readonly #writeDisk: WriteStruct | undefined;
  readonly #updateDisk: CopyChangedStructFields | undefined;
  readonly #messages = new Map<string, MessageStruct>();
  /** The size of the node's struct in bytes, rounded up to whole words. */
  readonly #size: number;
  /** The bits of the struct that outlive a crash. */
  readonly #durable: Uint8Array;
  readonly #fixed: readonly FixedField[];
  /** A buffer for two structs: the durable state after a store, and then the one before it. */
  readonly #disk: DataView;
  readonly #diskBytes: Uint8Array;
  /** The struct of a node that has never run. */
  readonly #initial: Uint8Array;
  /** The effects of the current call. */
  #effects: CallEffect[] = [];
  #at = 0;

  constructor(options: NodeRunnerOptions) {
    const { module, handlers, struct, state, durable, fixed, messages, persist } = options;
    const marshal = new StructMarshaller();
    const host: { [name: string]: HostFunctions[string] } = { ...options.host };
    for (const name of persist) host[name] = (place, size) => this.#persist(place!, size);
    for (const [type, { senders }] of Object.entries(messages)) {
      for (const name of senders) host[name] = (...values) => this.#send(type, values);
    }
    let inputSize = 0;
    this.machine = new WasmMachine(
      module,
      (debug) => {
        const choose = (wanted: ModelStructDescription): CStruct => {
          const { struct, warnings } = resolveStructDefinition(debug, wanted);
          this.structs.push(struct);
          this.warnings.push(...warnings);
          return struct;
        };
        const node = choose({
          name: struct,
          fields: [...state.fields.map(([name]) => name), ...Object.keys(fixed)],
          uses: handlers.map((by) => ({ by, position: 0 })),
        });
        for (const [type, { fields, senders, receivers }] of Object.entries(messages)) {
          const layout = choose({
            name: type,
            fields: Object.keys(fields).filter((name) => name !== "to" && name !== "from"),
            uses: [
              ...receivers.map((by) => ({ by, position: 1 })),
              ...senders.map((by) => ({ by, position: -1 })),
            ],
          });
          inputSize = Math.max(inputSize, layout.size);
          this.#messages.set(type, messageStruct(marshal, layout, fields));
        }
        return { struct: node, inputSize };
      },
      host,
    );
    const layout = this.structs[0]!;
    this.#size = this.machine.stateSize;
    this.#write = marshal.write(state, layout, Object.keys(fixed));
    this.#update = marshal.update(state, layout, Object.keys(fixed));
    this.#writeDisk = durable && marshal.write(durable, layout, "any");
    this.#updateDisk = durable && marshal.update(durable, layout, "any");
    this.#durable = durable ? marshal.mask(durable, layout) : new Uint8Array();
    this.#fixed = Object.entries(fixed).map(([name, of]) => {
      const write = marshal.writeField(layout, name);
      const { offset, type } = layout.fields.find((field) => field.name === name)!;
      return { name, write, of, mask: markNonPaddingBits(new Uint8Array(offset + type.size), offset, type) };
    });
    this.warnings.push(...marshal.warnings);
    for (const name of Object.keys(host).filter((one) => this.machine.defines(one)))
      this.warnings.push(`the code defines ${name}, so its calls never reach the model: only declare it`);
    this.#disk = new DataView(new ArrayBuffer(2 * this.#size));
    this.#diskBytes = new Uint8Array(this.#disk.buffer);
    this.#initial = new Uint8Array(this.#size);
    const first = state.plain({ get: () => state.initial, set() {} }, "");
    this.#write(new DataView(this.#initial.buffer), 0, first);
  }

  /** Whether a handler gets the sender of this message type as an argument, because the struct has no such field. */
  tellsSender(type: string): boolean {
    return this.#messages.get(type)!.isFrom;
  }

  /**
   * Calls a handler and writes its results into the drafts. The caller must send the messages.
   * @throws Trap, possibly after changing part of the drafts
   */
  call(drafts: NodeAndDiskDrafts, call: HandlerCall): readonly CallEffect[] {
    this.#place(drafts.node, call.at);
    return this.#apply(drafts, call.handler, this.#run(call));
  }

  /** Like {@link call}, for a node that crashed and restarts from its durable state. */
  restart(drafts: NodeAndDiskDrafts, call: HandlerCall): readonly CallEffect[] {
    const size = this.#size;
    this.#place(drafts.node, call.at);
    const change = new Uint8Array(2 * size);
    change.set(this.machine.state);
    this.#placeStored(drafts.disk, call.at);
    const outcome = this.#run(call);
    if (outcome.change) change.set(new Uint8Array(outcome.change.buffer, size), size);
    else change.set(this.machine.state, size);
    const isChanged = Buffer.compare(change.subarray(0, size), change.subarray(size)) !== 0;
    return this.#apply(drafts, call.handler, {
      ...outcome,
      change: isChanged ? new DataView(change.buffer) : undefined,
    });
  }

  /** The effects that a handler would have, in order. It changes no draft. */
  previewEffects(node: unknown, call: HandlerCall): readonly CallEffect[] {
    this.#place(node, call.at);
    return this.#run(call).effects;
  }

  /** Like {@link previewEffects}, for a node that restarts from its durable state. */
  previewRestartEffects(disk: unknown, call: HandlerCall): readonly CallEffect[] {
    this.#placeStored(disk, call.at);
    return this.#run(call).effects;
  }

  /** Applies the stores among the effects to a draft of the durable state. */
  store(disk: unknown, effects: readonly CallEffect[]): void {
    if (!effects.some(({ kind }) => kind === "persist")) return;
    this.#writeDisk!(this.#disk, 0, disk);
    this.#diskBytes.copyWithin(this.#size, 0, this.#size);
    for (const effect of effects)
      if (effect.kind === "persist") this.#diskBytes.set(effect.bytes, effect.offset);
    this.#updateDisk!(this.#disk, 0, this.#size, disk);
  }

  /** Writes a node's struct to the address that handlers receive. */
  #place(node: unknown, at: number): void {
    const { memory, self } = this.machine;
    this.#write(memory, self, node);
    for (const { write, of } of this.#fixed) write(memory, self, of(at));
  }

  #placeStored(disk: unknown, at: number): void {
    const { memory, self } = this.machine;
    const bytes = new Uint8Array(memory.buffer, self, this.#size);
    bytes.set(this.#initial);
    for (const { write, of } of this.#fixed) write(memory, self, of(at));
    this.#writeDisk?.(this.#disk, 0, disk);
    for (const [at, bits] of this.#durable.entries())
      bytes[at] = (bytes[at]! & ~bits) | (this.#diskBytes[at]! & bits);
  }

  #run({ handler, at, message, values }: HandlerCall): Made {
    const { machine } = this;
    let all = values;
    if (message) {
      const { write, isFrom } = this.#messages.get(message.type)!;
      write(machine.memory, machine.input, message);
      if (isFrom) all = [(message as unknown as { from: number }).from, ...values];
    }
    this.#effects = [];
    this.#at = at;
    let first: CallEffect[] | undefined;
    const again = (): void => {
      first = this.#effects;
      this.#effects = [];
    };
    try {
      machine.call({ handler, hasInput: message !== undefined, values: all }, again);
    } catch (error) {
      if (!(error instanceof Trap)) throw error;
      return { change: undefined, effects: this.#effects, trap: error };
    }
    if (first && JSON.stringify(first) !== JSON.stringify(this.#effects))
      throw new ImpureCode(
        `${handler} does not send or store the same twice: it reads a variable that was never set`,
      );
    const change = machine.change();
    if (change) this.#requireFixed(handler, change);
    return { change, effects: this.#effects, trap: undefined };
  }

  /** @throws ImpureCode where a handler wrote a field that the state leaves out */
  #requireFixed(handler: string, change: DataView): void {
    for (const { name, mask } of this.#fixed) {
      for (let at = 0; at < mask.length; at++) {
        if (((change.getUint8(at) ^ change.getUint8(this.#size + at)) & mask[at]!) === 0) continue;
        throw new ImpureCode(`${handler} changes ${name}, which is \`fixed\`: put it under \`state\``);
      }
    }
  }

  #apply(drafts: NodeAndDiskDrafts, handler: string, { change, effects, trap }: Made): readonly CallEffect[] {
    if (trap) throw trap;
    try {
      if (change) this.#update(change, this.#size, 0, drafts.node);
      this.store(drafts.disk, effects);
    } catch (error) {
      if (acknowledgeOutOfRange(error)) throw new Trap(`${handler} leaves ${error.message}`);
      throw error;
    }
    return change || effects.length > 0 ? effects : NO_EFFECTS;
  }

  #send(type: string, values: readonly number[]): void {
    const { read, isFor, isFrom } = this.#messages.get(type)!;
    if (values.length !== (isFor ? 2 : 1))
      throw new TypeError(
        `the function that sends a ${type} takes ${values.length} arguments in the code, and ${isFor ? "a node and the message" : "the message alone"} in the model: a message that is sent to one node has a field \`to\` there`,
      );
    const place = values[isFor ? 1 : 0]!;
    const message = {
      ...(read(this.machine.memory, place) as object),
      ...(isFor && { to: values[0] }),
      ...(isFrom && { from: this.#at }),
    };
    this.#effects.push({ kind: "send", type, message });
  }

  #persist(place: number, size = this.#size): void {
    const offset = place - this.machine.self;
    if (this.#writeDisk === undefined)
      throw new TypeError("the code stores part of its state, and the model marks every field as volatile");
    if (offset < 0 || offset + size > this.#size)
      throw new TypeError(
        "the code stores what is no part of the state of its node, from which a restart could not begin",
      );
    const bytes = this.machine.withoutPadding(offset, size);
    this.#effects.push({ kind: "persist", offset, bytes });
  }
}

/** The effects of a call that neither had effects nor changed the state. Callers compare it by identity. */
export const NO_EFFECTS: readonly CallEffect[] = Object.freeze([]);

function messageStruct(
  marshal: StructMarshaller,
  struct: CStruct,
  fields: { readonly [name: string]: AnySchemaType },
): MessageStruct {
  const isOwn = (name: string): boolean => struct.fields.some((field) => field.name === name);
  const [isFor, isFrom] = ["to", "from"].map((name) => name in fields && !isOwn(name));
  const own = Object.entries(fields).filter(([name]) => isOwn(name) || (name !== "to" && name !== "from"));
  const record = new MutableRecordType<object, unknown>(Object.fromEntries(own));
  return {
    write: marshal.write(record, struct),
    read: marshal.read(record, struct),
    size: struct.size,
    isFor: isFor!,
    isFrom: isFrom!,
  };
}
