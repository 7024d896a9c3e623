"""The kit for harnesses in Python. A harness derives a class from `Node`, and passes it to `serve`.

`launcher` replaces the clock and the random numbers (`world`), and loads the harness (`sources`). Then `calls`
answers Muchado: `replay` gives a node its inputs, and the node's `Host` collects its effects, as JSON of `codec`.
`dump` describes the node by the `shapes` of its objects, and `module_state` watches what lies outside the node.

Nodes with equal dumps must behave alike. So an object whose state the kit cannot read is an error, until the
harness omits it.
"""

from .harness import Node, serve
from .host import Host

__all__ = ["Host", "Node", "serve"]
