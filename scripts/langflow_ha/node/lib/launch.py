"""Start another program of the archive that this one runs from."""

import sys

ARCHIVE = __file__.rpartition("/langflow_ha/node/")[0]


def command(program: str, *arguments: str, python: str = sys.executable) -> list[str]:
    """Return the command line of `langflow-ha-node PROGRAM`."""
    return [python, "-Iu", ARCHIVE, program, *arguments]
