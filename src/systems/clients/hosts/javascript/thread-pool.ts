/** Node compresses and derives keys on other threads. Whether that work ends before a client's next input would be a matter of luck. */

import { createRequire } from "node:module";
import { replaceProperties } from "../../../nodes/hosts/javascript/world/world.ts";

type Functions = { readonly [name: string]: (...given: unknown[]) => unknown };
type Callback = (error: unknown, result?: unknown) => void;

const require = createRequire(import.meta.url);

/** Has the functions of `zlib`, and those of `crypto` that derive keys, do their work at once. The rest of such work is refused. */
export function replaceThreadPoolWork(refuse: (attempt: Error) => never): void {
  const zlib = require("node:zlib");
  const crypto: Functions = require("node:crypto");
  const compressing = Object.keys(zlib).filter((name) => `${name}Sync` in zlib);
  for (const name of compressing) replaceProperties(zlib, { [name]: withCallback(zlib[`${name}Sync`]) });
  for (const name of ["pbkdf2", "scrypt", "hkdf"])
    replaceProperties(crypto, { [name]: withCallback(crypto[`${name}Sync`]!) });

  for (const name of ["sign", "verify", "generateKey", "generateKeyPair", "generatePrime", "checkPrime"]) {
    const apply = (original: Functions[string], self: unknown, given: unknown[]): unknown =>
      typeof given.at(-1) === "function"
        ? refuse(new Error(`crypto.${name} with a callback`))
        : Reflect.apply(original, self, given);
    replaceProperties(crypto, { [name]: new Proxy(crypto[name]!, { apply }) });
  }
  let streamPrototype = zlib.Gzip.prototype;
  while (!Object.hasOwn(streamPrototype, "_transform"))
    streamPrototype = Object.getPrototypeOf(streamPrototype);
  replaceProperties(streamPrototype, { _transform: () => refuse(new Error("a stream of zlib")) });
}

function withCallback(compute: Functions[string]): Functions[string] {
  return (...given) => {
    const done = given.pop() as Callback;
    try {
      setImmediate(done, null, compute(...given));
    } catch (error) {
      setImmediate(done, error);
    }
  };
}
