"""Answers the calls of the protocol in docs/reference/harness-programs.md."""

import hashlib
import json
import os
import random
import sys
from collections.abc import Mapping
from typing import Any

from .codec import show
from .dump import Dump
from .failures import Misuse, failure_of
from .harness import Harness
from .module_state import ModuleState
from .omissions import Omissions
from .replay import Replay, RunningNode
from .shapes import digest_of_generator
from .sources import file_of, users_modules
from .world import clock


class Calls:
    """`known_files` are those that the digest of the harness covers."""

    def __init__(self, harness: Harness, known_files: frozenset[str]) -> None:
        self._harness = harness
        self._known_files = known_files
        self._module_count = len(sys.modules)
        self._replay = Replay(harness.start)
        self._omissions = Omissions(harness.omissions)
        self._modules = ModuleState(self._omissions)

    def reply_to(self, line: bytes) -> dict[str, Any]:
        Misuse.first = None
        try:
            reply = self._answer(line)
        except BaseException as error:
            self._replay.forget()
            reply = {"failure": failure_of(error)}
        return reply if Misuse.first is None else {"error": Misuse.first}

    def _answer(self, line: bytes) -> dict[str, Any]:
        call = json.loads(line)
        running = self._replay.run(line, call["inputs"])
        if "describe" in call:
            omissions = self._omissions if call["describe"] == "dump" else Omissions(())
            return {"description": self._dump(running, omissions).text()}

        reply: dict[str, Any] = {"effects": running.described_effects(), "observed": _observe(running)}
        if running.link.reports_points and running.link.points:
            reply["points"] = {"fail": running.link.points}
        if running.input_count == 1 and self._harness.omissions:
            reply["omits"] = self._harness.omissions
        try:
            self._omissions.require_matches()
            self._require_known_code()
            if self._harness.has_dump:
                reply.update(dump=self._digest(running), describes=True)
            self._modules.require_unchanged()
        except Exception as error:
            raise Misuse(f"the kit cannot read the state of the node: {failure_of(error)}") from error
        return reply

    def _digest(self, running: RunningNode) -> str:
        dump = self._dump(running, self._omissions)
        self._modules.watch_packages_of(dump.classes)
        if dump.unreadable:
            path, name = dump.unreadable[0]
            raise Misuse(
                f"the dump cannot read the {name} at {path}. If it has no influence on the node, "
                "name its class or its field in serve(omit=[…]); otherwise use serve(dump=False)"
            )
        return hashlib.sha256(dump.text().encode(errors="surrogatepass")).hexdigest()

    def _dump(self, running: RunningNode, omissions: Omissions) -> Dump:
        dump = Dump(omissions, self._modules.constants)
        dump.add("node", running.node)
        dump.add("host.id", running.host.id)
        if not omissions.has("time"):
            dump.add("time", clock.passed_nanoseconds)
        if not omissions.has("random"):
            dump.add("random", digest_of_generator(random.getstate()))
        return dump

    def _require_known_code(self) -> None:
        if len(sys.modules) == self._module_count:
            return
        for name, module in users_modules().items():
            file = os.path.realpath(file_of(module) or "")
            if file not in self._known_files and os.path.isfile(file):
                raise Misuse(
                    f"a node imports {name}, so certificates and checkpoints would miss its changes. "
                    "Import it at the top of the harness too"
                )
        self._module_count = len(sys.modules)


def _observe(running: RunningNode) -> object:
    observed = running.node.observe()
    if not isinstance(observed, Mapping):
        raise Misuse(f'observe must return a dict such as {{"term": 1}}, and not a {type(observed).__name__}')
    return show(dict(observed))
