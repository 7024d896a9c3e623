"""Muchado runs this file to start a harness: `launch.py list PLAN` or `launch.py serve PLAN`."""

import sys

if __name__ == "__main__":
    if sys.hexversion < 0x030E0000:
        sys.exit(
            "the kit needs Python 3.14 or later, and " + sys.executable + " is " + sys.version.split()[0]
        )

    from muchado.launcher import launch

    launch(sys.argv[1], sys.argv[2])
