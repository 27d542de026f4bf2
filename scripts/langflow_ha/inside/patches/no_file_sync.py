"""Never copy the file of a flow with `fs_path` over the saved flow. The database is the authority.

A long polling interval is not enough, because each worker makes one pass when it starts.
"""

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def skip(_call: Call) -> None:
    """The file is as old as the last save on its own node. On NFS, too, a poll can read it just before a save."""


PATCHES = [
    Patch(
        target="langflow.initial_setup.setup",
        wraps={"sync_flows_from_fs": skip},
        kind="correctness",
        reason="A node would revert a flow that has fs_path to the last save that it has seen.",
    )
]
