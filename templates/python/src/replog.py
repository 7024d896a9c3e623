"""A replicated log with an elected leader.

It is a small Raft, in which the leader sends its whole log with each new entry.
"""

from dataclasses import dataclass
from enum import Enum, auto
from typing import Protocol


@dataclass(frozen=True)
class Entry:
    term: int
    command: str


@dataclass(frozen=True)
class State:
    """What a replica needs again after a crash."""

    term: int = 0
    has_voted: bool = False
    log: tuple[Entry, ...] = ()


@dataclass(frozen=True)
class Message:
    term: int


@dataclass(frozen=True)
class Ask(Message):
    log: tuple[Entry, ...]


@dataclass(frozen=True)
class Vote(Message):
    pass


@dataclass(frozen=True)
class Append(Message):
    log: tuple[Entry, ...]
    committed: int


@dataclass(frozen=True)
class Ack(Message):
    length: int


class Environment(Protocol):
    """The network, the disk and the application of one replica."""

    def send(self, to: int, message: Message) -> None: ...

    def save(self, state: State) -> None:
        """Returns once the state is durable."""

    def apply(self, position: int, command: str) -> None:
        """Gets each committed command in order. Positions count from 1."""


class Role(Enum):
    FOLLOWER = auto()
    CANDIDATE = auto()
    LEADER = auto()


class Replica:
    """One member of a cluster. It is not thread-safe."""

    def __init__(self, id: int, size: int, saved: State, environment: Environment) -> None:
        self.id = id
        self.size = size
        self.environment = environment
        self.term = saved.term
        self.has_voted = saved.has_voted
        self.log = saved.log
        self.committed = 0
        self._become(Role.FOLLOWER)

    @property
    def leads(self) -> bool:
        return self.role is Role.LEADER

    def campaign(self) -> None:
        """Starts an election. Call it when no leader has been heard for a while."""
        if self.leads:
            return
        self.term += 1
        self.has_voted = True
        self._save()
        self._broadcast(Ask(self.term, self.log))
        self._become(Role.CANDIDATE)
        self._count_vote(self.id)

    def propose(self, command: str) -> None:
        """Appends a command, if the replica leads."""
        if not self.leads:
            return
        self.log += (Entry(self.term, command),)
        self._save()
        self._broadcast(Append(self.term, self.log, self.committed))
        self._count_ack(self.id, len(self.log))

    def receive(self, sender: int, message: Message) -> None:
        if message.term < self.term:
            return
        if message.term > self.term:
            self.term = message.term
            self.has_voted = False
            self._become(Role.FOLLOWER)
        if isinstance(message, Ask) and not self.has_voted and _rank(message.log) >= _rank(self.log):
            self.has_voted = True
            self._save()
            self.environment.send(sender, Vote(self.term))
        elif isinstance(message, Vote) and self.role is Role.CANDIDATE:
            self._count_vote(sender)
        elif isinstance(message, Append) and _rank(message.log) >= _rank(self.log):
            self._become(Role.FOLLOWER)
            self.log = message.log
            self._save()
            self.environment.send(sender, Ack(self.term, len(self.log)))
            self._commit(message.committed)
        elif isinstance(message, Ack) and self.leads:
            self._count_ack(sender, message.length)

    def _become(self, role: Role) -> None:
        self.role = role
        # The replicas that have voted for this candidate.
        self.votes: set[int] = set()
        # How much of this leader's log each replica has saved.
        self.acked = [0] * self.size

    def _count_vote(self, voter: int) -> None:
        self.votes.add(voter)
        if 2 * len(self.votes) > self.size:
            self._become(Role.LEADER)

    def _count_ack(self, replica: int, length: int) -> None:
        """Commits what a majority has saved.

        Each log that a leader sends ends with an entry of its own term, so it commits older entries only
        together with such a one.
        """
        self.acked[replica] = max(self.acked[replica], length)
        self._commit(sorted(self.acked)[(self.size - 1) // 2])

    def _commit(self, length: int) -> None:
        while self.committed < length:
            self.committed += 1
            self.environment.apply(self.committed, self.log[self.committed - 1].command)

    def _save(self) -> None:
        self.environment.save(State(self.term, self.has_voted, self.log))

    def _broadcast(self, message: Message) -> None:
        for to in range(self.size):
            if to != self.id:
                self.environment.send(to, message)


def _rank(log: tuple[Entry, ...]) -> tuple[int, int]:
    """A log is newer than another if its last entry has a later term, or else if it is longer."""
    return (log[-1].term if log else 0, len(log))
