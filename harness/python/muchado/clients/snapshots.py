"""Keeps idle clients as processes, so that a history with one more input need not be replayed from its start.

The first process has no client. It asks the snapshot with the longest fitting history to go on, and hands it a new
channel for the reply. A snapshot with one thread forks, and so can be used again. A fork would lose further threads,
so a snapshot that has any goes on itself. A process ends when its channel is closed.
"""

import contextlib
import json
import os
import socket
import stat
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from os import fork
from typing import Any, NoReturn

from .caches import cache
from .running import Input, InputSource
from .scheduler import scheduler

_MAX_SNAPSHOTS = 64
"""Each takes a few megabytes of its own."""

_STANDARD_ERROR = 2

_DEATH = "the client's process has ended, or it hangs where Muchado cannot see, as in an extension in C"

RunClient = Callable[[int, list[Input], InputSource], NoReturn]


@dataclass
class Snapshot:
    channel: socket.socket
    can_fork: bool


class SnapshotPool:
    """The side of the first process."""

    def __init__(self, run_client: RunClient) -> None:
        self._run_client = run_client
        self._snapshots: dict[tuple[str, ...], Snapshot] = {}
        """By the client's number and its inputs, as JSON. The least recently used one is first."""

    def replay(self, client: int, inputs: list[Input]) -> dict[str, Any]:
        """Returns `outcomes` and `places`, or else an `error` or a `failure`."""
        key = tuple(json.dumps(part) for part in [client, *inputs])
        known = [key[:length] for length in range(len(key) - 1, 1, -1) if key[:length] in self._snapshots]
        channel = self._resume(known[0], inputs) if known else self._start(client, inputs)
        reply = _read_message(channel)
        if reply is None:
            channel.close()
            if not known:
                return {"failure": _DEATH}
            # Something else may have ended the snapshot. A new process leaves no such doubt.
            self._keep_at_most(0)
            return self.replay(client, inputs)
        cache.fill(reply.pop("misses"))
        can_fork = reply.pop("canFork", None)
        if can_fork is None:
            channel.close()
            return reply
        if not reply["outcomes"][-1].get("readsClock"):
            # Later replays leave out the time of an input that has not read it.
            timeless = {name: part for name, part in inputs[-1].items() if name != "now"}
            key = (*key[:-1], json.dumps(timeless))
        self._add(key, Snapshot(channel, can_fork))
        # A process outlives its forks, so the shorter histories count as used last.
        for shorter in known:
            if shorter in self._snapshots:
                self._snapshots[shorter] = self._snapshots.pop(shorter)
        self._keep_at_most(_MAX_SNAPSHOTS)
        return reply

    def _start(self, client: int, inputs: list[Input]) -> socket.socket:
        ours, theirs = socket.socketpair()
        _reap_ended_forks()
        if fork() == 0:
            ours.close()
            self._keep_at_most(0)
            self._run_client(client, inputs, SnapshotProcess(theirs))
        theirs.close()
        return ours

    def _resume(self, key: tuple[str, ...], inputs: list[Input]) -> socket.socket:
        snapshot = self._snapshots[key]
        ours, theirs = socket.socketpair()
        # If the snapshot has gone, the new channel ends without a reply.
        with contextlib.suppress(OSError):
            with theirs:
                socket.send_fds(snapshot.channel, [b"!"], [theirs.fileno()])
            _write_message(ours, {"inputs": inputs[len(key) - 1 :]})
        if not snapshot.can_fork:
            self._snapshots.pop(key).channel.close()
        return ours

    def _add(self, key: tuple[str, ...], snapshot: Snapshot) -> None:
        if key in self._snapshots:
            snapshot.channel.close()
        else:
            self._snapshots[key] = snapshot

    def _keep_at_most(self, count: int) -> None:
        while len(self._snapshots) > count:
            self._snapshots.pop(next(iter(self._snapshots))).channel.close()


class SnapshotProcess:
    """The side of a client's process."""

    def __init__(self, channel: socket.socket) -> None:
        self._channel = channel

    def exchange(self, reply: Mapping[str, object]) -> list[Input]:
        can_fork = not scheduler.has_other_threads
        positions = _file_positions()
        try:
            _write_message(self._channel, {**reply, "canFork": can_fork, "misses": cache.take_misses()})
            while descriptors := socket.recv_fds(self._channel, 1, 1)[1]:
                _reap_ended_forks()
                if can_fork and fork() != 0:
                    os.close(descriptors[0])
                    continue
                self._channel.close()
                self._channel = socket.socket(fileno=descriptors[0])
                self._channel.settimeout(None)
                message = _read_message(self._channel)
                if message is None:
                    break
                # Forks share the position in a file, so another one may have moved it.
                for descriptor, position in positions.items():
                    os.lseek(descriptor, position, os.SEEK_SET)
                inputs: list[Input] = message["inputs"]
                return inputs
        except OSError:
            # The first process has gone, or the system has no room for a fork. No client may catch that.
            pass
        self._exit()

    def finish(self, reply: Mapping[str, object]) -> NoReturn:
        with contextlib.suppress(OSError):
            _write_message(self._channel, {**reply, "misses": cache.take_misses()})
        self._exit()

    def _exit(self) -> NoReturn:
        """Waits for its forks, since a container may have no process that reaps orphans."""
        self._channel.close()
        with contextlib.suppress(ChildProcessError):
            while True:
                os.wait()
        os._exit(0)


def _file_positions() -> dict[int, int]:
    """By its descriptor, the position in each file that the client has open."""
    positions = {}
    for descriptor in map(int, os.listdir("/dev/fd")):
        # The descriptor that has listed the folder is closed by now.
        with contextlib.suppress(OSError):
            if descriptor > _STANDARD_ERROR and stat.S_ISREG(os.fstat(descriptor).st_mode):
                positions[descriptor] = os.lseek(descriptor, 0, os.SEEK_CUR)
    return positions


def _reap_ended_forks() -> None:
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0] != 0:
            pass


def _write_message(channel: socket.socket, message: Mapping[str, object]) -> None:
    channel.sendall(json.dumps(message).encode() + b"\n")


def _read_message(channel: socket.socket) -> dict[str, Any] | None:
    """Returns `None` if the other side has ended. That side writes nothing more until it has had an answer."""
    received = bytearray()
    while not received.endswith(b"\n"):
        try:
            part = channel.recv(1 << 16)
        except ConnectionError:
            return None
        if not part:
            return None
        received += part
    message: dict[str, Any] = json.loads(received)
    return message
