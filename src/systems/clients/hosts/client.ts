/** What the code of a client may import. In the process of a client, `javascript/client-api.ts` takes the place of this file. */

import type { Json } from "../../nodes/hosts/host.ts";

/** The client that runs the code. */
export interface Client {
  /** Its number: 1 for c1. The calls of the set-up have 0, −1 and so on, and those of a property's `run` come after the workload's. */
  readonly id: number;
  /** Plain data that properties can read. */
  readonly notes: { [name: string]: unknown };
  /** The methods of one of the model's own services. Each call is a request, and rejects if that fails. */
  service<Methods = { readonly [method: string]: (...args: Json[]) => Promise<Json> }>(name: string): Methods;
}

/** The client that runs the code. Only the file that a model names as its `code` can use it, and the files which that one imports. */
export const client: Client = Object.defineProperties({} as Client, {
  id: { get: refuseOutside },
  notes: { get: refuseOutside },
  service: { get: refuseOutside },
});

function refuseOutside(): never {
  throw new Error(
    "`client` exists only in the code of a client: name that file as the model's `code`, and do not import it",
  );
}

/** An operation returns this to promise that it has had no effect, and will have none. An exception leaves that open. */
export const ABORTED = "ABORTED";
