"""A register on PySyncObj, with its default options. The harness takes the place of TCP and of the journal file."""

# PySyncObj has no types.
# mypy: allow-subclassing-any, allow-untyped-decorators, disable-error-code="import-not-found"

from __future__ import annotations

import pickle
import time
from functools import partial
from typing import Any

from muchado import Host, Node, serve
from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated, syncobj
from pysyncobj.journal import MemoryJournal
from pysyncobj.node import Node as Peer
from pysyncobj.transport import Transport

Message = dict[str, Any]
Entry = tuple[bytes, int, int]
"""A command, its index and its term. Each log begins with a no-op at index 1."""

REGULAR_COMMAND = b"\0"

# PySyncObj takes no journal from its user, so ours goes in as the name of the file.
syncobj.createJournal = lambda journal: journal
# On some systems it reads the clock through C, where the kit cannot replace it.
syncobj.monotonicTime = time.monotonic


class Journal(MemoryJournal):
    """Stores what the journal file writes at once. The file writes the commit index later, and this never does."""

    def __init__(self, host: Host) -> None:
        super().__init__()
        self.host = host
        for entry in host.load("log", []):
            super().add(*entry)
        super().setCurrentTerm(*host.load("term", (0, None)))

    def add(self, command: bytes, index: int, term: int) -> None:
        super().add(command, index, term)
        self.host.store({"log": self[:]})

    def deleteEntriesFrom(self, position: int) -> None:
        super().deleteEntriesFrom(position)
        self.host.store({"log": self[:]})

    def setCurrentTerm(self, term: int, vote: int | None) -> None:
        super().setCurrentTerm(term, vote)
        self.host.store({"term": (term, vote)})


class Network(Transport):
    def __init__(self, host: Host) -> None:
        super().__init__(None, None, None)
        self.host = host

    def send(self, node: Peer, message: Message) -> bool:
        self.host.send(node.id, message)
        return True


class Register(SyncObj):
    def __init__(self, host: Host, journal: Journal, network: Network) -> None:
        peers = [Peer(id) for id in range(host.nodes) if id != host.id]
        options = SyncObjConf(autoTick=False, journalFile=journal)
        super().__init__(Peer(host.id), peers, options, nodeClass=Peer, transport=network)
        self.values: list[str] = []
        for peer in peers:
            network._onNodeConnected(peer)

    @replicated
    def swap(self, value: str) -> str:
        held = self.values[-1] if self.values else ""
        self.values.append(value)
        return held


class Server(Node):
    """The clock stands still, which keeps times out of the dump. A timer moves one deadline into the past."""

    def __init__(self, host: Host) -> None:
        self.host = host
        self.journal = Journal(host)
        self.network = Network(host)
        self.register = Register(host, self.journal, self.network)
        self.register.doTick()

    def receive(self, sender: int, message: Message) -> None:
        needed = (
            without_held_entries(message, self.journal[:])
            if self.host.setting("skipsHeldEntries")
            else message
        )
        if needed is not None:
            self.network._onMessageReceived(Peer(sender), needed)
        self.register.doTick()

    def timer(self, name: str) -> None:
        if name == "election" and not self.register._isLeader():
            self.register._SyncObj__raftElectionDeadline = 0
        elif name == "heartbeat" and self.register._isLeader():
            self.register._SyncObj__newAppendEntriesTime = 0
        self.register.doTick()

    def request(self, id: int, request: list[str]) -> None:
        if self.register._isLeader() or self.host.setting("forwards"):
            self.register.swap(request[1], callback=partial(self.answer, id))
            self.register.doTick()

    def answer(self, id: int, result: str | None, error: int) -> None:
        if error == FAIL_REASON.SUCCESS:
            self.host.answer(id, result)

    def observe(self) -> dict[str, object]:
        return {
            "term": self.register.raftCurrentTerm,
            "leads": self.register._isLeader(),
            "log": [{"term": term, "value": value_of(command)} for command, _, term in self.journal[1:]],
            "committed": self.register.raftCommitIndex - 1,
            "applied": self.register.values,
        }

    def describe(self, message: Message) -> str:
        kind: str = message["type"]
        if kind == "append_entries":
            values = ", ".join(value_of(command) or "no-op" for command, _, _ in message["entries"])
            return f"append(term {message['term']}, [{values}] after {message['prevLogIdx'] - 1})"
        if kind == "next_node_idx":
            return f"{'ack' if message['success'] else 'refuse'}({message['next_node_idx'] - 2})"
        return f"{kind}(term {message['term']})" if "term" in message else kind


def value_of(command: bytes) -> str | None:
    if not command.startswith(REGULAR_COMMAND):
        return None
    _method, arguments = pickle.loads(command[1:])
    return str(arguments[0])


def without_held_entries(message: Message, log: list[Entry]) -> Message | None:
    """The precaution against `repeated-append`. Returns `None` for a message that could only shorten the log."""
    if "entries" not in message:
        return message
    held = {(index, term) for _, index, term in log}
    previous = message["prevLogIdx"], message["prevLogTerm"]
    entries = list(message["entries"])
    while entries and entries[0][1:] in held:
        previous = entries.pop(0)[1:]
    if not entries and previous in held and previous != log[-1][1:]:
        return None
    return {**message, "prevLogIdx": previous[0], "prevLogTerm": previous[1], "entries": entries}


# Random numbers only go into the deadline of the election, which no timer but ours reaches. The poller has no sockets.
serve(Server, omit=["random", "SyncObj.__raftElectionDeadline", "SyncObj._poller"])
