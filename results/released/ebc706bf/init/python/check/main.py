"""The harness connects one replica to Muchado's network, disk, timers and clients."""

from muchado import Host, Node, serve
from replog import Message, Replica, State


class Server(Node):
    """Muchado compares nodes by all that is reachable from this object."""

    def __init__(self, host: Host) -> None:
        """Makes a node, at first and after each crash."""
        self.host = host
        self.applied: list[str] = []
        # The id of the request for each command that a client has sent here.
        self.waiting: dict[str, int] = {}
        saved = host.load("state", State())
        self.replica = Replica(host.id, host.nodes, saved, self)

    # Inputs: Muchado calls these methods, in every order.

    def receive(self, sender: int, message: Message) -> None:
        self.replica.receive(sender, message)

    def timer(self, name: str) -> None:
        self.replica.campaign()

    def request(self, id: int, request: list[str]) -> None:
        """A request is a method and its argument, as in ["append", "r1"]."""
        if self.replica.leads:
            self.waiting[request[1]] = id
            self.replica.propose(request[1])

    # Effects: the library calls these methods. A crash can come between any two effects.

    def send(self, to: int, message: Message) -> None:
        self.host.send(to, message)

    def save(self, state: State) -> None:
        self.host.store({"state": state})

    def apply(self, position: int, command: str) -> None:
        self.applied.append(command)
        if command in self.waiting:
            self.host.answer(self.waiting.pop(command), position)

    def observe(self) -> dict[str, object]:
        """Reports what the properties are about. What it leaves out is not checked."""
        return {
            "term": self.replica.term,
            "leads": self.replica.leads,
            "log": [{"term": entry.term, "value": entry.command} for entry in self.replica.log],
            "committed": self.replica.committed,
            "applied": self.applied,
        }

    def describe(self, message: Message) -> str:
        """Words a message for traces."""
        return f"{type(message).__name__.lower()}(term {message.term})"


serve(Server)
