"""Names the function in which a call hangs, before Muchado gives up on the process."""

import os
import sys
import threading
from collections.abc import Callable
from time import monotonic, sleep
from types import FrameType

from .sources import is_users

_PATIENCE = 0.7
"""The part of a call's time after which the watchdog looks. It needs the rest to reply."""
_SAMPLES = 10


class Watchdog:
    """Watches the calls of the thread that makes it. This module is loaded before the clock is replaced."""

    def __init__(self, call_seconds: float, report: Callable[[str], None]) -> None:
        self._seconds = call_seconds
        self._report = report
        self._thread = threading.get_ident()
        self._began_at: float | None = None
        self._lock = threading.Lock()
        threading.Thread(target=self._watch, daemon=True).start()

    def begin_call(self) -> None:
        self._began_at = monotonic()

    def end_call(self) -> None:
        with self._lock:
            self._began_at = None

    def _watch(self) -> None:
        while True:
            sleep(min(self._seconds / 20, 1))
            began_at = self._began_at
            if began_at is None or monotonic() - began_at < _PATIENCE * self._seconds:
                continue
            frames = self._lasting_frames()
            with self._lock:
                if frames and self._began_at == began_at:
                    code = frames[0].f_code
                    place = f"{os.path.basename(code.co_filename)}:{code.co_firstlineno}"
                    self._report(f"{code.co_name} at {place} did not return")
                    os._exit(1)

    def _lasting_frames(self) -> list[FrameType]:
        """The user's frames that stay on the stack for a while, the innermost first."""
        frames = self._stack()
        for _ in range(_SAMPLES):
            sleep(0.001)
            now = self._stack()
            frames = [frame for frame in frames if frame in now]
        return [frame for frame in frames if is_users(frame.f_code.co_filename)]

    def _stack(self) -> list[FrameType]:
        frames = []
        frame = sys._current_frames().get(self._thread)
        while frame is not None:
            frames.append(frame)
            frame = frame.f_back
        return frames
