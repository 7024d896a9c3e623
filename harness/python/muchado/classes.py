"""Reads classes and the fields of their objects, without running their code."""

import struct
import sys
from collections.abc import Iterator
from functools import lru_cache, partial
from types import MemberDescriptorType
from typing import Any

CACHED_CLASSES = 4096
"""Caches of classes have a limit, because each node may make classes of its own."""

_POINTER_BYTES = struct.calcsize("P")


def full_name(cls: type) -> str:
    return cls.__qualname__ if cls.__module__ == "builtins" else f"{cls.__module__}.{cls.__qualname__}"


def class_named(module: str, qualified_name: str) -> object:
    """`None` unless a loaded module has it."""
    found: object = sys.modules.get(module)
    for name in qualified_name.split("."):
        found = getattr(found, name, None)
    return found


@lru_cache(CACHED_CLASSES)
def slots_of(cls: type) -> dict[str, MemberDescriptorType]:
    """A slot that a subclass hides has the name of its class in front."""
    slots: dict[str, MemberDescriptorType] = {}
    for base in cls.__mro__:
        for name, slot in _own_slots(base):
            slots[f"{base.__name__}.{name}" if name in slots else name] = slot
    return slots


def fields_of(value: object) -> dict[str, object]:
    """The entries of an object's `__dict__`, and its slots that are set."""
    cls: type = type(value)
    fields = dict(_dict_of(value)) if _has_dict(cls) else {}
    for name, slot in slots_of(cls).items():
        try:
            fields[name] = slot.__get__(value)
        except AttributeError:
            continue
    return fields


def _dict_of(value: Any) -> Any:
    """A partial or an exception gets its `__dict__` when that is first asked for, and `pickle` then writes other bytes."""
    if issubclass(type(value), partial):
        return partial.__reduce__(value)[2][3] or {}
    if issubclass(type(value), BaseException):
        return next(iter(BaseException.__reduce__(value)[2:]), {})
    return object.__getattribute__(value, "__dict__")


@lru_cache(CACHED_CLASSES)
def has_hidden_state(cls: type, known_base: type) -> bool:
    """Whether objects have memory of C besides their fields and what `known_base` has."""
    return any(_adds_memory(base) for base in cls.__mro__ if base not in known_base.__mro__)


def _adds_memory(cls: type) -> bool:
    base = cls.__base__ or object
    pointers = len(list(_own_slots(cls)))
    pointers += bool(cls.__dictoffset__ and not base.__dictoffset__)
    pointers += bool(cls.__weakrefoffset__ and not base.__weakrefoffset__)
    added_bytes = cls.__basicsize__ - base.__basicsize__
    return added_bytes > pointers * _POINTER_BYTES or cls.__itemsize__ != base.__itemsize__


@lru_cache(CACHED_CLASSES)
def _has_dict(cls: type) -> bool:
    return any("__dict__" in vars(base) for base in cls.__mro__)


def _own_slots(cls: type) -> Iterator[tuple[str, MemberDescriptorType]]:
    if "__slots__" in vars(cls):
        for name, attribute in vars(cls).items():
            if type(attribute) is MemberDescriptorType and attribute.__objclass__ is cls:
                yield name, attribute
