"""Looks at the stack to tell on whose behalf something happens."""

import os
import sys
from collections.abc import Iterator
from types import FrameType
from typing import NamedTuple

from ..sources import is_installed, is_users

SDK_PACKAGES = frozenset(["boto3", "botocore", "s3transfer", "urllib3", "requests", "httpx", "httpcore"])
"""These carry requests. They load once for all clients, and what they do with time and chance is kept apart."""

_BYSTANDERS = SDK_PACKAGES | {"http", "logging"}
"""The standard library reads the clock for cookies and for the records of a log."""

_GO_BETWEENS = frozenset(["muchado", "random", "secrets", "uuid"])


class CodePlace(NamedTuple):
    file: str
    line: int

    def __str__(self) -> str:
        return f"{os.path.basename(self.file)}:{self.line}"


def is_own(file: str) -> bool:
    """Whether a file is the user's own, and not part of an installed package, of the kit or of Python."""
    return is_users(file) and not is_installed(file)


def own_place(innermost: FrameType | None = None) -> CodePlace | None:
    """The innermost line of the user's own code on a stack; by default on that of the calling thread."""
    for frame in _frames_from(innermost or sys._getframe()):
        if is_own(frame.f_code.co_filename):
            return CodePlace(frame.f_code.co_filename, frame.f_lineno)
    return None


def calling_module() -> str:
    """The name of the module that asks for the time or for chance, perhaps through another such as `uuid`."""
    names = (str(frame.f_globals.get("__name__")) for frame in _frames_from(sys._getframe()))
    return next((name for name in names if name.partition(".")[0] not in _GO_BETWEENS), "")


def is_called_by_bystander() -> bool:
    """Whether the caller is an SDK or a log. What those learn of time and chance does not steer a client."""
    return calling_module().partition(".")[0] in _BYSTANDERS


def _frames_from(frame: FrameType | None) -> Iterator[FrameType]:
    while frame is not None:
        yield frame
        frame = frame.f_back
