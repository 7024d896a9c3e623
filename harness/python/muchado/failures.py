"""Words what has gone wrong: a failure of the node, or a mistake of the harness."""

import os
import re
import traceback

from .sources import is_users


class Misuse(BaseException):
    """A mistake of the harness, which ends the check. It counts even if the library catches it."""

    first: str | None = None
    """The first mistake of the current call."""

    def __init__(self, mistake: str) -> None:
        super().__init__(mistake)
        Misuse.first = Misuse.first or mistake


def failure_of(error: BaseException) -> str:
    """One line such as "KeyError: 2 at raft.py:12", which is the same in every process."""
    text = headline_of(error)
    if error.__cause__ is not None:
        text += f", caused by {headline_of(error.__cause__)}"
    frames = [(frame.f_code.co_filename, line) for frame, line in traceback.walk_tb(error.__traceback__)]
    places = [f"{os.path.basename(file)}:{line}" for file, line in frames if is_users(file)]
    if isinstance(error, RecursionError) and places:
        # The frame in which the stack ends is a matter of chance.
        return f"RecursionError at {min(places[len(places) // 2 :])}"
    return f"{text} at {places[-1]}" if places else text


def headline_of(error: BaseException) -> str:
    """The class and the message of an exception, in one line and without addresses."""
    try:
        message = " ".join(str(error).split())
    except Exception:
        message = ""
    message = re.sub(r"\b0x[0-9a-fA-F]{6,}", "0x…", message)
    return f"{type(error).__name__}: {message}" if message else type(error).__name__
