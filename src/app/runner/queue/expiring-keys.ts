/**
 * BullMQ's keys never expire, so those of a run that is killed would stay at the server. This gives each a lifetime from its creation.
 * It depends on how BullMQ defines its scripts, so `package.json` names an exact version.
 */

import type { Redis } from "ioredis";

/** A coordinator renews the keys of its run long before this time is up. */
export const KEY_LIFE_SECONDS = 60;

/** BullMQ declares the keys of a script, except for the hash of a new job. So the hashes that a script writes are noted too. */
const withExpiry = (script: string): string => `
local keys, call = { unpack(KEYS) }, redis.call
local redis = setmetatable({}, { __index = redis })
function redis.call(command, ...)
  if command == "HMSET" or command == "HSET" then table.insert(keys, (...)) end
  return call(command, ...)
end
local answer = (function() ${script}
end)()
for _, key in ipairs(keys) do
  if call("TTL", key) == -1 then call("EXPIRE", key, ${KEY_LIFE_SECONDS}) end
end
return answer`;

/** Makes each script that is defined on a connection from now on give its keys a lifetime, in the same atomic step. */
export function expireKeysOfScripts(connection: Redis): void {
  const define = connection.defineCommand.bind(connection);
  connection.defineCommand = (name, script) => define(name, { ...script, lua: withExpiry(script.lua) });
}
