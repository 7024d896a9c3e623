"""Turns the bytes of an HTTP request into what a service gets, and a service's reply into bytes.

Texts have one character for each byte (Latin-1).
"""

import re
from collections.abc import Mapping
from http.client import responses
from typing import Any, NamedTuple

_END_OF_HEAD = "\r\n\r\n"
_REQUEST_LINE = re.compile(r"([A-Z]+) (\S+) HTTP/1\.[01]")

_PASSING_HEADER = re.compile(
    "host|connection|keep-alive|expect|date|content-length|transfer-encoding|accept-encoding|user-agent"
    "|amz-sdk-.*|x-amz-(date|user-agent|content-sha256|security-token)|x-amzn-trace-id"
)
"""These headers belong to one attempt, one connection or one version of a package."""


class NotHttpError(ValueError):
    """The bytes are of another protocol."""


class WrittenRequest(NamedTuple):
    method: str
    target: str
    headers: dict[str, str]
    body: str | None
    """It is `None` until all of it has been written."""

    @property
    def is_retry(self) -> bool:
        attempt = re.search(r"attempt=(\d+)", self.headers.get("amz-sdk-request", ""))
        return attempt is not None and int(attempt[1]) > 1

    def for_service(self, scheme: str, host: str) -> dict[str, object]:
        """The request without the headers that no service may look at."""
        headers = {
            name: value
            for name, value in sorted(self.headers.items())
            if not _PASSING_HEADER.fullmatch(name)
            and not (name == "authorization" and value.startswith("AWS4"))
        }
        origin = f"{scheme}://{self.headers.get('host', host)}" if self.target.startswith("/") else ""
        url = origin + self.target
        return {"kind": "http", "method": self.method, "url": url, "headers": headers, "body": self.body}


def parse_request(text: str) -> WrittenRequest | None:
    """Returns `None` until the headers are complete. Raises `NotHttpError`."""
    head, end, rest = text.partition(_END_OF_HEAD)
    first, *lines = head.split("\r\n")
    request_line = _REQUEST_LINE.fullmatch(first)
    if request_line is None and "\n" in text:
        raise NotHttpError
    if request_line is None or not end:
        return None
    headers: dict[str, str] = {}
    for line in lines:
        name, _, value = line.partition(":")
        name = name.lower()
        headers[name] = f"{headers[name]}, {value.strip()}" if name in headers else value.strip()
    if "chunked" in headers.get("transfer-encoding", ""):
        body = _join_chunks(rest)
    else:
        body = rest if len(rest) >= int(headers.get("content-length", 0)) else None
    return WrittenRequest(request_line[1], request_line[2], headers, body)


def _join_chunks(text: str) -> str | None:
    chunks: list[str] = []
    at = 0
    while (end := text.find("\r\n", at)) >= 0:
        size = int(text[at:end].partition(";")[0], 16)
        if size == 0:
            return "".join(chunks) if text.endswith(_END_OF_HEAD) else None
        chunks.append(text[end + 2 : end + 2 + size])
        at = end + size + 4
    return None


def reply_bytes(reply: Mapping[str, Any], method: str) -> bytes:
    headers = {**reply["headers"], "content-length": len(reply["body"])}
    lines = [f"HTTP/1.1 {reply['status']} {responses.get(reply['status'], '')}"]
    lines += [f"{name}: {value}" for name, value in headers.items()]
    body: str = "" if method == "HEAD" else reply["body"]
    return ("\r\n".join(lines) + _END_OF_HEAD + body).encode("latin-1")
