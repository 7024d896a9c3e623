"""What a harness leaves out of its dumps."""

import annotationlib
import difflib
import inspect
import sys
from collections.abc import Iterable, Iterator
from types import FunctionType

from .classes import full_name
from .failures import Misuse
from .sources import is_module

_OF_WORLD = ("time", "random")


class Omissions:
    """Each names a class, a field of a class and its subclasses, or a variable of a module."""

    def __init__(self, names: Iterable[str]) -> None:
        self._names = frozenset(names)
        self._unchecked = sorted(self._names.difference(_OF_WORLD))

    def has(self, name: str) -> bool:
        return name in self._names

    def has_class(self, cls: type) -> bool:
        return any(name in self._names for base in cls.__mro__ for name in _names_of(base))

    def fields_of(self, cls: type) -> frozenset[str]:
        """The omitted fields, by the names under which Python keeps them."""
        split = [name.rpartition(".") for name in self._names]
        return frozenset(
            _mangled(base, field)
            for base in cls.__mro__
            for owner, _, field in split
            if owner in _names_of(base)
        )

    def require_matches(self) -> None:
        """Refuses a misspelt name. It looks once, when a node has started and so has loaded its classes."""
        if not self._unchecked:
            return
        classes = _all_classes()
        class_names = {name for cls in classes for name in _names_of(cls)}
        for name in self._unchecked:
            owner = name.rpartition(".")[0]
            fields = [field for cls in classes if owner in _names_of(cls) for field in _likely_fields(cls)]
            if is_module(sys.modules.get(owner)):
                fields += vars(sys.modules[owner])
            known = class_names.union(_OF_WORLD, (f"{owner}.{field}" for field in fields))
            if name not in known:
                advice = "".join(
                    f'; did you mean "{near}"?' for near in difflib.get_close_matches(name, known, 1)
                )
                raise Misuse(f'the omission "{name}" names no class, field or variable{advice}')
        self._unchecked = []


def _names_of(cls: type) -> tuple[str, ...]:
    return cls.__name__, cls.__qualname__, full_name(cls)


def _mangled(cls: type, field: str) -> str:
    is_private = field.startswith("__") and not field.endswith("__")
    return f"_{cls.__name__.lstrip('_')}{field}" if is_private else field


def _all_classes() -> list[type]:
    classes: list[type] = [object]
    for cls in classes:
        subclasses: list[type] = type.__subclasses__(cls)
        classes += [subclass for subclass in subclasses if subclass.__base__ is cls]
    return classes


def _likely_fields(cls: type) -> Iterator[str]:
    """A class need not declare its fields, so these include all names that its methods use."""
    for base in cls.__mro__:
        names = [*vars(base), *_annotated_names(base)]
        for attribute in vars(base).values():
            if type(attribute) is FunctionType:
                names += getattr(inspect.unwrap(attribute), "__code__", attribute.__code__).co_names
        yield from names
        yield from (name.replace(_mangled(base, "__x")[:-1], "__", 1) for name in names)


def _annotated_names(cls: type) -> Iterable[str]:
    # Plain `__annotations__` fails on a name that only a type checker imports.
    return annotationlib.get_annotations(cls, format=annotationlib.Format.FORWARDREF)
