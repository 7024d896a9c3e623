"""Ends a client that does not come to rest after an input."""

import os
import signal
from signal import setitimer
from types import FrameType

from .callers import is_own
from .scheduler import scheduler

_WALL_FACTOR = 2
"""Code that hangs in C cannot be asked where it is. The system ends it after this multiple of its time."""


def start_watchdog(seconds: float) -> None:
    """Gives the client this much processor time from now on."""

    def report(_signal: int, interrupted: FrameType | None) -> None:
        is_main = scheduler.current is scheduler.main
        where = _own_function(interrupted if is_main else scheduler.running_frame())
        scheduler.driver.fail(f"{where} neither returned nor waited within {seconds:g} s")

    signal.signal(signal.SIGPROF, report)
    setitimer(signal.ITIMER_PROF, seconds)
    setitimer(signal.ITIMER_REAL, _WALL_FACTOR * seconds + 3)


def stop_watchdog() -> None:
    setitimer(signal.ITIMER_PROF, 0)
    setitimer(signal.ITIMER_REAL, 0)


def _own_function(frame: FrameType | None) -> str:
    while frame is not None and not is_own(frame.f_code.co_filename):
        frame = frame.f_back
    if frame is None:
        return "a thread"
    code = frame.f_code
    return f"{code.co_name} at {os.path.basename(code.co_filename)}:{code.co_firstlineno}"
