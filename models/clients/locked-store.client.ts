/**
 * The store of `../applications/kv-lock.ado` as real code. Values are in one service and their sizes in another, and a lock makes both
 * change together. Each call has a number, by which the lock and the vectors recognize the late copy of a request.
 */

import { ABORTED, client } from "muchado/clients";
import { untilAnswered } from "./until-answered.client.ts";

interface Lock {
  tryAcquire(attempt: number): Promise<boolean>;
  release(attempt: number): Promise<void>;
}

interface Vector<Entry> {
  insert(writer: number, attempt: number, key: string, entry: Entry): Promise<void>;
  get(key: string): Promise<Entry>;
}

const lock = client.service<Lock>("lock");
const values = client.service<Vector<string>>("values");
const sizes = client.service<Vector<number>>("sizes");

let attempt = 0;

async function withLock<Result>(work: () => Promise<Result>): Promise<Result | typeof ABORTED> {
  attempt++;
  const isMine = await untilAnswered(() => lock.tryAcquire(attempt));
  if (!isMine) return ABORTED;
  const result = await work();
  await untilAnswered(() => lock.release(attempt));
  return result;
}

async function write(key: string, value: string): Promise<void> {
  await untilAnswered(() => values.insert(client.id, attempt, key, value));
  await untilAnswered(() => sizes.insert(client.id, attempt, key, value.length));
}

const read = <Entry>(vector: Vector<Entry>, key: string) =>
  withLock(() => untilAnswered(() => vector.get(key)));

export const set = (key: string, value: string) => withLock(() => write(key, value));
export const get = (key: string) => read(values, key);
export const getmeta = (key: string) => read(sizes, key);
