"""Turns results, notes and arguments into JSON that JavaScript reads without loss."""

import dataclasses
import math
from collections.abc import Mapping
from collections.abc import Set as AbstractSet
from decimal import Decimal
from enum import Enum

_MAX_EXACT_INTEGER = 2**53 - 1


def plain_copy(value: object) -> object:
    """A set becomes a sorted list, a dataclass a dict, a `Decimal` a number, and a very large integer a text.

    Raises `TypeError` for what has no such form.
    """
    if isinstance(value, Enum):
        return plain_copy(value.value)
    if value is None or isinstance(value, (bool, str)):
        return value
    if isinstance(value, (int, float, Decimal)):
        return _plain_number(value)
    if isinstance(value, Mapping):
        return {str(plain_copy(key)): plain_copy(part) for key, part in value.items()}
    if isinstance(value, (list, tuple)):
        return [plain_copy(part) for part in value]
    if isinstance(value, AbstractSet):
        return sorted((plain_copy(part) for part in value), key=_sort_key)
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return {field.name: plain_copy(getattr(value, field.name)) for field in dataclasses.fields(value)}
    raise TypeError(f"it has a value of the type {type(value).__name__}")


def _plain_number(number: float | Decimal) -> object:
    if not isinstance(number, int) and not math.isfinite(number):
        raise TypeError(f"it has the number {number}")
    if number != int(number):
        return float(number)
    whole = int(number)
    return whole if abs(whole) <= _MAX_EXACT_INTEGER else str(whole)


def _sort_key(value: object) -> tuple[float, str]:
    return (value, "") if isinstance(value, (int, float)) else (math.inf, str(value))
