"""Lets the threads of a client take turns, and knows the requests and timers that they wait for.

The threads are real, but only one runs at a time, and it goes on until it waits. Then the main thread chooses the
ready one that has waited longest. If none is ready, the client is idle and needs its next input.
"""

import _thread
import math
import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from types import FrameType
from typing import Any, NoReturn, Protocol

from .callers import CodePlace, own_place

_SIGNAL_SECONDS = 0.2
"""Only the main thread can handle the watchdog's signal, so it wakes this often while another thread runs."""


@dataclass(eq=False)
class Pending:
    """A request or a timer."""

    kind: str
    """The list of an outcome that reports it: `requests` or `timers`."""
    report: Mapping[str, object]
    """Its entry in that list, without the id."""
    place: CodePlace | None
    answer: Mapping[str, Any] | None = None
    """The input that has ended it."""


class Task:
    """A thread of the client."""

    def __init__(self, number: int, *, is_daemon: bool, started_at: CodePlace | None) -> None:
        self.number = number
        self.is_daemon = is_daemon
        self.started_at = started_at
        self.has_ended = False
        self.is_ready: Callable[[], bool] = lambda: True
        self.real_ident = _thread.get_ident()
        self.turn = _thread.allocate_lock()
        self.turn.acquire()


class Driver(Protocol):
    """Connects the scheduler to the model."""

    def on_idle(self) -> None:
        """Reports what the client has done, and delivers the next input."""

    def fail(self, failure: str) -> NoReturn:
        """Reports what would have ended a real process, and ends this one."""

    def refuse(self, mistake: str) -> NoReturn:
        """Reports why the code cannot be checked, and ends the process. So the code cannot catch that."""


class Scheduler:
    driver: Driver

    def __init__(self) -> None:
        self.main = Task(1, is_daemon=False, started_at=None)
        self.current = self.main
        self.pending: list[Pending] = []
        self._waiting: list[Task] = []
        self._task_count = 1

    @property
    def has_other_threads(self) -> bool:
        return any(task is not self.main for task in self._waiting)

    def place(self) -> CodePlace | None:
        """The user's line that the current thread is at, or else the one that has started that thread."""
        return own_place() or self.current.started_at

    def running_frame(self) -> FrameType | None:
        return sys._current_frames().get(self.current.real_ident)

    def refuse(self, what: str, advice: str) -> NoReturn:
        """Ends the check with a sentence about what the client does at its current line."""
        place = self.place()
        self.driver.refuse(f"the client {what}{f' at {place}' if place else ''}. {advice}")

    def send(self, request: Mapping[str, object], *, is_retry: bool = False) -> Pending:
        report = {"request": request, "isRetry": True} if is_retry else {"request": request}
        self.pending.append(Pending("requests", report, self.place()))
        return self.pending[-1]

    def answer_to(self, request: Pending) -> Mapping[str, Any]:
        """Waits for the input that ends a request."""
        while request.answer is None:
            self.wait(lambda: request.answer is not None)
        return request.answer

    def wait(self, is_ready: Callable[[], bool], seconds: float | None = None) -> None:
        """Lets the other threads run until the condition holds or the time is over."""
        task = self.current
        timer = self._start_timer(seconds) if seconds else None
        task.is_ready = lambda: is_ready() or seconds == 0 or (timer is not None and timer.answer is not None)
        self._waiting.append(task)
        if task is self.main:
            self._run_others()
        else:
            self.main.turn.release()
            task.turn.acquire()
        if timer is not None and timer.answer is None:
            self.pending.remove(timer)

    def start(self, function: Callable[[], None], *, is_daemon: bool) -> Task:
        """Adds a thread, which first runs when the current one waits. The function must raise nothing."""
        self._task_count += 1
        task = Task(self._task_count, is_daemon=is_daemon, started_at=self.place())

        def run() -> None:
            task.turn.acquire()
            function()
            task.has_ended = True
            self.main.turn.release()

        task.real_ident = _thread.start_new_thread(run, ())
        self._waiting.append(task)
        return task

    def _start_timer(self, seconds: float) -> Pending:
        # Rounding first keeps the noise of floats, as in 0.07 * 1000, from adding a millisecond.
        delay = max(1, math.ceil(round(seconds * 1000, 3)))
        report = {"delay": delay, "isWeak": True} if self.current.is_daemon else {"delay": delay}
        self.pending.append(Pending("timers", report, self.place()))
        return self.pending[-1]

    def _run_others(self) -> None:
        while True:
            task = next((one for one in self._waiting if one.is_ready()), None)
            if task is None:
                self.driver.on_idle()
                continue
            self._waiting.remove(task)
            if task is self.main:
                return
            self.current = task
            task.turn.release()
            while not self.main.turn.acquire(timeout=_SIGNAL_SECONDS):
                pass
            self.current = self.main


scheduler = Scheduler()
