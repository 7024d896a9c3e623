/** Makes the listeners of `EventEmitter.once` readable. Node 24 wraps them in closures, which a dump cannot look into. */

import { EventEmitter } from "node:events";

type Listener = (...given: unknown[]) => unknown;

interface Once {
  readonly emitter: EventEmitter;
  readonly event: string | symbol;
  readonly listener: Listener;
  wrapper?: Listener;
  hasFired: boolean;
}

/** Wraps such listeners in bound functions, as earlier versions of Node do themselves. */
export function bindOnceListeners(): void {
  const [wrapper] = new EventEmitter().once("probe", () => {}).rawListeners("probe");
  if (wrapper!.name.startsWith("bound ")) return;
  for (const [method, add] of [
    ["once", "on"],
    ["prependOnceListener", "prependListener"],
  ] as const) {
    const original = EventEmitter.prototype[method];
    Reflect.set(
      EventEmitter.prototype,
      method,
      function (this: EventEmitter, event: string, listener: Listener) {
        // Node has its own error for that.
        if (typeof listener !== "function") return original.call(this, event, listener);
        const once: Once = { emitter: this, event, listener, hasFired: false };
        once.wrapper = Object.assign(fire.bind(once), { listener });
        this[add](event, once.wrapper);
        return this;
      },
    );
  }
}

function fire(this: Once, ...given: unknown[]): unknown {
  if (this.hasFired) return undefined;
  this.emitter.removeListener(this.event, this.wrapper!);
  this.hasFired = true;
  return this.listener.apply(this.emitter, given);
}
