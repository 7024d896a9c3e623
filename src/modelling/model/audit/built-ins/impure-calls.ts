/** Detects calls whose results do not depend on the state: clocks, random numbers, timers and promises. */

import { promiseHooks } from "node:v8";
import { pendingModelCodeReports } from "../../../schema/drafts/alarm.ts";
import { StateMisuse } from "../../../schema/drafts/errors.ts";
import { type AnyFunction, builtInGuardSwitch, type FunctionPatch, nodeModuleIfLoaded } from "./patch.ts";

const CLOCK = "reads a clock: keep the time in a field, and let an action advance it";
const CHANCE = "draws at random: make the choice a parameter of the action, so that every value is tried";
const LATER = "defers work, and no step waits for it: make that work an action of its own";
const PROMISE =
  "an async function was called, but nothing awaits it: its promise counts as true; leave out async and await";

/** Milliseconds on a clock that the engine may read while it watches model code. */
export function unguardedNowMilliseconds(): number {
  const { isOn } = builtInGuardSwitch;
  builtInGuardSwitch.isOn = false;
  const time = performance.now();
  builtInGuardSwitch.isOn = isOn;
  return time;
}

/** @param owner how the model's author names the object that has the function */
function refusing(object: object, owner: string, name: string, why: string): FunctionPatch {
  const apply = (original: AnyFunction, self: unknown, given: unknown[]): unknown => {
    if (builtInGuardSwitch.isOn) throw new StateMisuse(`${owner}${name}() ${why}`);
    return original.apply(self, given);
  };
  return [object, name, (original) => new Proxy(original, { apply })];
}

/** The functions that libraries such as lodash capture when they load. */
export const patchesCapturedByLibraries = (): FunctionPatch[] => [
  refusing(Math, "Math.", "random", CHANCE),
  refusing(Date, "Date.", "now", CLOCK),
];

export function impureGlobalPatches(): FunctionPatch[] {
  const clock = (): never => {
    throw new StateMisuse(`new Date() ${CLOCK}`);
  };
  const date: ProxyHandler<AnyFunction> = {
    apply: (original) => (builtInGuardSwitch.isOn ? clock() : original()),
    construct: (original, given, target) =>
      builtInGuardSwitch.isOn && given.length === 0 ? clock() : Reflect.construct(original, given, target),
  };
  return [
    ...patchesCapturedByLibraries(),
    [globalThis, "Date", (original) => new Proxy(original, date)],
    ...temporalPatches(),
    refusing(performance, "performance.", "now", CLOCK),
    refusing(process.hrtime, "process.hrtime.", "bigint", CLOCK),
    ...["hrtime", "uptime"].map((name) => refusing(process, "process.", name, CLOCK)),
    ...["setTimeout", "setInterval", "setImmediate", "queueMicrotask"].map((name) =>
      refusing(globalThis, "", name, LATER),
    ),
  ];
}

function temporalPatches(): FunctionPatch[] {
  // Some builds of Node lack it.
  if (!("Temporal" in globalThis)) return [];
  return ["instant", "zonedDateTimeISO", "plainDateTimeISO", "plainDateISO", "plainTimeISO"].map((name) =>
    refusing(Temporal.Now, "Temporal.Now.", name, CLOCK),
  );
}

export function impureExportPatches(): FunctionPatch[] {
  const crypto = nodeModuleIfLoaded("crypto") as typeof import("node:crypto") | undefined;
  if (crypto === undefined) return [];
  return [
    ...["randomBytes", "randomInt", "randomUUID", "randomFillSync"].map((name) =>
      refusing(crypto, "", name, CHANCE),
    ),
    ...["getRandomValues", "randomUUID"].map((name) => refusing(crypto.webcrypto, "crypto.", name, CHANCE)),
  ];
}

/** Refuses the global `crypto`, which loads its module when it is first read.  @returns the function that stops this */
export function refuseGlobalCrypto(): () => void {
  const own = Object.getOwnPropertyDescriptor(globalThis, "crypto");
  if (own?.get === undefined) return () => {};
  const get = (): unknown => {
    if (builtInGuardSwitch.isOn) throw new StateMisuse(`crypto ${CHANCE}`);
    return own.get!.call(globalThis);
  };
  Reflect.defineProperty(globalThis, "crypto", { ...own, get });
  return () => Reflect.defineProperty(globalThis, "crypto", own);
}

/** Notes an error for each promise that model code creates.  @returns the function that stops this */
export function detectPromiseCreation(): () => void {
  return promiseHooks.onInit(() => {
    // The hook cannot throw, so the caller of the model code does.
    if (builtInGuardSwitch.isOn) pendingModelCodeReports.error ??= new StateMisuse(PROMISE);
  }) as () => void;
}
