"""Shows with PySyncObj alone that it loses a write which it has answered.

The options are the default ones, apart from manual ticks. The clock is real, messages arrive in order, and no
node crashes. At the end, the leader is cut off.
"""

# PySyncObj has no types.
# mypy: allow-subclassing-any, allow-untyped-decorators, disable-error-code="import-not-found"

from __future__ import annotations

import copy
import sys
import time
from collections import defaultdict, deque
from functools import partial

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated
from pysyncobj.node import Node
from pysyncobj.transport import Transport

DEFAULTS = SyncObjConf()
PADDING = bytes(DEFAULTS.appendEntriesBatchSizeBytes * 2 // 3)
"""Two writes with this fill one message."""

links: defaultdict[tuple[int, int], deque[object]] = defaultdict(deque)


class Network(Transport):
    def __init__(self, id: int) -> None:
        super().__init__(None, None, None)
        self.id = id

    def send(self, node: Node, message: object) -> bool:
        links[self.id, node.id].append(copy.deepcopy(message))
        return True


class List(SyncObj):
    def __init__(self, id: int) -> None:
        self.network = Network(id)
        peers = [Node(peer) for peer in range(3) if peer != id]
        super().__init__(Node(id), peers, SyncObjConf(autoTick=False), nodeClass=Node, transport=self.network)
        self.values: list[str] = []
        for peer in peers:
            self.network._onNodeConnected(peer)

    @replicated
    def append(self, value: str, _padding: bytes = b"") -> None:
        self.values.append(value)


nodes = [List(id) for id in range(3)]
answered: list[str] = []


def note_answer(value: str, _result: None, error: int) -> None:
    if error == FAIL_REASON.SUCCESS:
        answered.append(value)


def deliver(sender: int, receiver: int, count: int | None = None) -> None:
    """Hands over the oldest messages of a link; by default all."""
    link = links[sender, receiver]
    for _ in range(count or len(link)):
        nodes[receiver].network._onMessageReceived(Node(sender), link.popleft())


def tick(id: int, after_seconds: float = DEFAULTS.appendEntriesPeriod) -> None:
    time.sleep(after_seconds + 0.01)
    nodes[id].doTick()


def main() -> None:
    # Node 1 elects node 0. Node 2 hears nothing.
    tick(0, DEFAULTS.raftMaxTimeout)
    deliver(0, 1)
    deliver(1, 0)

    # The leader appends three writes, and sends [a, b] and [c] behind its no-op.
    for value in "abc":
        nodes[0].append(value, PADDING, callback=partial(note_answer, value))
    tick(0)
    tick(0)
    deliver(0, 1)

    # The acknowledgement of the no-op moves the leader's next index back, so it sends both again.
    deliver(1, 0, count=1)
    tick(0)

    # The other acknowledgements commit all three writes.
    deliver(1, 0)
    tick(0)

    # The second [a, b] deletes c from the follower. Then the leader is cut off, and the follower takes over.
    while links[0, 1] and nodes[1]._getRaftLogSize() == nodes[0]._getRaftLogSize():
        deliver(0, 1, count=1)
    tick(1, DEFAULTS.raftMaxTimeout)
    nodes[1].append("d")
    for _ in range(6):
        deliver(1, 2)
        deliver(2, 1)
        tick(1)

    print(f"answered: {' '.join(answered)}; the next leader has: {' '.join(nodes[1].values)}")
    sys.exit(0 if set(answered) - set(nodes[1].values) else "no write is lost")


if __name__ == "__main__":
    main()
