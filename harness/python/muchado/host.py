"""What a node can do to the world."""

from collections.abc import Mapping
from copy import deepcopy
from typing import Any

from .codec import brief, decode, encode, show
from .failures import Misuse


class Link:
    """What passes between a node and Muchado during one input."""

    def __init__(self, start: Mapping[str, Any]) -> None:
        self.stored: dict[str, Any] = dict(start["stored"])
        self.settings: Mapping[str, Any] = start["settings"]
        self._has_fail_fault = "fail" in start.get("points", ())
        self.begin_input(start)

    def begin_input(self, given: Mapping[str, Any]) -> None:
        fault = given.get("fault") or {}
        self.failing_point = fault["point"] if fault.get("kind") == "fail" else None
        self.is_starting = given["kind"] == "start"
        self.reports_points = self._has_fail_fault and not self.is_starting
        self.is_open = True
        self.effects: list[dict[str, Any]] = []
        self.points: list[str] = []

    def add_effect(self, effect: dict[str, Any]) -> None:
        if not self.is_open:
            raise Misuse(f"the node has the effect {effect['kind']} while it is observed or described")
        self.effects.append(effect)

    def add_point(self, name: str) -> str:
        """Returns a name that no other point of this input has."""
        point, count = name, 1
        while point in self.points:
            count += 1
            point = f"{name} #{count}"
        self.points.append(point)
        return point


class Host:
    """The world of one node. A crash can come between any two of its effects.

    Messages, jobs and stored values are copied when the node hands them over.
    """

    def __init__(self, id: int, nodes: int, link: Link) -> None:
        self.id = id
        """The number of this node, from 0."""
        self.nodes = nodes
        """How many nodes there are."""
        self._link = link

    def setting(self, name: str) -> Any:
        """One of the model's settings, as plain JSON."""
        if name not in self._link.settings:
            raise Misuse(f'the model has no setting "{name}"')
        return deepcopy(self._link.settings[name])

    def send(self, to: int, message: object) -> None:
        self._link.add_effect({"kind": "send", "to": show(to), "message": encode(message)})

    def try_send(self, to: int, message: object) -> None:
        """Sends a message for which the node may get `Node.send_failed`."""
        self._link.add_effect({"kind": "send", "to": show(to), "message": encode(message), "canFail": True})

    def answer(self, id: int, result: object) -> None:
        """Gives a result to the client of the request with this id."""
        self._link.add_effect({"kind": "answer", "id": show(id), "result": show(result)})

    def later(self, queue: str, job: object) -> None:
        """Hands a job to one of the model's queues. It comes back through `Node.work`, unless the node crashes."""
        encoded = encode(job)
        self._link.add_effect({"kind": "job", "queue": show(queue), "job": encoded, "text": brief(encoded)})

    def store(self, values: Mapping[str, object], *, sync: bool = True) -> None:
        """Writes all the values at once. `None` deletes a key. Without `sync`, a crash can undo the write."""
        if not isinstance(values, Mapping) or not all(isinstance(key, str) for key in values):
            raise Misuse('store takes a dict with texts as keys, such as {"term": 1}')
        if not values:
            return
        encoded = {key: encode(value) for key, value in values.items()}
        self._link.add_effect({"kind": "store", "values": encoded, **({} if sync else {"unsynced": True})})
        self._link.stored.update(encoded)

    def sync(self) -> None:
        """Makes all earlier writes durable."""
        self._link.add_effect({"kind": "sync"})

    def load(self, key: str, default: Any = None) -> Any:
        """The value that was last stored under a key. Only a node that is starting may ask."""
        if not self._link.is_starting:
            raise Misuse(f'load("{key}") is called after the node has started: keep the value in a field')
        stored = self._link.stored.get(key)
        return default if stored is None else decode(stored)

    def fails(self, name: str) -> bool:
        """Whether the write with this name must fail now. Only the fault `fail` makes it so."""
        return self._link.add_point(name) == self._link.failing_point
