"""Describes all that is reachable from some objects, as lines of `path = value`."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from enum import Enum
from functools import lru_cache
from types import FunctionType
from typing import Any

from .classes import CACHED_CLASSES, class_named, fields_of, full_name, has_hidden_state
from .host import Host
from .omissions import Omissions
from .shapes import (
    ATOMS,
    Parts,
    is_hashed_by_address,
    is_value,
    items,
    namer_of,
    pickled_parts,
    reader_of,
)
from .sources import users_modules

_LONG_PATH = 1000
"""Beyond so many characters, values have an identity too, because a frozen dataclass can contain itself."""

_ANNOTATIONS = frozenset({"__annotate__", "__annotate_func__"})
"""These functions compute annotations. They capture all bookkeeping of their class."""


@dataclass(frozen=True)
class Constant:
    """An object that was there before any node. Its name tells it from an equal one, as two sentinels need."""

    name: str
    value: object
    """This keeps the object alive, so that no other gets its id."""
    is_standard: bool
    """The dump does not look into the objects of the standard library, such as `sys.stderr`."""


@dataclass(frozen=True)
class _Layout:
    """How to dump the objects of one class."""

    name: str
    namer: Callable[[Any], str] | None
    read: Callable[[Any], Parts]
    has_hidden_state: bool
    has_identity: bool
    is_set: bool
    is_local: bool
    is_omitted: bool
    omitted_fields: frozenset[str]


@lru_cache(CACHED_CLASSES)
def _layout_of(cls: type, omissions: Omissions) -> _Layout:
    base, read = reader_of(cls)
    return _Layout(
        name=full_name(cls),
        namer=(lambda _: "the host") if cls is Host else namer_of(cls),
        read=read,
        has_hidden_state=has_hidden_state(cls, base),
        has_identity=not is_value(cls),
        is_set=base in (set, frozenset),
        is_local=_is_local(cls),
        is_omitted=omissions.has_class(cls),
        omitted_fields=omissions.fields_of(cls) | _ANNOTATIONS,
    )


@lru_cache(CACHED_CLASSES)
def _is_local(cls: type) -> bool:
    """Whether a function of the user has made the class, which may then hold the state of one node."""
    return class_named(cls.__module__, cls.__qualname__) is not cls and cls.__module__ in users_modules()


def attributes_of(cls: type, omissions: Omissions) -> Parts:
    """What a class holds itself, without the bookkeeping of Python."""
    if issubclass(cls, Enum):
        return [(f".{name}", fields_of(member)["_value_"]) for name, member in cls.__members__.items()]
    omitted = omissions.fields_of(cls) | _ANNOTATIONS | {"_abc_impl"}
    return [
        (f".{name}", value)
        for name, value in vars(cls).items()
        if name not in omitted and (not name.startswith("__") or type(value) is FunctionType)
    ]


class Dump:
    """An object that is reached again shows as the path on which it was reached first."""

    def __init__(self, omissions: Omissions, constants: Mapping[int, Constant]) -> None:
        self._omissions = omissions
        self._constants = constants
        self.lines: list[str] = []
        self.reached: dict[int, tuple[str, object]] = {}
        """The path of each object that has an identity, by its id."""
        self.classes: set[type] = set()
        self.unreadable: list[tuple[str, str]] = []
        """The path and the class of each object whose state the lines lack."""

    def text(self) -> str:
        return "\n".join(self.lines)

    def add(self, root_path: str, root: object) -> None:
        """Goes breadth first, which gives the shortest paths. A linked list can be deeper than Python's stack."""
        queue: list[tuple[str, Parts]] = [(root_path, [("", root)])]
        for path, parts in queue:
            for step, value in parts:
                if type(value) in ATOMS:
                    self.lines.append(f"{path}{step} = {value!r}")
                else:
                    label, inner_parts = self._take_apart(path + step, value)
                    self.lines.append(f"{path}{step} = {label}")
                    queue.append((path + step, inner_parts))

    def _take_apart(self, path: str, value: Any) -> tuple[str, Parts]:
        cls: type = type(value)
        layout = _layout_of(cls, self._omissions)
        if layout.is_omitted:
            return "(omitted)", []
        if layout.namer is not None:
            return layout.namer(value), []
        is_class = issubclass(cls, type)
        if is_class and not _is_local(value):
            return f"class {full_name(value)}", []

        constant = self._constants.get(id(value))
        if constant is not None and constant.is_standard:
            return constant.name, []
        if layout.has_identity or len(path) > _LONG_PATH:
            if id(value) in self.reached:
                return f"the same as {self.reached[id(value)][0]}", []
            self.reached[id(value)] = path, value
        label = layout.name if constant is None else f"{layout.name} {constant.name}"
        if is_class:
            bases = (".__bases__", value.__bases__)
            return f"{label} {full_name(value)}", [bases, *attributes_of(value, self._omissions)]

        self.classes.add(cls)
        parts = self._parts_of(value, layout)
        if layout.has_hidden_state:
            hidden = pickled_parts(value)
            if hidden is None and constant is None:
                self.unreadable.append((path, layout.name))
            parts += hidden or []
        return label, parts

    def _parts_of(self, value: object, layout: _Layout) -> Parts:
        parts = layout.read(value)
        if layout.is_set and any(is_hashed_by_address(item) for _, item in parts):
            parts = items(sorted((item for _, item in parts), key=self._text_alone))
        if layout.is_local:
            parts.append((".__class__", type(value)))
        fields = fields_of(value).items()
        return parts + [(f".{name}", field) for name, field in fields if name not in layout.omitted_fields]

    def _text_alone(self, item: object) -> str:
        """The dump of an item of a set, as if it came next."""
        dump = Dump(self._omissions, self._constants)
        dump.reached = dict(self.reached)
        dump.add("", item)
        return dump.text()
