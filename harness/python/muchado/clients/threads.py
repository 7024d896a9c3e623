"""Puts `threading` on the scheduler. Events, conditions, semaphores, queues and executors are built on its lock."""

import itertools
import queue
import threading
from concurrent.futures import Future
from typing import Any

from ..failures import failure_of
from ..world import replace_attributes
from .scheduler import Task, scheduler

_TASK = "_muchado_task"
"""The attribute in which a thread that has been started keeps its task."""

_threads_by_ident: dict[int, threading.Thread] = vars(threading)["_active"]


class Lock:
    """Takes the place of `threading.Lock`. A thread gives up its turn only if the lock is held."""

    def __init__(self) -> None:
        self._is_held = False

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if self._is_held and blocking:
            scheduler.wait(lambda: not self._is_held, None if timeout < 0 else timeout)
        was_free = not self._is_held
        self._is_held = True
        return was_free

    def release(self) -> None:
        if not self._is_held:
            raise RuntimeError("release unlocked lock")
        self._is_held = False

    def locked(self) -> bool:
        return self._is_held

    def __enter__(self) -> bool:
        return self.acquire()

    def __exit__(self, *_exception: object) -> None:
        self.release()

    def _at_fork_reinit(self) -> None:
        self._is_held = False


def replace_threads() -> None:
    """Call it before any module makes a lock that a thread may hold while it waits."""
    main = threading.main_thread()
    _threads_by_ident.clear()
    _adopt(main, scheduler.main)
    replace_attributes(threading, Lock=Lock, _allocate_lock=Lock, _CRLock=None)
    replace_attributes(threading, get_ident=_current_number, get_native_id=_current_number)
    replace_attributes(threading.Thread, start=_start, join=_join, is_alive=_is_alive)
    replace_attributes(queue, SimpleQueue=vars(queue)["_PySimpleQueue"])
    _number_futures()


def _current_number() -> int:
    return scheduler.current.number


def _adopt(thread: threading.Thread, task: Task) -> None:
    vars(thread).update({_TASK: task, "_ident": task.number, "_native_id": task.number})
    vars(thread)["_started"].set()
    _threads_by_ident[task.number] = thread


def _start(thread: threading.Thread) -> None:
    if _TASK in vars(thread):
        raise RuntimeError("threads can only be started once")

    def run() -> None:
        try:
            thread.run()
        except SystemExit:
            pass
        except BaseException as error:
            scheduler.driver.fail(f"uncaught in a thread: {failure_of(error)}")
        del _threads_by_ident[_current_number()]

    _adopt(thread, scheduler.start(run, is_daemon=thread.daemon))


def _is_alive(thread: threading.Thread) -> bool:
    return _TASK in vars(thread) and not vars(thread)[_TASK].has_ended


def _join(thread: threading.Thread, timeout: float | None = None) -> None:
    if _TASK not in vars(thread):
        raise RuntimeError("cannot join thread before it is started")
    if vars(thread)[_TASK] is scheduler.current:
        raise RuntimeError("cannot join current thread")
    if _is_alive(thread):
        scheduler.wait(lambda: not _is_alive(thread), None if timeout is None else max(timeout, 0))


def _number_futures() -> None:
    """`wait` and `as_completed` keep futures in sets, whose order must not depend on addresses."""
    numbers = itertools.count()
    initialize = Future.__init__

    def initialize_with_number(future: Future[Any]) -> None:
        vars(future)["_muchado_number"] = next(numbers)
        initialize(future)

    replace_attributes(
        Future, __init__=initialize_with_number, __hash__=lambda future: future._muchado_number
    )
