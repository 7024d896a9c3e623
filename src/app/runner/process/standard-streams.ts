/** Opens the standard streams on a worker thread. Node's own streams there know no terminal, and lose output at an exit. */

import { createReadStream, fstatSync, writeFileSync } from "node:fs";
import { Socket } from "node:net";
import { type Readable, Writable } from "node:stream";
import { isatty, ReadStream, WriteStream } from "node:tty";

/** Replaces the three streams of `process`. Each is opened when it is first used. */
export function openStandardStreams(): void {
  for (const [fd, name] of ["stdin", "stdout", "stderr"].entries()) {
    let stream: Readable | Writable | undefined;
    Object.defineProperty(process, name, { get: () => (stream ??= fd === 0 ? input(fd) : output(fd)) });
  }
}

function input(fd: number): Readable {
  if (isatty(fd)) return new ReadStream(fd);
  return isPipe(fd) ? new Socket({ fd, writable: false }) : createReadStream("", { fd, autoClose: false });
}

function output(fd: number): Writable {
  if (isatty(fd)) return new WriteStream(fd);
  if (isPipe(fd)) return new Socket({ fd, readable: false });
  return new Writable({
    write(bytes: Buffer, _, done) {
      try {
        writeFileSync(fd, bytes);
      } catch (error) {
        return done(error as Error);
      }
      done();
    },
  });
}

function isPipe(fd: number): boolean {
  const stats = fstatSync(fd);
  return stats.isFIFO() || stats.isSocket();
}
