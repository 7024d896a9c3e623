/** The network between servers: each reaches the others through sockets of this process, which drops, delays and repeats. */

import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";

/** What becomes of a datagram that is on its way to server `to`: it calls `deliver` as often as it likes. */
export type Fate = (datagram: { readonly to: number; readonly bytes: Buffer }, deliver: () => void) => void;

/** The ports of servers. The system takes one for free while its server does not run, and may hand it out again. */
const reserved = new Set<number>();

export class Wire {
  /** Where the servers are to listen. */
  readonly ports: readonly number[];
  /** Where they reach each other. */
  readonly peers: readonly number[];
  readonly #sockets: readonly Socket[];

  private constructor(sockets: readonly Socket[], ports: readonly number[], fate: Fate) {
    this.#sockets = sockets;
    this.ports = ports;
    this.peers = sockets.map((socket) => socket.address().port);
    for (const [to, socket] of sockets.entries())
      socket.on("message", (bytes) => fate({ to, bytes }, () => this.deliver(to, bytes)));
  }

  static async open(servers: number, fate: Fate): Promise<Wire> {
    const sockets = await Promise.all(Array.from({ length: servers }, openSocket));
    // Ports that are free now; each is its server's as soon as that has started.
    const own = await Promise.all(Array.from({ length: servers }, openSocket));
    const ports = own.map((socket) => socket.address().port);
    for (const port of ports) reserved.add(port);
    await Promise.all(own.map((socket) => new Promise<void>((resolve) => socket.close(() => resolve()))));
    return new Wire(sockets, ports, fate);
  }

  deliver(to: number, bytes: Buffer): Promise<void> {
    return send(this.#sockets[to]!, this.ports[to]!, bytes);
  }

  close(): void {
    for (const socket of this.#sockets) socket.close();
    for (const port of this.ports) reserved.delete(port);
  }
}

/** A socket on the loopback address, at a port that the system chooses and no server needs. */
export async function openSocket(): Promise<Socket> {
  const socket = createSocket("udp4");
  socket.bind(0, "127.0.0.1");
  await once(socket, "listening");
  if (!reserved.has(socket.address().port)) return socket;
  socket.close();
  return openSocket();
}

/** Until the datagram is with the system, which has it wait for whoever listens at the port. */
export function send(socket: Socket, port: number, bytes: Buffer): Promise<void> {
  return new Promise((resolve) => socket.send(bytes, port, "127.0.0.1", () => resolve()));
}
