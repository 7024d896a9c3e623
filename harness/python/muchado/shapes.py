"""Takes one object apart, for the dump. This is all that the kit knows about the types of Python itself."""

import copyreg
import functools
import gc
import hashlib
import itertools
import logging
import marshal
import random
import re
import struct
import threading
import types
import weakref
from collections import OrderedDict, defaultdict, deque
from collections.abc import Callable, Iterable
from enum import Enum
from typing import Any

from .classes import CACHED_CLASSES, full_name

ATOMS = frozenset({type(None), bool, int, float, complex, str, bytes})
"""The types whose `repr` tells all."""

Parts = list[tuple[str, object]]
"""What an object refers to, each with its step in a path, such as `[0]` or `.term`."""


def items(values: Iterable[object]) -> Parts:
    return [(f"[{index}]", value) for index, value in enumerate(values)]


def _entries(pairs: Iterable[tuple[object, object]]) -> Parts:
    parts: Parts = []
    for index, (key, value) in enumerate(pairs):
        if type(key) in ATOMS:
            # The first " = " of a line ends its path.
            parts.append((f"[{key!r}]".replace("=", r"\x3d"), value))
        else:
            parts += [(f"[#{index}].key", key), (f"[#{index}].value", value)]
    return parts


def _attributes(*names: str) -> Callable[[Any], Parts]:
    return lambda value: [(f".{name}", getattr(value, name)) for name in names]


def _content(read: Callable[[Any], object]) -> Callable[[Any], Parts]:
    return lambda value: [(" (content)", read(value))]


def _cells_of(function: types.FunctionType) -> dict[str, types.CellType]:
    """What a function captures. The cache of `singledispatch` would look like state, although it only saves time."""
    cells = dict(zip(function.__code__.co_freevars, function.__closure__ or ()))
    if function.__globals__ is vars(functools):
        cells.pop("cache_token", None)
        if "dispatch_cache" in cells:
            cells["dispatch_cache"].cell_contents.clear()
        if "_clear_cache" in vars(function):
            vars(function)["_clear_cache"]()
    return cells


def _of_function(function: types.FunctionType) -> Parts:
    code = function.__code__
    name = f"{function.__globals__.get('__name__')}.{code.co_name}:{code.co_firstlineno}"
    return [
        (" (code)", f"{name} {_digest_of_code(code)}"),
        *[(f" (captured {variable})", cell) for variable, cell in _cells_of(function).items()],
        *[(f" (default {index})", value) for index, value in enumerate(function.__defaults__ or ())],
        *[(f" (default {name})", value) for name, value in (function.__kwdefaults__ or {}).items()],
    ]


@functools.lru_cache(CACHED_CLASSES)
def _digest_of_code(code: types.CodeType) -> str:
    """It tells apart the lambdas of one line."""
    constants = [
        _digest_of_code(constant) if isinstance(constant, types.CodeType) else _text_of_constant(constant)
        for constant in code.co_consts
    ]
    body = (code.co_code, constants, code.co_names, code.co_varnames, code.co_freevars)
    return hashlib.sha256(ascii(body).encode()).hexdigest()[:16]


def _text_of_constant(constant: object) -> str:
    return repr(sorted(map(repr, constant)) if isinstance(constant, frozenset) else constant)


def _of_cell(cell: types.CellType) -> Parts:
    try:
        return [(".value", cell.cell_contents)]
    except ValueError:
        return []


def digest_of_generator(state: tuple[Any, ...]) -> str:
    """A short text for what `getstate` of a random generator returns."""
    return hashlib.sha256(marshal.dumps(state, 2)).hexdigest()


def _of_generator(generator: random.Random) -> Parts:
    if isinstance(generator, random.SystemRandom):
        return []
    return [(" (state)", digest_of_generator(random.Random.getstate(generator)))]


_viewed = _content(lambda view: gc.get_referents(view)[0])

