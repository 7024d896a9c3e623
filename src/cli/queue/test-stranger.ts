import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { afterAll, beforeAll } from "vitest";

/** For tests: a server that is no Redis server, and hangs up on everybody.  @returns its address, once tests run */
export function stranger(): () => string {
  const server = createServer((socket) => socket.destroy());
  beforeAll(async () => {
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
  });
  afterAll(() => {
    server.close();
  });
  return () => `127.0.0.1:${(server.address() as AddressInfo).port}`;
}
