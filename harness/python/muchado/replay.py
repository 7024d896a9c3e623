"""Gives a node its inputs."""

from collections.abc import Callable, Mapping
from typing import Any

from .codec import brief, decode
from .failures import Misuse
from .harness import Node
from .host import Host, Link
from .world import begin_node


class RunningNode:
    """A node that has got its start, and perhaps further inputs."""

    def __init__(self, start: Callable[[Host], Node], given: Mapping[str, Any]) -> None:
        begin_node(given["node"])
        self.link = Link(given)
        self.host = Host(given["node"], given["nodes"], self.link)
        self.node = start(self.host)
        if not isinstance(self.node, Node):
            raise Misuse(f"serve must get what makes a muchado.Node, and not a {type(self.node).__name__}")
        self.link.is_open = False
        self.input_count = 1

    def give(self, given: Mapping[str, Any]) -> None:
        self.link.begin_input(given)
        result = self._dispatch(given)
        if hasattr(result, "__await__") or hasattr(result, "__next__"):
            raise Misuse(f"the node's method for a {given['kind']} must do its work, without async or yield")
        self.link.is_open = False
        self.input_count += 1

    def _dispatch(self, given: Mapping[str, Any]) -> object:
        kind = given["kind"]
        node: Any = self.node
        if kind == "message":
            return node.receive(given["from"], decode(given["message"]))
        if kind == "timer":
            return node.timer(given["name"])
        if kind == "request":
            return node.request(given["id"], given["request"])
        if kind == "job":
            return node.work(given["queue"], decode(given["job"]))
        if kind == "sendFailed":
            return node.send_failed(given["peer"], decode(given["message"]))
        raise Misuse(f"the kit for Python has no input of the kind {kind}")

    def described_effects(self) -> list[dict[str, Any]]:
        """The effects of the last input, with words for the messages among them."""
        for effect in self.link.effects:
            if effect["kind"] == "send":
                text = self.node.describe(decode(effect["message"]))
                effect["text"] = brief(effect["message"]) if text is None else str(text)
        return self.link.effects


class Replay:
    """Goes on with the previous node if the inputs of a call extend that one's."""

    def __init__(self, start: Callable[[Host], Node]) -> None:
        self._start = start
        self._previous: tuple[bytes, RunningNode] | None = None

    def run(self, line: bytes, inputs: list[Mapping[str, Any]]) -> RunningNode:
        """Lines are compared, and not their inputs, because Python takes `True` and 1 for equal."""
        previous, self._previous = self._previous, None
        if previous is not None and line.startswith(previous[0]):
            running = previous[1]
        else:
            running = RunningNode(self._start, inputs[0])
        for given in inputs[running.input_count :]:
            running.give(given)
        self._previous = line.rstrip().removesuffix(b"]}") + b",", running
        return running

    def forget(self) -> None:
        self._previous = None
