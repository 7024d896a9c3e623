"""One client, from its start to its latest input. Inputs and outcomes are those of `hosts/client-host.ts`."""

import inspect
import itertools
import os
import sys
from collections import deque
from collections.abc import Mapping
from types import ModuleType
from typing import Any, NoReturn, Protocol

from ..failures import failure_of, headline_of
from .api import ServiceError, attach_backend
from .code import advice_on_missing, is_operation, load_operations
from .guards import ASYNCIO_ADVICE
from .plain import plain_copy
from .scheduler import Pending, scheduler
from .watchdog import start_watchdog, stop_watchdog
from .world import clock, identity

_MAX_ERROR_CHARACTERS = 200

Input = Mapping[str, Any]


class InputSource(Protocol):
    def exchange(self, reply: Mapping[str, object]) -> list[Input]:
        """Takes the reply for all inputs so far, and returns further ones."""

    def finish(self, reply: Mapping[str, object]) -> NoReturn:
        """Takes the last reply, and ends the process."""


class RunningClient:
    """It drives the scheduler, and stands behind `client`."""

    def __init__(self, id: int, *, code: str, call_seconds: float, source: InputSource) -> None:
        self.id = id
        self.notes: dict[str, Any] = {}
        self._code = code
        self._call_seconds = call_seconds
        self._source = source
        self._inputs: deque[Input] = deque()
        self._calls: deque[Input] = deque()
        self._ended: dict[str, object] | None = None
        self._reported: dict[int, Pending] = {}
        self._outcomes: list[dict[str, object]] = []
        self._places: list[dict[int, object]] = []

    def run(self, inputs: list[Input]) -> NoReturn:
        """Makes the calls on the main thread. The module loads as part of the first, and may send requests then."""
        identity.become(self.id)
        attach_backend(self)
        scheduler.driver = self
        self._inputs.extend(inputs)
        self._deliver_next()
        module = self._load()
        while True:
            if not self._calls:
                scheduler.wait(lambda: bool(self._calls))
            call = self._calls.popleft()
            self._ended = self._call(module, call["operation"], call["args"])

    def on_idle(self) -> None:
        self._add_outcome(self._outcome())
        stop_watchdog()
        if not self._inputs:
            self._inputs.extend(self._source.exchange(self._reply()))
        self._deliver_next()

    def fail(self, failure: str) -> NoReturn:
        self._places.append({})
        self._add_outcome({"failure": failure})
        self._source.finish(self._reply())

    def refuse(self, mistake: str) -> NoReturn:
        self._source.finish({"error": mistake})

    def call_service(self, service: str, method: str, arguments: tuple[object, ...]) -> Any:
        args = self._plain(arguments, f"an argument of `{method}`")
        request = scheduler.send({"kind": "call", "service": service, "method": method, "args": args})
        answer = scheduler.answer_to(request)
        if answer["kind"] == "cut":
            raise ConnectionResetError("the connection was cut")
        if answer["kind"] == "timeout":
            raise TimeoutError("the request timed out")
        if "error" in answer["reply"]:
            raise ServiceError(answer["reply"]["error"])
        return answer["reply"].get("value")

    def _reply(self) -> dict[str, object]:
        return {"outcomes": self._outcomes, "places": self._places}

    def _deliver_next(self) -> None:
        given = self._inputs.popleft()
        start_watchdog(self._call_seconds)
        clock.begin_input(given.get("now"))
        self._ended = None
        if given["kind"] == "call":
            self._calls.append(given)
        # A client that does not repeat its earlier outcomes may lack the request. The host notices the difference.
        elif (answered := self._reported.pop(given.get("id", -1), None)) is not None:
            answered.answer = given
            scheduler.pending.remove(answered)

    def _load(self) -> ModuleType:
        try:
            return load_operations(self._code)
        except BaseException as error:
            # A request at the top level may fail like any other. A real process then ends.
            if self._outcomes:
                self.fail(failure_of(error))
            self.refuse(f"{os.path.basename(self._code)} could not be loaded: {_explain(error)}")

    def _call(self, module: ModuleType, name: str, arguments: list[object]) -> dict[str, object]:
        operation: Any = vars(module).get(name)
        if not is_operation(name, operation):
            file = os.path.basename(self._code)
            self.refuse(f"{file} has no public function `{name}`; {advice_on_missing(name, module)}")
        try:
            value = operation(*arguments)
        except BaseException as error:
            if isinstance(error, ModuleNotFoundError):
                self.refuse(f"`{name}` cannot run: {_explain(error)}")
            if isinstance(error, AssertionError) or not isinstance(error, Exception):
                self.fail(failure_of(error))
            return {"error": headline_of(error)[:_MAX_ERROR_CHARACTERS]}
        if inspect.isawaitable(value):
            self.refuse(f"`{name}` is a coroutine of asyncio. {ASYNCIO_ADVICE}")
        return {"value": self._plain(value, f"the result of `{name}`")}

    def _add_outcome(self, outcome: dict[str, object]) -> None:
        self._outcomes.append({**outcome, "readsClock": True} if clock.has_been_read else outcome)

    def _outcome(self) -> dict[str, object]:
        """Compares what the client waits for with what the model knows."""
        closed = sorted(id for id, one in self._reported.items() if one not in scheduler.pending)
        for id in closed:
            del self._reported[id]
        self._places.append({})
        parts = {
            "closed": closed,
            "requests": self._report_new("requests"),
            "timers": self._report_new("timers"),
            "ended": self._ended,
            "notes": self._plain(self.notes, "a note"),
        }
        return {name: part for name, part in parts.items() if part}

    def _report_new(self, kind: str) -> list[dict[str, object]]:
        """Gives each new request or timer the least id that is free."""
        reports = []
        for one in scheduler.pending:
            if one.kind == kind and one not in self._reported.values():
                id = next(free for free in itertools.count() if free not in self._reported)
                self._reported[id] = one
                reports.append({"id": id, **one.report})
                if one.place is not None:
                    self._places[-1][id] = one.place._asdict()
        return reports

    def _plain(self, value: object, title: str) -> object:
        try:
            return plain_copy(value)
        except (TypeError, RecursionError) as error:
            self.refuse(f"{title} must be plain data: {error}")


def _explain(error: BaseException) -> str:
    if not isinstance(error, ModuleNotFoundError):
        return failure_of(error)
    return (
        f"{failure_of(error)}. Install it for {sys.executable}, or list it in the file that `packages` names"
    )
