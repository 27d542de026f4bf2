"""Turn off the registration of LangFlow Desktop, which the editor of a server does not use."""

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def refuse(_call: Call) -> bool:
    """Store no address."""
    from fastapi import HTTPException

    raise HTTPException(404, "Only LangFlow Desktop has a registration. Nothing was stored.")


def nobody(_call: Call) -> None:
    """Show no address that was stored earlier."""


PATCHES = [
    Patch(
        target="langflow.api.v2.registration",
        wraps={"save_registration": refuse, "load_registration": nobody},
        kind="security",
        reason="Each node would keep one user's email address, and show it to all others.",
    )
]
