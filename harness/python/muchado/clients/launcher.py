"""Starts the process of clients, either to list the files of their code or to answer Muchado's replays."""

import base64
import contextlib
import gc
import importlib
import json
import os
import signal
import sys
import traceback
from collections.abc import Mapping
from typing import Any, BinaryIO, NoReturn

from ..launcher import take_standard_streams
from ..sources import is_installed, pin_sources, set_import_path
from .caches import cache_compiled_modules, cache_service_models
from .callers import SDK_PACKAGES
from .code import import_root_of, list_code_files, list_preloadable_modules, record_settings_files
from .guards import install_guards
from .running import Input, InputSource, RunningClient
from .scheduler import scheduler
from .snapshots import SnapshotPool
from .threads import replace_threads
from .transport import replace_sockets
from .world import replace_client_world


def launch(task: str, plan_file: str) -> None:
    # Ctrl-C is no failure of a client.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    # A collection would run finalizers at moments that differ from replay to replay, and copy shared memory.
    gc.disable()
    requests, replies = take_standard_streams()
    with open(plan_file, encoding="utf-8") as file:
        plan = json.load(file)
    sys.argv = [plan["code"]]
    sys.stdout = sys.stderr = open(os.devnull, "w", encoding="utf-8")  # noqa: SIM115
    set_import_path([import_root_of(plan["code"])], plan["installed"])
    pin_sources({path: base64.b64decode(text) for path, text in plan["texts"].items()})
    scheduler.driver = _Preloading()
    replace_threads()
    replace_client_world()
    replace_sockets()
    install_guards(plan["env"])
    try:
        if task == "list":
            _run_client(plan, 1, [{"kind": "load"}], _Listing(plan, replies))
        _serve(plan, requests, replies)
    except BaseException:
        traceback.print_exc(file=sys.__stderr__)
        os._exit(1)


def _run_client(plan: Any, id: int, inputs: list[Input], source: InputSource) -> NoReturn:
    RunningClient(id, code=plan["code"], call_seconds=plan["callSeconds"], source=source).run(inputs)


def _serve(plan: Any, requests: BinaryIO, replies: BinaryIO) -> NoReturn:
    for name in plan["preloaded"]:
        # Some names in `sys.modules` cannot be imported by themselves. A real error recurs in the client.
        with contextlib.suppress(Exception):
            importlib.import_module(name)
    if scheduler.has_other_threads:
        scheduler.driver.on_idle()
    cache_compiled_modules(frozenset(plan["files"]))
    cache_service_models()

    def run_fork(id: int, inputs: list[Input], source: InputSource) -> NoReturn:
        requests.close()
        replies.close()
        _run_client(plan, id, inputs, source)

    pool = SnapshotPool(run_fork)
    while line := requests.readline():
        start, *inputs = json.loads(line)["inputs"]
        reply = pool.replay(start["client"], inputs) if inputs else {"outcomes": []}
        if not start.get("findsPlaces"):
            reply.pop("places", None)
        _write_line(replies, {"effects": [], "observed": reply} if "outcomes" in reply else reply)
    os._exit(0)


def _write_line(replies: BinaryIO, value: object) -> None:
    replies.write(json.dumps(value, separators=(",", ":")).encode() + b"\n")
    replies.flush()


class _Preloading:
    """Drives the scheduler while the shared packages load, when there is no client yet."""

    def on_idle(self) -> None:
        self.refuse("a package in `shared` waits or starts a thread as it loads: take it out of that list")

    def fail(self, failure: str) -> NoReturn:
        self.refuse(failure)

    def refuse(self, mistake: str) -> NoReturn:
        os.write(2, mistake.encode() + b"\n")
        os._exit(1)


class _Listing:
    """Takes the place of the model for a client that only loads, and prints what that has imported."""

    def __init__(self, plan: Any, replies: BinaryIO) -> None:
        self._plan = plan
        self._replies = replies
        self._settings = record_settings_files(plan["code"])

    def exchange(self, reply: Mapping[str, object]) -> list[Input]:
        found = list_code_files(self._plan["code"])
        files = [
            {"name": name, "path": path, "isInstalled": is_installed(path)} for name, path in found.items()
        ]
        shared = SDK_PACKAGES | frozenset(self._plan["shared"])
        imported_later = sorted(shared & {name.partition("/")[0] for name in found})
        preloaded = [*list_preloadable_modules(shared), *imported_later]
        self.finish({"files": files, "settings": sorted(self._settings), "preloaded": preloaded})

    def finish(self, reply: Mapping[str, Any]) -> NoReturn:
        if "outcomes" in reply:
            file = os.path.basename(self._plan["code"])
            reply = {"error": f"{file} could not be loaded: {reply['outcomes'][-1]['failure']}"}
        _write_line(self._replies, reply)
        os._exit(0)