# The methods are those of the base, because a subclass may override them.
_READERS: dict[type, Callable[[Any], Parts]] = {
    object: lambda _: [],
    int: _content(int.__repr__),
    float: _content(float.__repr__),
    str: _content(str.__repr__),
    bytes: _content(bytes.__repr__),
    bytearray: _content(bytearray.hex),
    list: lambda value: items(list.__iter__(value)),
    tuple: lambda value: items(tuple.__iter__(value)),
    set: lambda value: items(set.__iter__(value)),
    frozenset: lambda value: items(frozenset.__iter__(value)),
    deque: lambda value: [(".maxlen", value.maxlen), *items(deque.__iter__(value))],
    dict: lambda value: _entries(dict.items(value)),
    OrderedDict: lambda value: _entries(OrderedDict.items(value)),
    defaultdict: lambda value: [(".default_factory", value.default_factory), *_entries(dict.items(value))],
    type({}.keys()): _viewed,
    type({}.values()): _viewed,
    type({}.items()): _viewed,
    types.MappingProxyType: _viewed,
    types.FunctionType: _of_function,
    types.CellType: _of_cell,
    types.MethodType: _attributes("__func__", "__self__"),
    types.BuiltinFunctionType: _attributes("__qualname__", "__self__"),
    functools.partial: _attributes("func", "args", "keywords"),
    type(functools.cmp_to_key(min)): lambda key: items(gc.get_referents(key)),
    staticmethod: _attributes("__func__"),
    classmethod: _attributes("__func__"),
    property: _attributes("fget", "fset", "fdel"),
    BaseException: _attributes("args", "__cause__", "__context__"),
    weakref.ref: lambda value: [
        (" (target)", weakref.ref.__call__(value)),
        (".callback", value.__callback__),
    ],
    random.Random: _of_generator,
    itertools.count: _content(repr),
    struct.Struct: _attributes("format"),
    type(threading.Lock()): _content(lambda lock: lock.locked()),
    type(threading.RLock()): _content(lambda lock: re.findall(r"count=(\d+)", repr(lock))[0]),
}


def reader_of(cls: type) -> tuple[type, Callable[[Any], Parts]]:
    """The nearest base that the kit knows, and what reads an object's share of it."""
    return next((base, _READERS[base]) for base in cls.__mro__ if base in _READERS)


def pickled_parts(value: Any) -> Parts | None:
    """What `pickle` would save of an object whose class is written in C; `None` if it cannot."""
    reduce: Any = copyreg.dispatch_table.get(type(value), lambda value: value.__reduce_ex__(4))
    try:
        reduced = reduce(value)
    except Exception:
        return None
    if not isinstance(reduced, tuple):
        return None
    # The fourth and the fifth are iterators over the object's items.
    parts = [list(part or ()) if index in (3, 4) else part for index, part in enumerate(reduced)]
    return [(f" (pickled {index})", part) for index, part in enumerate(parts)]


def namer_of(cls: type) -> Callable[[Any], str] | None:
    """What names the objects of a class, if their names stand for them."""
    if issubclass(cls, Enum):
        return lambda member: f"{full_name(cls)}.{member._name_ or member._value_}"
    if issubclass(cls, types.ModuleType):
        return lambda module: f"module {object.__getattribute__(module, '__name__')}"
    if issubclass(cls, logging.Logger):
        return lambda logger: f"logger {logger.name!r}"
    return None


def is_value(cls: type) -> bool:
    """Whether objects are immutable and compared by their parts, so that it does not matter which are shared."""
    options = getattr(cls, "__dataclass_params__", None)
    if options is not None:
        return bool(options.frozen and options.eq)
    return issubclass(cls, (tuple, frozenset, types.MethodType)) and not cls.__dictoffset__


def is_hashed_by_address(value: object) -> bool:
    """Whether the place of a value in a set can differ from one process to the next."""
    cls: Any = type(value)
    if cls in ATOMS:
        return value is None
    if isinstance(value, (tuple, frozenset)):
        return any(map(is_hashed_by_address, value))
    if cls.__hash__ is object.__hash__ or callable(value):
        return True
    return any(is_hashed_by_address(getattr(value, name, 0)) for name in _hashed_fields(cls))


def _hashed_fields(cls: type) -> list[str]:
    return list(getattr(cls, "__dataclass_fields__", ())) if is_value(cls) else []
