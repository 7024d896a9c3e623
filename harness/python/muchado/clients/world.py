"""The clock, the random numbers and the identity of a client.

A history counts the time of an input only if the client reads the clock, and an SDK reads it to sign each request.
So an SDK gets the time that the client has last read, its ids are a sequence of their own, and its backoff is 0.
"""

import os
import platform
import queue
import random
import socket
import threading
import uuid
from typing import Any

from ..world import Clock, replace_attributes, replace_clocks
from .callers import calling_module, is_called_by_bystander
from .scheduler import scheduler

_BACKOFF_MODULE = "botocore.endpoint"
"""It sleeps between two attempts. A retry can be served at any later step anyway."""

_FIRST_PID = 1000
_FIRST_HARDWARE_ADDRESS = 0x020000001000


class ClientClock(Clock):
    """Time does not pass here: the model knows how long each timer still waits, and tells the time with each input."""

    def __init__(self) -> None:
        super().__init__()
        self.has_been_read = False
        self._now_milliseconds = 0

    def begin_input(self, now_milliseconds: int | None) -> None:
        self.has_been_read = False
        if now_milliseconds is not None:
            self._now_milliseconds = now_milliseconds

    def nanoseconds(self, _clock_id: int = 0) -> int:
        if not is_called_by_bystander():
            self.has_been_read = True
            self.passed_nanoseconds = round(self._now_milliseconds * 10**6)
        return super().nanoseconds()

    def sleep(self, seconds: float) -> None:
        if seconds < 0:
            raise ValueError("sleep length must be non-negative")
        if calling_module() != _BACKOFF_MODULE:
            scheduler.wait(lambda: False, seconds)


class Identity:
    """What tells one client from another, apart from its inputs."""

    def __init__(self) -> None:
        self._number = 0
        self._entropy = random.Random("shared")
        self._entropy_of_sdk = random.Random("shared sdk")

    def become(self, client: int) -> None:
        self._number = client
        self._entropy.seed(f"entropy {client}")
        self._entropy_of_sdk.seed(f"sdk {client}")
        random.seed()

    def random_bytes(self, count: int) -> bytes:
        source = self._entropy_of_sdk if is_called_by_bystander() else self._entropy
        return source.randbytes(count)

    def host_name(self) -> str:
        return f"c{self._number}"

    def pid(self) -> int:
        return _FIRST_PID + self._number

    def hardware_address(self) -> int:
        return _FIRST_HARDWARE_ADDRESS + self._number


clock = ClientClock()
identity = Identity()


def replace_client_world() -> None:
    replace_clocks(clock)
    # These two have loaded already, and keep the real clock for their timeouts under names of their own.
    replace_attributes(threading, _time=clock.seconds)
    replace_attributes(queue, time=clock.seconds)
    _replace_chance()
    system, _host_name, *versions = os.uname()
    replace_attributes(
        os, getpid=identity.pid, uname=lambda: os.uname_result((system, identity.host_name(), *versions))
    )
    replace_attributes(platform, node=identity.host_name)
    # The real one starts a program.
    replace_attributes(platform.uname_result, processor="")
    replace_attributes(
        socket, gethostname=identity.host_name, getfqdn=lambda name="": name or identity.host_name()
    )
    replace_attributes(
        uuid, getnode=identity.hardware_address, _generate_time_safe=None, _load_system_functions=lambda: None
    )


def _replace_chance() -> None:
    seed = random.Random.seed

    def seed_from_identity(self: random.Random, a: Any = None, version: int = 2) -> None:
        seed(self, identity.random_bytes(16) if a is None else a, version)

    replace_attributes(random.Random, seed=seed_from_identity)
    replace_attributes(random, seed=vars(random)["_inst"].seed, _urandom=identity.random_bytes)
    replace_attributes(os, urandom=identity.random_bytes)
    random.seed()
