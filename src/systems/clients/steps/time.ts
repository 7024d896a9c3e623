/**
 * The one clock of all clients and services. Without a fault, a request and its reply take less than a second. So a client that sleeps
 * for less may wake while the requests of others are on their way, and a lease of some seconds never ends during one.
 */

import type { ServiceEffects } from "./service-effects.ts";
import type { ClientState, ClientSystemState, OpenRequest } from "./state.ts";

const MAX_LATENCY_MILLISECONDS = 1000;

/**
 * The time until the next timer is due, or a service changes by itself; `undefined` if a timer is due already, or nothing ever will be.
 * @param busy the requests that are on their way, or whose replies are
 * @param changes the times until the services change
 */
export function nextTimeToPass(
  { clients }: ClientSystemState,
  busy: readonly OpenRequest[],
  changes: readonly number[],
): { readonly milliseconds: number; readonly isFree: boolean } | undefined {
  const milliseconds = Math.min(...clients.flatMap(({ timers }) => timers[0]?.left ?? []), ...changes);
  if (milliseconds === 0 || milliseconds === Infinity) return undefined;
  // The timer of a client that waits for a reply is most often a timeout.
  const wouldTimeOut = ({ timers, requests }: ClientState): boolean =>
    timers[0]?.left === milliseconds && requests.some((request) => busy.includes(request));
  const isFree =
    !clients.some(wouldTimeOut) && busy.every(({ age }) => age + milliseconds < MAX_LATENCY_MILLISECONDS);
  return { milliseconds, isFree };
}

/** Timers that are overdue keep their order.  @param options.aging the requests that the time counts against */
export function stateAfterTime(
  state: ClientSystemState,
  milliseconds: number,
  { services, aging }: { readonly services: ServiceEffects; readonly aging: readonly OpenRequest[] },
): ClientSystemState {
  const later = (client: ClientState): ClientState => ({
    ...client,
    requests: client.requests.map((one) =>
      aging.includes(one) ? { ...one, age: one.age + milliseconds } : one,
    ),
    timers: client.timers.map((timer) => ({ ...timer, left: Math.max(0, timer.left - milliseconds) })),
  });
  return {
    ...state,
    clients: state.clients.map((one) => (one.requests.length + one.timers.length === 0 ? one : later(one))),
    services: state.services.map((one, i) => services.afterTime(one, i, milliseconds)),
    now: state.now === null ? null : state.now + milliseconds,
  };
}
