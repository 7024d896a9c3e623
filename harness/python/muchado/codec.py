"""Turns values into JSON and back.

What JSON has no form for becomes an object whose first key begins with `$`, as in `{"$tuple": [1, 2]}`.
"""

import io
import json
import math
import pickle
from collections import deque
from collections.abc import Callable, Iterable, KeysView, Mapping, ValuesView
from enum import Enum
from typing import Any

from .classes import class_named, fields_of, full_name, has_hidden_state, slots_of
from .failures import Misuse

_PLAIN = frozenset({type(None), bool, int, str})
_PICKLE_PROTOCOL = 4
_PICKLE_METHODS = ("__reduce__", "__reduce_ex__", "__getnewargs__", "__getnewargs_ex__")


def encode(value: object) -> Any:
    """JSON from which `decode` makes an equal value of the same types."""
    return _without_cycles(_encode, value)


def show(value: object) -> Any:
    """JSON for the model to read: all sequences and sets are lists, and the member of an enum is its name."""
    return _without_cycles(_show, value)


def _without_cycles(convert: Callable[[Any], Any], value: object) -> Any:
    try:
        return convert(value)
    except RecursionError:
        raise Misuse(f"a {type(value).__name__} contains itself or is too deep to travel as JSON") from None


def _encode(value: Any) -> Any:
    cls = type(value)
    if cls in _PLAIN:
        return value
    if cls is list:
        return [_encode(item) for item in value]
    if cls is tuple:
        return {"$tuple": [_encode(item) for item in value]}
    if cls is set or cls is frozenset:
        return {f"${cls.__name__}": _sorted(map(_encode, value))}
    if cls is dict:
        return _of_dict(value, _encode)
    if cls is bytes or cls is bytearray:
        return {f"${cls.__name__}": value.hex()}
    if cls is float:
        return value if math.isfinite(value) and not value.is_integer() else {"$float": repr(value)}
    if class_named(cls.__module__, cls.__qualname__) is not cls and cls.__module__ != "builtins":
        raise Misuse(f"a {full_name(cls)} cannot be sent or stored: define its class at the top of a module")
    if isinstance(value, Enum) and cls.__members__.get(value.name) is value:
        return {"$enum": _address_of(cls), "name": value.name}
    return _of_object(value, _encode)


def _show(value: Any) -> Any:
    if type(value) in _PLAIN:
        return value
    if isinstance(value, Enum):
        return value.name or _show(value.value)
    if isinstance(value, (int, str)):
        return value
    if isinstance(value, float) and math.isfinite(value):
        return int(value) if value.is_integer() else value
    if isinstance(value, (list, deque, range, KeysView, ValuesView)) or type(value) is tuple:
        return [_show(item) for item in value]
    if isinstance(value, (set, frozenset)):
        return _sorted(map(_show, value))
    if isinstance(value, Mapping):
        return _of_dict(value, _show)
    if isinstance(value, (bytes, bytearray, float)):
        return _encode(value)
    return _of_object(value, _show)


def _sorted(items: Iterable[Any]) -> list[Any]:
    return sorted(items, key=lambda item: (0, item) if type(item) is int else (1, json.dumps(item)))


def _is_plain_key(key: object) -> bool:
    """JavaScript would put keys that are numbers in another order."""
    return type(key) is str and not key.startswith("$") and not key.isdigit() and key != "__proto__"


def _of_dict(entries: Mapping[Any, Any], convert: Callable[[Any], Any]) -> Any:
    if all(map(_is_plain_key, entries)):
        return {key: convert(item) for key, item in entries.items()}
    return {"$dict": [[convert(key), convert(item)] for key, item in entries.items()]}


def _of_object(value: Any, convert: Callable[[Any], Any]) -> Any:
    cls: type = type(value)
    fields = fields_of(value)
    if isinstance(value, tuple) and hasattr(cls, "_fields") and not fields:
        fields = dict(zip(cls._fields, value))
    elif has_hidden_state(cls, object) or _pickles_itself(cls) or not all(map(_is_plain_key, fields)):
        return {"$pickle": _pickled(value).hex(), "class": cls.__name__}
    return {"$class": _address_of(cls), **{name: convert(field) for name, field in fields.items()}}


def _pickles_itself(cls: type) -> bool:
    return any(getattr(cls, name, None) is not getattr(object, name, None) for name in _PICKLE_METHODS)


def _pickled(value: object) -> bytes:
    written = io.BytesIO()
    pickler = pickle.Pickler(written, _PICKLE_PROTOCOL)
    # Otherwise the bytes would tell which equal texts are one object.
    pickler.fast = True
    try:
        pickler.dump(value)
    except Exception as error:
        raise Misuse(f"a {full_name(type(value))} cannot be sent, stored or observed: {error}") from None
    return written.getvalue()


def _address_of(cls: type) -> str:
    return f"{cls.__module__}:{cls.__qualname__}"


def decode(encoded: Any) -> Any:
    """The inverse of `encode`. It calls no constructor, since that may check or change the fields."""
    if type(encoded) is list:
        return [decode(item) for item in encoded]
    if type(encoded) is not dict:
        return encoded
    tag = next((key for key in encoded if key.startswith("$")), None)
    if tag is None:
        return {key: decode(item) for key, item in encoded.items()}
    if tag in _DECODERS:
        return _DECODERS[tag](decode(encoded[tag]))
    cls: Any = class_named(*encoded[tag].split(":"))
    if tag == "$enum":
        return cls[encoded["name"]]
    return _object_of(cls, {name: decode(field) for name, field in encoded.items() if name != tag})


_DECODERS: dict[str, Callable[[Any], object]] = {
    "$tuple": tuple,
    "$set": set,
    "$frozenset": frozenset,
    "$dict": dict,
    "$bytes": bytes.fromhex,
    "$bytearray": bytearray.fromhex,
    "$float": float,
    "$pickle": lambda digits: pickle.loads(bytes.fromhex(digits)),
}


def _object_of(cls: Any, fields: dict[str, object]) -> object:
    if issubclass(cls, tuple):
        return tuple.__new__(cls, [fields[name] for name in cls._fields])
    value = object.__new__(cls)
    slots = slots_of(cls)
    for name, field in fields.items():
        if name in slots:
            slots[name].__set__(value, field)
        else:
            object.__getattribute__(value, "__dict__")[name] = field
    return value


def brief(encoded: Any) -> str:
    """Words an encoded value for a trace, as in `Vote(term=1)`."""
    if type(encoded) is list:
        return f"[{', '.join(map(brief, encoded))}]"
    if type(encoded) is not dict:
        return str(encoded)
    tag, content = next(iter(encoded.items()), ("", None))
    fields = ", ".join(f"{name}={brief(field)}" for name, field in encoded.items() if name != "$class")
    if tag == "$class":
        return f"{encoded[tag].replace(':', '.').rpartition('.')[2]}({fields})"
    if tag in ("$enum", "$pickle"):
        return str(encoded.get("name") or encoded["class"])
    return brief(content) if tag.startswith("$") else f"{{{fields}}}"
