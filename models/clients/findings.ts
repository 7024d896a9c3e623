/** Makes the two targets of each finding about a package in docs/findings.md, whatever its language and its services. */

import type { Model } from "../../src/index.ts";
import { type ClientOptions, clientModel, type Services } from "../../src/systems/clients/clients.ts";

/** The lock file of the SDKs and the checked packages from npm, for the option `packages`. */
export const NPM_PACKAGES = new URL("./packages.lock.json", import.meta.url);

/** The AWS SDK retries after each kind of failure. So one kind stands for all, which would only multiply the states. */
export const AWS_SDK_FAILURES = ["cut"] as const;

/** How an application avoids a finding. It may run other code, but keeps the bounds, the faults and the properties. */
export interface Precaution extends Partial<Pick<ClientOptions, "code" | "workload" | "env">> {
  /** It completes "NAME, with …". */
  readonly about: string;
}

/** The target that shows a finding, and its twin `NAME-avoided`, which takes the precaution and holds. */
export function targetsOf<const S extends Services>(
  finding: ClientOptions<S>,
  precaution: Precaution,
): Model[] {
  const { name } = finding;
  return [
    clientModel({ ...finding, expected: "violated" }),
    clientModel({
      ...finding,
      ...precaution,
      name: `${name}-avoided`,
      about: `${name}, with ${precaution.about}`,
    }),
  ];
}
