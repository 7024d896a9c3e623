"""Gives TCP clients a socket in memory, which hands HTTP requests to the model.

All that lies above it is real: `http.client`, urllib3, requests, httpx, and botocore with its retries. So each of
them turns a cut connection or a timeout into its own exception, as it does in production.
"""

import errno
import io
import os
import socket
import ssl
from typing import Any, NoReturn

from ..world import replace_attributes
from .guards import refuse_io
from .http_messages import NotHttpError, parse_request, reply_bytes
from .scheduler import Pending, scheduler

_ALWAYS_READABLE = os.open(os.devnull, os.O_RDONLY)
"""Whoever polls a socket goes on to read it, and waits there. A pool takes an idle one for closed, and opens another."""


class MemorySocket:
    """Has the methods of a socket, with or without TLS, that clients of HTTP use."""

    def __init__(self) -> None:
        self.scheme = "http"
        self._address: tuple[Any, ...] = ("", 0)
        self._timeout = socket.getdefaulttimeout()
        self._written = ""
        self._unread = io.BytesIO()
        self._has_continued = False
        self._method = ""
        self._request: Pending | None = None

    def connect(self, address: tuple[Any, ...]) -> None:
        self._address = address

    def send(self, sent: bytes, _flags: int = 0) -> int:
        self._written += bytes(sent).decode("latin-1")
        try:
            written = parse_request(self._written)
        except NotHttpError:
            self._refuse_protocol()
        if written is not None and written.body is not None:
            request = written.for_service(self.scheme, self._address[0])
            self._request = scheduler.send(request, is_retry=written.is_retry)
            self._method = written.method
            self._written = ""
            self._has_continued = False
            self._unread = io.BytesIO()
        elif written is not None and "expect" in written.headers and not self._has_continued:
            self._has_continued = True
            self._unread = io.BytesIO(b"HTTP/1.1 100 Continue\r\n\r\n")
        return len(sent)

    def sendall(self, sent: bytes, _flags: int = 0) -> None:
        self.send(sent)

    def recv(self, size: int, _flags: int = 0) -> bytes:
        request, self._request = self._request, None
        if request is not None:
            self._unread = io.BytesIO(self._reply_to(request))
        elif not self._method and not self._has_continued:
            self._refuse_protocol()
        return self._unread.read(size)

    def recv_into(self, buffer: Any, size: int = 0, _flags: int = 0) -> int:
        received = self.recv(size or len(buffer))
        buffer[: len(received)] = received
        return len(received)

    def makefile(self, mode: str = "r", buffering: int | None = None) -> io.IOBase:
        if mode != "rb":
            self._refuse_protocol()
        return _SocketReader(self) if buffering == 0 else io.BufferedReader(_SocketReader(self))

    def _reply_to(self, request: Pending) -> bytes:
        answer = scheduler.answer_to(request)
        if answer["kind"] == "reply":
            return reply_bytes(answer["reply"], self._method)
        if answer["kind"] == "timeout" and self._timeout is not None:
            raise TimeoutError("timed out")
        code = errno.ECONNRESET if answer["kind"] == "cut" else errno.ETIMEDOUT
        raise OSError(code, os.strerror(code))

    def _refuse_protocol(self) -> NoReturn:
        refuse_io(f"speaks another protocol than HTTP with {self._address[0]}")

    def listen(self, _backlog: int = 0) -> NoReturn:
        refuse_io("listens on a socket")

    def close(self) -> None:
        if self._written and not self._written.partition("\r\n")[0].endswith(("HTTP/1.0", "HTTP/1.1")):
            self._refuse_protocol()

    def settimeout(self, seconds: float | None) -> None:
        self._timeout = seconds

    def gettimeout(self) -> float | None:
        return self._timeout

    def fileno(self) -> int:
        return _ALWAYS_READABLE

    def getpeername(self) -> tuple[Any, ...]:
        return self._address

    def getsockname(self) -> tuple[str, int]:
        return ("127.0.0.1", 0)

    def getpeercert(self, _binary_form: bool = False) -> dict[str, object]:
        host = self._address[0]
        kind = "IP Address" if ":" in host or host.replace(".", "").isdigit() else "DNS"
        return {"subjectAltName": [(kind, host)]}

    def _ignore(self, *_arguments: object) -> None:
        pass

    bind = setblocking = setsockopt = shutdown = selected_alpn_protocol = version = _ignore

    def __enter__(self) -> MemorySocket:  # noqa: PYI034
        return self

    def __exit__(self, *_exception: object) -> None:
        self.close()


class _SocketReader(io.RawIOBase):
    def __init__(self, source: MemorySocket) -> None:
        self._source = source

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        return self._source.recv_into(buffer)


class _SocketOrMemorySocket(socket.socket):
    """Takes the place of the class `socket`. Other kinds than TCP stay real, and `guards` refuses their use."""

    def __new__(cls, family: int = -1, type: int = -1, proto: int = -1, fileno: int | None = None) -> Any:
        is_tcp = family in (-1, socket.AF_INET, socket.AF_INET6) and type in (-1, socket.SOCK_STREAM)
        return MemorySocket() if is_tcp and fileno is None else super().__new__(cls)


def replace_sockets() -> None:
    replace_attributes(socket, socket=_SocketOrMemorySocket, getaddrinfo=_addresses_of)
    replace_attributes(
        ssl.SSLContext,
        wrap_socket=_wrap_socket,
        load_verify_locations=_skip_certificates,
        set_default_verify_paths=_skip_certificates,
    )


def _addresses_of(host: str, port: int, *_others: object, **_named: object) -> list[tuple[object, ...]]:
    """A name stands for itself, so nothing is looked up."""
    return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", (host, port))]


def _wrap_socket(_context: ssl.SSLContext, sock: MemorySocket, *_others: object, **_named: object) -> object:
    sock.scheme = "https"
    return sock


def _skip_certificates(*_others: object, **_named: object) -> None:
    """Nothing is verified, and reading the certificates would take longer than all else that a client does."""
