"""What the code of a client may import."""

from collections.abc import Callable
from typing import Any, Final, Protocol

ABORTED: Final = "ABORTED"
"""An operation returns this to promise that it has had no effect, and will have none. An exception leaves that open."""


class ServiceError(Exception):
    """A method of one of the model's own services has answered with an error."""


class ClientBackend(Protocol):
    """What stands behind `client` while Muchado runs the code."""

    id: int
    notes: dict[str, Any]

    def call_service(self, service: str, method: str, arguments: tuple[object, ...]) -> Any: ...


class Client:
    """The client that runs the code."""

    __slots__ = ("_backend",)

    def __init__(self) -> None:
        self._backend: ClientBackend | None = None

    @property
    def id(self) -> int:
        """Its number: 1 for c1. The calls of the set-up have 0, -1 and so on."""
        return self._running().id

    @property
    def notes(self) -> dict[str, Any]:
        """Plain data that properties can read."""
        return self._running().notes

    def service(self, name: str) -> ServiceMethods:
        """The methods of one of the model's own services. Each call is a request, and blocks until its reply.

        A call raises `ConnectionResetError` or `TimeoutError` if it gets no reply, and `ServiceError` for an error.
        """
        return ServiceMethods(self._running(), name)

    def _running(self) -> ClientBackend:
        if self._backend is None:
            raise RuntimeError("`client` works only while Muchado runs this file as the `code` of a model")
        return self._backend


class ServiceMethods:
    """Has a function for every name. Its arguments and its result are plain data."""

    def __init__(self, backend: ClientBackend, service: str) -> None:
        self._backend = backend
        self._service = service

    def __getattr__(self, method: str) -> Callable[..., Any]:
        if method.startswith("_"):
            raise AttributeError(method)
        return lambda *arguments: self._backend.call_service(self._service, method, arguments)


client: Final = Client()


def attach_backend(backend: ClientBackend) -> None:
    client._backend = backend
