"""Muchado runs this file to start clients: `python -S launch_clients.py TASK PLAN`, where TASK is `list` or `serve`."""

import os
import site
import sys

if __name__ == "__main__":
    if sys.hexversion < 0x030E0000:
        sys.exit(
            "the kit needs Python 3.14 or later, and " + sys.executable + " is " + sys.version.split()[0]
        )
    if not hasattr(os, "fork"):
        sys.exit("clients in Python need `os.fork`, which this system lacks: on Windows, use WSL")

    # A client must not notice that it is copied. Python starts with -S so that no module has registered a hook yet.
    os.register_at_fork = lambda **_hooks: None
    site.main()

    from muchado.clients.launcher import launch

    launch(sys.argv[1], sys.argv[2])
