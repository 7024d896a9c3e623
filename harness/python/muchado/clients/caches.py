"""Keeps what every client would otherwise read and parse anew: compiled modules, and botocore's service models.

What a client adds to a cache ends with its process. So it reports its misses, and the first process fills them in.
"""

import contextlib
import json
import os
import sys
from collections.abc import Callable, Iterable
from importlib.machinery import SourceFileLoader
from typing import Any

from .callers import is_own
from .scheduler import scheduler

_LOADER_METHODS = ("list_available_services", "load_data_with_path", "load_service_model")


class SharedCache:
    """Remembers the results of functions whose arguments are JSON."""

    def __init__(self) -> None:
        self._functions: dict[str, Callable[..., Any]] = {}
        self._results: dict[str, Any] = {}
        self._misses: list[str] = []

    def define(self, name: str, function: Callable[..., Any]) -> None:
        self._functions[name] = function

    def get(self, name: str, *arguments: object) -> Any:
        key = json.dumps([name, *arguments])
        if key not in self._results:
            self._results[key] = self._functions[name](*arguments)
            self._misses.append(key)
        return self._results[key]

    def take_misses(self) -> list[str]:
        misses, self._misses = self._misses, []
        return misses

    def fill(self, misses: Iterable[str]) -> None:
        for key in misses:
            # A file may have gone since. The next client then finds that out for itself.
            with contextlib.suppress(Exception):
                self.get(*json.loads(key))
        self._misses.clear()


cache = SharedCache()


def cache_compiled_modules(listed: frozenset[str]) -> None:
    """Also refuses a file of the user's own that is not `listed`, since the model's digest would miss it."""
    get_code = SourceFileLoader.get_code

    def get_cached_code(loader: SourceFileLoader, fullname: str) -> Any:
        if is_own(loader.path) and os.path.realpath(loader.path) not in listed:
            advice = "Name it in an `import` statement, so that Muchado can tell when it changes"
            scheduler.refuse(f"loads {os.path.basename(loader.path)} by a computed name", advice)
        return cache.get("code", fullname, loader.path)

    cache.define("code", lambda name, path: get_code(SourceFileLoader(name, path), name))
    SourceFileLoader.get_code = get_cached_code  # type: ignore[method-assign, assignment]


def cache_service_models() -> None:
    """Does nothing unless botocore has been imported."""
    loader_class = getattr(sys.modules.get("botocore.loaders"), "Loader", None)
    for name in _LOADER_METHODS:
        if hasattr(loader_class, name):
            _cache_loader_method(loader_class, name)


def _cache_loader_method(loader_class: Any, name: str) -> None:
    method = getattr(loader_class, name)

    def compute(paths: list[str], arguments: list[object], named: dict[str, object]) -> Any:
        return method(loader_class(paths, include_default_search_paths=False), *arguments, **named)

    def get_cached(loader: Any, *arguments: object, **named: object) -> Any:
        return cache.get(name, loader.search_paths, arguments, named)

    cache.define(name, compute)
    setattr(loader_class, name, get_cached)
