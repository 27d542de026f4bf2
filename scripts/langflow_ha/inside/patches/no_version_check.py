"""Turn off the check for a newer LangFlow."""

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def unknown(_call: Call) -> None:
    """Report that the latest version is unknown."""


PATCHES = [
    Patch(
        target="langflow.utils.version",
        wraps={"fetch_latest_version": unknown},
        kind="security",
        reason="The check for a newer version contacts the internet at every start.",
    )
]
