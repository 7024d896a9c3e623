"""Watches the variables of modules and classes. All nodes of a process share them, and a crash does not clear them."""

import sys
from collections.abc import Iterable, Iterator
from itertools import zip_longest
from types import ModuleType

from .dump import Constant, Dump, attributes_of
from .failures import Misuse
from .omissions import Omissions
from .shapes import ATOMS, is_value
from .sources import file_of, is_installed, is_module, users_modules
from .world import clock

# Modules can hold far more than a node does, so they are looked at only as often as these lines of their dumps pay for.
_LINES_AT_FIRST = 30_000
_LINES_PER_CALL = 30


class ModuleState:
    """Make it after the harness has loaded, and before a node starts."""

    def __init__(self, omissions: Omissions) -> None:
        self._omissions = omissions
        self._standard = _standard_constants()
        self._modules = users_modules()
        self._watched = {
            name for name, module in self._modules.items() if not is_installed(file_of(module) or "")
        }
        self._first_lines: dict[str, list[str]] = {}
        self._credit_lines = _LINES_AT_FIRST

        reached = self._dump(self._modules).reached
        self.constants = {id: Constant(path, value, False) for id, (path, value) in reached.items()}
        self.constants.update(self._standard)

    def watch_packages_of(self, classes: set[type]) -> None:
        """An installed package is watched only if nodes hold its objects."""
        packages = {cls.__module__.partition(".")[0] for cls in classes}
        self._watched.update(name for name in self._modules if name.partition(".")[0] in packages)

    def require_unchanged(self) -> None:
        """Compares each module with how it was after the first call, in which a library may set itself up."""
        self._credit_lines += _LINES_PER_CALL
        if self._credit_lines < 0:
            return
        for name in sorted(self._watched):
            lines = self._dump([name]).lines
            self._credit_lines -= len(lines)
            first = self._first_lines.setdefault(name, lines)
            if lines != first:
                raise Misuse(
                    f"{_changed_path(first, lines)} has changed, and all nodes share it, even across a crash. "
                    "Keep that state in the node. If it has no influence, name its variable in serve(omit=[…])"
                )

    def _dump(self, names: Iterable[str]) -> Dump:
        dump = Dump(self._omissions, self._standard)
        for name in names:
            for path, value in self._variables_of(name, self._modules[name]):
                dump.add(path, value)
        return dump

    def _variables_of(self, name: str, module: ModuleType) -> Iterator[tuple[str, object]]:
        for variable, value in list(vars(module).items()):
            path = f"{name}.{variable}"
            is_bookkeeping = variable.startswith("__") and variable.endswith("__")
            if not (is_bookkeeping or is_module(value) or self._omissions.has(path)):
                yield from self._with_attributes(path, value)

    def _with_attributes(self, path: str, value: object) -> Iterator[tuple[str, object]]:
        """A dump shows a class by its name, so its attributes are added where it is defined."""
        yield path, value
        if isinstance(value, type) and path == f"{value.__module__}.{value.__qualname__}":
            for step, attribute in attributes_of(value, self._omissions):
                yield from self._with_attributes(path + step, attribute)


def _standard_constants() -> dict[int, Constant]:
    constants = {id(clock): Constant("the clock", clock, True)}
    others = sys.modules.keys() - users_modules().keys()
    for name in sorted(name for name in others if is_module(sys.modules[name])):
        for variable, value in list(vars(sys.modules[name]).items()):
            if type(value) not in ATOMS and not is_value(type(value)):
                constants.setdefault(id(value), Constant(f"{name}.{variable}", value, True))
    return constants


def _changed_path(before: list[str], after: list[str]) -> str:
    old, new = next(pair for pair in zip_longest(before, after, fillvalue="") if pair[0] != pair[1])
    paths = {line.partition(" = ")[0] for line in before}
    new_path = new.partition(" = ")[0]
    return new_path if new and new_path not in paths else old.partition(" = ")[0]
