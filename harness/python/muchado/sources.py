"""Loads the harness, and tells which files its code comes from."""

import os
import site
import sys
import types
from collections.abc import Iterator, Mapping
from contextlib import suppress
from functools import cache
from importlib.machinery import PathFinder, SourceFileLoader, all_suffixes
from types import CodeType, ModuleType

_KIT = os.path.dirname(os.path.dirname(__file__))
_STANDARD = (os.path.dirname(os.__file__), os.path.join(sys.base_exec_prefix, "DLLs"))

_loaded_at_start = set(sys.modules) - {"__main__"}
"""These include the hooks of a virtual environment, which are no part of the harness."""


def is_installed(file: str) -> bool:
    return not {"site-packages", "dist-packages"}.isdisjoint(file.split(os.sep))


@cache
def is_users(file: str) -> bool:
    """Whether code is neither the kit's nor that of Python itself."""
    if file.startswith(("<", _KIT + os.sep)):
        return False
    return is_installed(file) or not file.startswith(tuple(folder + os.sep for folder in _STANDARD))


def file_of(module: object) -> str | None:
    # A module may load more code when it is asked for an attribute.
    file = object.__getattribute__(module, "__dict__").get("__file__") if is_module(module) else None
    return file if isinstance(file, str) else None


def is_module(value: object) -> bool:
    return issubclass(type(value), ModuleType)


def users_modules() -> dict[str, ModuleType]:
    """The modules that the harness has loaded so far, without the standard library."""
    return {
        name: module
        for name, module in sorted(sys.modules.items())
        if name not in _loaded_at_start and is_users(file_of(module) or "<none>")
    }


def resolve_lazy_imports() -> None:
    """Carries out each `lazy import` of the harness. Later, it would change a module that all nodes share."""
    lazy = getattr(types, "LazyImportType", None)
    done: set[str] = set()
    while modules := {name: module for name, module in users_modules().items() if name not in done}:
        done.update(modules)
        for module in modules.values():
            for name, value in list(object.__getattribute__(module, "__dict__").items()):
                if type(value) is lazy:
                    # The error recurs if a node uses the name.
                    with suppress(Exception):
                        setattr(module, name, getattr(module, name))


def code_files() -> dict[str, str]:
    """The real paths of the loaded modules and of the rest of their packages, by their paths within those."""
    files: dict[str, str] = {}
    for name, module in users_modules().items():
        file = os.path.realpath(file_of(module) or "")
        folder, base = os.path.split(file)
        if not base.startswith("__init__."):
            files["/".join([*name.split(".")[:-1], base])] = file
        elif f"{name.replace('.', '/')}/{base}" not in files:
            files.update(files_below(folder, name.replace(".", "/")))
    return {name: file for name, file in files.items() if os.path.isfile(file)}


def files_below(folder: str, name: str) -> Iterator[tuple[str, str]]:
    """The modules in the folder of the package `name`, each as its path within the package and its real path."""
    for entry in os.scandir(folder):
        if entry.is_dir(follow_symlinks=False):
            if entry.name.isidentifier() and entry.name != "__pycache__":
                yield from files_below(entry.path, f"{name}/{entry.name}")
        elif entry.name.endswith(tuple(all_suffixes())) and not entry.name.startswith("."):
            yield f"{name}/{entry.name}", os.path.realpath(entry.path)


def pin_sources(texts: Mapping[str, bytes]) -> None:
    """Has imports take these texts for the files at these real paths, whatever the files and their bytecode say."""
    get_code = SourceFileLoader.get_code

    def get_pinned_code(self: SourceFileLoader, fullname: str) -> CodeType | None:
        text = texts.get(os.path.realpath(self.path))
        if text is None:
            return get_code(self, fullname)
        return compile(text, self.path, "exec", dont_inherit=True)

    SourceFileLoader.get_code = get_pinned_code  # type: ignore[method-assign, assignment]


def set_import_path(folders: list[str], installed: list[str]) -> None:
    """Imports look in `folders`, then in those that pip has `installed` into, and then in the environment."""
    environment = sys.path[1:]
    finders = list(sys.meta_path)
    # An editable install is a `.pth` file, which adds a folder or a finder. Both would come after the environment.
    for folder in installed:
        site.addsitedir(folder, set())
    sys.path[:] = [*folders, *sys.path[1 + len(environment) :], *environment]
    added = [finder for finder in sys.meta_path if finder not in finders]
    place = finders.index(PathFinder)
    sys.meta_path[:] = [*finders[:place], *added, *finders[place:]]
    _loaded_at_start.update(finder.__module__ for finder in added)


def run_main(file: str) -> None:
    """Runs a file as `python FILE` does. Unlike with `runpy`, its module stays loaded."""
    main = sys.modules["__main__"] = ModuleType("__main__")
    main.__file__ = file
    sys.argv = [file]
    exec(SourceFileLoader("__main__", file).get_code("__main__") or "", vars(main))  # noqa: S102
