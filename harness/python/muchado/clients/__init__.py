"""Runs ordinary blocking code as a client of `muchado/clients`. That code may import `client` and `ABORTED`.

`launcher` replaces sockets (`transport`), threads (`threads`), and the clock and chance (`world`), refuses other
I/O (`guards`), and imports the SDKs. Each client is a fork of that process, and only there does the user's code
load (`code`). `running` gives a client its inputs, and `scheduler` lets its threads take turns. `snapshots` keeps
the processes of recent clients, so that a longer history goes on from a copy of a shorter one.

A process holds at most one client. So nothing that a client changes, in any module, can reach another client.
"""

from .api import ABORTED, Client, ServiceError, client

__all__ = ["ABORTED", "Client", "ServiceError", "client"]
