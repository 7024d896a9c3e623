import { expect, test } from "vitest";
import { openSocket, Wire } from "../../../implementations/cluster/wire.ts";

test("No socket takes the port of a server that has yet to start", async () => {
  const wire = await Wire.open(100, () => {});
  const taken = new Set<number>();
  for (let i = 0; i < 2000; i++) {
    const socket = await openSocket();
    taken.add(socket.address().port);
    socket.close();
  }
  wire.close();
  expect(wire.ports.filter((port) => taken.has(port))).toEqual([]);
});
