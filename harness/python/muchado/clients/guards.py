"""Keeps a client from the network, from other programs, from the user's credentials, and from changing files.

The guards catch mistakes, and are no sandbox: an extension in C can call the system without Python's knowledge.
"""

import _posixsubprocess
import asyncio
import contextlib
import multiprocessing.pool
import os
import signal
import sys
import tempfile
from collections.abc import Mapping
from typing import Any, NoReturn

from ..world import replace_attributes
from .scheduler import scheduler

ASYNCIO_ADVICE = (
    "Muchado orders threads where they block, and cannot see what an event loop waits for: "
    "call the blocking form of the code"
)

_REFUSED_EVENTS = frozenset(
    [f"socket.{name}" for name in ("bind", "connect", "sendto", "getaddrinfo", "getnameinfo")]
    + ["socket.gethostbyaddr", "socket.gethostbyname", "subprocess.Popen", "syslog.syslog"]
    + [f"os.{name}" for name in ("exec", "forkpty", "kill", "killpg", "posix_spawn", "spawn", "system")]
    + [f"os.{name}" for name in ("chmod", "chown", "link", "mkdir", "remove", "rename", "rmdir")]
    + ["os.symlink", "os.truncate", "os.utime"]
)
"""The names are those of Python's audit events."""

_WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
_CREDENTIAL_VARIABLES = ("AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE", "AWS_WEB_IDENTITY_TOKEN_FILE")


def refuse_io(what: str) -> NoReturn:
    scheduler.refuse(f"does real I/O: it {what}", "Only requests by HTTP reach the model's services")


def install_guards(environment: Mapping[str, str]) -> None:
    """From here on, the process has this environment and nothing of the user's."""
    named = [os.environ[name] for name in _CREDENTIAL_VARIABLES if os.environ.get(name)]
    credentials = [os.path.abspath(os.path.expanduser(path)) for path in ["~/.aws", *named]]
    os.environ.clear()
    os.environ.update(environment)
    # Otherwise `gettempdir` writes a file to test the folder.
    tempfile.tempdir = environment["HOME"]

    def audit(event: str, arguments: tuple[Any, ...]) -> None:
        if event == "open":
            _check_open(arguments[0], arguments[2], credentials)
        elif event in _REFUSED_EVENTS or _names_outside(event, arguments):
            refuse_io(f"calls {event}")

    sys.addaudithook(audit)
    # The kit itself keeps the real `fork` and `setitimer`.
    replace_attributes(os, fork=lambda: refuse_io("calls os.fork"))
    replace_attributes(_posixsubprocess, fork_exec=lambda *_: refuse_io("starts a process"))
    replace_attributes(signal, alarm=_refuse_alarm, setitimer=_refuse_alarm)
    replace_attributes(asyncio.BaseEventLoop, run_forever=_refuse_loop, run_until_complete=_refuse_loop)
    replace_attributes(multiprocessing.pool.Pool, __init__=_refuse_pool)
    # Packages look for optional libraries as they load, and on Linux that search starts programs.
    with contextlib.suppress(ImportError):
        import ctypes.util

        replace_attributes(ctypes.util, find_library=lambda _name: None)


def _names_outside(event: str, arguments: tuple[Any, ...]) -> bool:
    """Whether an event that may stay within the process has an address or a file."""
    if event == "socket.sendmsg":
        return arguments[1] is not None
    return event == "sqlite3.connect" and arguments[0] != ":memory:"


def _check_open(file: Any, flags: int, credentials: list[str]) -> None:
    if isinstance(file, int):
        return
    path = os.path.abspath(os.fsdecode(file))
    if path == os.devnull:
        return
    if flags & _WRITING:
        refuse_io(f"writes the file {os.path.basename(path)}")
    if any(path == one or path.startswith(one + os.sep) for one in credentials):
        scheduler.refuse(f"reads your credentials in {path}", "It has dummy ones in its environment")


def _refuse_alarm(*_arguments: object) -> NoReturn:
    scheduler.refuse("sets an alarm", "Signals do not follow the model's clock: use threading.Timer")


def _refuse_pool(*_arguments: object, **_named: object) -> NoReturn:
    advice = "Even its pool of threads waits on a real pipe: use concurrent.futures.ThreadPoolExecutor"
    scheduler.refuse("starts a pool of multiprocessing", advice)


def _refuse_loop(*_arguments: object) -> NoReturn:
    scheduler.refuse("runs an event loop of asyncio", ASYNCIO_ADVICE)
