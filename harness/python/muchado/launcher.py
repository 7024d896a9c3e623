"""Starts a harness, either to list its files or to answer Muchado's calls."""

import base64
import json
import os
import signal
import sys
import traceback
from typing import Any, BinaryIO

from .calls import Calls
from .failures import Misuse
from .harness import Harness, served
from .sources import (
    code_files,
    is_installed,
    is_users,
    pin_sources,
    resolve_lazy_imports,
    run_main,
    set_import_path,
)
from .watchdog import Watchdog
from .world import replace_world


def launch(task: str, given: str) -> None:
    """For the task `list`, `given` is a plan as JSON. For `serve`, it is a file with one, which pins the sources."""
    # Ctrl-C is no failure of a node.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    calls, replies = take_standard_streams()

    def reply(value: object) -> None:
        replies.write(json.dumps(value, separators=(",", ":")).encode() + b"\n")
        replies.flush()

    if task == "list":
        _load(json.loads(given))
        files = code_files().items()
        reply([{"name": name, "path": path, "isInstalled": is_installed(path)} for name, path in files])
        return

    with open(given, encoding="utf-8") as file:
        plan = json.load(file)
    pin_sources({path: base64.b64decode(text) for path, text in plan["texts"].items()})
    call_seconds = float(os.environ["MUCHADO_CALL_SECONDS"])
    watchdog = Watchdog(call_seconds, lambda failure: reply({"failure": failure, "exits": True}))
    answers = Calls(_load(plan), frozenset(plan["files"]))
    for line in calls:
        watchdog.begin_call()
        answer = answers.reply_to(line)
        watchdog.end_call()
        reply(answer)


def take_standard_streams() -> tuple[BinaryIO, BinaryIO]:
    """Keeps stdin and stdout for the protocol. Other code, even in C, then reads nothing and prints to stderr."""
    streams = os.fdopen(os.dup(0), "rb"), os.fdopen(os.dup(1), "wb")
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    os.dup2(2, 1)
    sys.stdout = sys.stderr
    return streams


def _load(plan: Any) -> Harness:
    set_import_path(plan["path"], plan["installed"])
    replace_world()
    try:
        run_main(plan["main"])
    except (Exception, Misuse) as error:
        sys.exit(_explain(error))
    except SystemExit as ending:
        if ending.code:
            raise
    resolve_lazy_imports()
    if Misuse.first is not None:
        sys.exit(Misuse.first)
    if len(served) != 1:
        sys.exit(f"{os.path.basename(plan['main'])} must call muchado.serve once, as in serve(Server)")
    return served[0]


def _explain(error: BaseException) -> str:
    frames = [frame for frame in traceback.extract_tb(error.__traceback__) if is_users(frame.filename)]
    lines = traceback.format_list(frames) + traceback.format_exception_only(type(error), error)
    if isinstance(error, ModuleNotFoundError):
        lines.append(
            f"Install it for {sys.executable}, or give the option sources, requirements or interpreter"
        )
    return "".join(lines)
