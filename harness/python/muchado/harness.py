"""What a harness defines: its node, and what dumps leave out."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from .failures import Misuse
from .host import Host


class Node(ABC):
    """One node of the system. Override the methods for the inputs that it gets.

    The same inputs must always have the same effects. So a node keeps its state out of module variables and
    files, and starts no thread.
    """

    def receive(self, sender: int, message: Any) -> None:
        raise Misuse("the node gets a message, and does not override receive")

    def timer(self, name: str) -> None:
        raise Misuse("a timer fires, and the node does not override timer")

    def request(self, id: int, request: Any) -> None:
        """Takes a client's request, which is plain JSON. `Host.answer` needs its id."""
        raise Misuse("the node gets a request, and does not override request")

    def work(self, queue: str, job: Any) -> None:
        """Does a job that the node has handed to `Host.later`."""
        raise Misuse("the node gets a job, and does not override work")

    def send_failed(self, to: int, message: Any) -> None:
        """Learns that a message of `Host.try_send` may be lost."""
        raise Misuse("a send has failed, and the node does not override send_failed")

    @abstractmethod
    def observe(self) -> Mapping[str, object]:
        """What the properties are about: `term`, `leads`, `log` and so on. It must not change the node."""

    def describe(self, message: Any) -> str | None:
        """Words a message for traces, which otherwise show its class and its fields."""
        return None


@dataclass(frozen=True)
class Harness:
    start: Callable[[Host], Node]
    omissions: tuple[str, ...]
    has_dump: bool


served: list[Harness] = []


def serve(start: Callable[[Host], Node], *, omit: Iterable[str] = (), dump: bool = True) -> None:
    """Has Muchado check the nodes that `start` makes, at first and after each crash.

    `omit` names what dumps leave out: a class as "Stats", a field as "Server.started_at", a module's variable
    as "raft.cache", or "time" or "random". Omit only what has no influence on the node's behaviour.
    Without a `dump`, a node is known by its inputs so far, which is exact but makes many more states.
    """
    omissions = (omit,) if isinstance(omit, str) else tuple(omit)
    if not all(isinstance(omission, str) for omission in omissions):
        raise TypeError('omit must list names, such as "Server.started_at"')
    served.append(Harness(start, omissions, dump))
