"""Loads the file with the operations, and tells which files its code comes from."""

import ast
import difflib
import importlib
import importlib.util
import os
import sys
from collections.abc import Iterator
from pathlib import Path
from types import ModuleType
from typing import Any

from ..sources import code_files, file_of, files_below, is_module, is_users
from .callers import is_own


def import_root_of(file: str) -> str:
    """The folder to import from: that of the file, or the one above its outermost package."""
    folder = os.path.dirname(file)
    is_package = os.path.isfile(os.path.join(folder, "__init__.py")) and folder != file
    return import_root_of(folder) if is_package else folder


def load_operations(file: str) -> ModuleType:
    """Imports the file by its usual name. One such as `pay.client.py` has none, and gets `pay_client`."""
    *packages, stem = os.path.relpath(file, import_root_of(file)).removesuffix(".py").split(os.sep)
    if packages and "." not in stem:
        return importlib.import_module(".".join([*packages, stem]).removesuffix(".__init__"))
    name = ".".join([*packages, stem.replace(".", "_")])
    # The file must not take the place of a module that is in use, as `queue.py` would.
    spec = importlib.util.spec_from_file_location(f"{name}_" if name in sys.modules else name, file)
    assert spec is not None and spec.loader is not None
    module = sys.modules[spec.name] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def is_operation(name: str, value: object) -> bool:
    return not name.startswith("_") and callable(value) and not isinstance(value, type)


def advice_on_missing(name: str, module: ModuleType) -> str:
    operations = {key: value for key, value in vars(module).items() if is_operation(key, value)}
    for similar in difflib.get_close_matches(name, operations, n=1):
        return f"did you mean {similar}?"
    own = [key for key, value in operations.items() if getattr(value, "__module__", "") == module.__name__]
    return f"it has {', '.join(own) or 'none'}"


def list_code_files(file: str) -> dict[str, str]:
    """As `code_files`, and with the modules that the user's own files import later, within a function."""
    files = {**code_files(), os.path.relpath(file, import_root_of(file)): file}
    files.update(_files_of_own_namespaces())
    unread = list(files.values())
    seen = set(sys.modules)
    while unread:
        path = unread.pop()
        if not (is_own(path) and path.endswith(".py")):
            continue
        for name in sorted(set(_imported_names(path)) - seen):
            seen.add(name)
            found = dict(_files_of_module(name))
            files.update(found)
            unread.extend(found.values())
    return files


def record_settings_files(file: str) -> set[str]:
    """Returns a set that from now on gains each file of the user's project that is opened, apart from modules."""
    root = Path(import_root_of(file)).resolve()
    project = next((folder for folder in [root, *root.parents] if (folder / ".git").exists()), root)
    opened: set[str] = set()

    def audit(event: str, arguments: tuple[Any, ...]) -> None:
        if event != "open" or isinstance(arguments[0], int):
            return
        path = os.path.realpath(os.fsdecode(arguments[0]))
        is_code = path.endswith((".py", ".pyc"))
        if not is_code and Path(path).is_relative_to(project) and is_own(path) and os.path.isfile(path):
            opened.add(path)

    sys.addaudithook(audit)
    return opened


def list_preloadable_modules(packages: frozenset[str]) -> list[str]:
    """The loaded modules of these packages and of the standard library."""
    return [
        name
        for name, module in list(sys.modules.items())
        if name.partition(".")[0] in packages or _is_standard(name, file_of(module))
    ]


def _is_standard(name: str, file: str | None) -> bool:
    return file is not None and not is_users(file) and name.partition(".")[0] not in ("muchado", "__main__")


def _files_of_own_namespaces() -> Iterator[tuple[str, str]]:
    """The modules in the user's loaded packages that have no `__init__.py`."""
    for name, module in list(sys.modules.items()):
        if "." not in name and is_module(module) and file_of(module) is None:
            for folder in vars(module).get("__path__", []):
                if is_own(folder) and os.path.isdir(folder):
                    yield from files_below(folder, name)


def _imported_names(path: str) -> Iterator[str]:
    """The top-level modules that a file names in its imports."""
    try:
        with open(path, "rb") as source:
            tree = ast.parse(source.read())
    except SyntaxError, ValueError:
        return
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name.partition(".")[0] for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and node.module and node.level == 0:
            yield node.module.partition(".")[0]


def _files_of_module(name: str) -> Iterator[tuple[str, str]]:
    spec = importlib.util.find_spec(name)
    if spec is None:
        return
    for folder in spec.submodule_search_locations or []:
        if is_users(folder) and os.path.isdir(folder):
            yield from files_below(folder, name)
    if spec.submodule_search_locations is None and spec.has_location and is_users(spec.origin or "<none>"):
        yield os.path.basename(spec.origin or ""), os.path.realpath(spec.origin or "")
