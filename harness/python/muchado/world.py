"""Replaces the clock and the sources of chance, and refuses threads.

This happens before the harness loads, so `from time import monotonic` gets the replacement too.
"""

import datetime
import gc
import os
import random
import threading
import time
from collections.abc import Callable
from types import MethodType
from typing import Any, NoReturn

from .failures import Misuse

_NANOSECONDS = 10**9
_EPOCH_SECONDS = 946_684_800
"""All clocks start in the year 2000, because code often takes the time 0 for "never"."""


class Clock:
    """The time of the current node. Only `time.sleep` moves it."""

    def __init__(self) -> None:
        self.passed_nanoseconds = 0

    def nanoseconds(self, _clock_id: int = 0) -> int:
        return _EPOCH_SECONDS * _NANOSECONDS + self.passed_nanoseconds

    def seconds(self, _clock_id: int = 0) -> float:
        return self.nanoseconds() / _NANOSECONDS

    def sleep(self, seconds: float) -> None:
        if seconds < 0:
            raise ValueError("sleep length must be non-negative")
        self.passed_nanoseconds += round(seconds * _NANOSECONDS)


clock = Clock()


def begin_node(id: int) -> None:
    """Sets the clock back, and seeds `random` with the node's number."""
    clock.passed_nanoseconds = 0
    random.seed(id)


def replace_world() -> None:
    replace_clocks(clock)
    _replace_chance()
    replace_attributes(threading.Thread, start=_refuse_thread)
    begin_node(0)


def replace_clocks(clock: Clock) -> None:
    """Has `time` and `datetime` ask this clock."""
    _replace_time(clock)
    _replace_datetime(clock)


def replace_attributes(owner: object, **replacements: object) -> None:
    """Leaves out the names that this system lacks."""
    for name, replacement in replacements.items():
        if hasattr(owner, name):
            setattr(owner, name, replacement)


def _replace_time(clock: Clock) -> None:
    for name in ("time", "monotonic", "perf_counter", "process_time", "thread_time", "clock_gettime"):
        replace_attributes(time, **{name: clock.seconds, f"{name}_ns": clock.nanoseconds})

    def convert_now(convert: Callable[[float], object], seconds: float | None = None) -> object:
        return convert(clock.seconds() if seconds is None else seconds)

    # Unlike a function, a bound method does not take `self` if a class keeps it, as `logging.Formatter` does.
    for name in ("gmtime", "localtime", "ctime"):
        replace_attributes(time, **{name: MethodType(convert_now, getattr(time, name))})

    strftime, asctime = time.strftime, time.asctime
    replace_attributes(
        time,
        sleep=clock.sleep,
        asctime=lambda moment=None: asctime(moment or time.localtime()),
        strftime=lambda form, moment=None: strftime(form, moment or time.localtime()),
    )


def _replace_datetime(clock: Clock) -> None:
    def now(cls: type[datetime.datetime], tz: datetime.tzinfo | None = None) -> datetime.datetime:
        return cls.fromtimestamp(clock.seconds(), tz)

    def utcnow(cls: type[datetime.datetime]) -> datetime.datetime:
        return now(cls, datetime.UTC).replace(tzinfo=None)

    def today(cls: type[datetime.date]) -> datetime.date:
        return cls.fromtimestamp(clock.seconds())

    # These classes are written in C and refuse `setattr`. A subclass in their place would break `isinstance`.
    _attributes_of(datetime.datetime).update(now=classmethod(now), utcnow=classmethod(utcnow))
    _attributes_of(datetime.date).update(today=classmethod(today))


def _attributes_of(cls: type) -> Any:
    """The dict behind the read-only view that `vars` gives."""
    return gc.get_referents(vars(cls))[0]


def _replace_chance() -> None:
    seed = random.Random.seed

    def seed_without_entropy(self: random.Random, a: Any = None, version: int = 2) -> None:
        seed(self, random.getrandbits(64) if a is None else a, version)

    replace_attributes(random.Random, seed=seed_without_entropy)
    replace_attributes(random, seed=vars(random)["_inst"].seed, _urandom=random.randbytes)
    replace_attributes(os, urandom=random.randbytes)


def _refuse_thread(thread: threading.Thread) -> NoReturn:
    raise Misuse(
        f"the code starts a {type(thread).__name__}, whose steps Muchado cannot order. "
        "Switch the library's threads off, and do their work in a timer or a job"
    )
