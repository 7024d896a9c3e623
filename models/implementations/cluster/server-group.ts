/** Servers that keep the objects of a program: each runs a process for every object, and these start and end together. */

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { buildServer, ServerProcess } from "./server-process.ts";
import { type Fate, Wire } from "./wire.ts";

export interface ServerGroupOptions {
  /** How many servers. */
  readonly count: number;
  readonly objects: readonly string[];
  /** A folder for each object in it has what its processes store and tell. */
  readonly folder: string;
  /** In milliseconds. */
  readonly heartbeat: number;
  readonly fate: Fate;
}

export class ServerGroup {
  readonly #wires: ReadonlyMap<string, Wire>;
  /** By server. */
  readonly #processes: readonly (readonly ServerProcess[])[];

  private constructor(wires: ReadonlyMap<string, Wire>, processes: readonly (readonly ServerProcess[])[]) {
    this.#wires = wires;
    this.#processes = processes;
  }

  /** Servers that are ready to start. */
  static async open({ count, objects, folder, heartbeat, fate }: ServerGroupOptions): Promise<ServerGroup> {
    const program = buildServer(join(folder, "build"), { nodes: count });
    const wires = new Map<string, Wire>();
    for (const object of objects) {
      mkdirSync(join(folder, object), { recursive: true });
      wires.set(object, await Wire.open(count, fate));
    }
    const processes = Array.from({ length: count }, (_, id) =>
      [...wires].map(([object, { ports, peers }]) => {
        const place = { folder: join(folder, object), port: ports[id]!, peers };
        return new ServerProcess({ program, id, heartbeat, ...place });
      }),
    );
    return new ServerGroup(wires, processes);
  }

  get count(): number {
    return this.#processes.length;
  }

  /** Where a server listens for the clients of an object. */
  portOf(object: string, id: number): number {
    return this.#wires.get(object)!.ports[id]!;
  }

  async startAll(): Promise<void> {
    await Promise.all(this.#processes.map((_, id) => this.start(id)));
  }

  async start(id: number): Promise<void> {
    await Promise.all(this.#processes[id]!.map((process) => process.start()));
  }

  async kill(id: number): Promise<void> {
    await Promise.all(this.#processes[id]!.map((process) => process.kill()));
  }

  async close(): Promise<void> {
    await Promise.all(this.#processes.map((_, id) => this.kill(id)));
    for (const wire of this.#wires.values()) wire.close();
  }
}
