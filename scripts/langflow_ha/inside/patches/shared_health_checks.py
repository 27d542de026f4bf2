"""Answer admission control's probe, and share health check results."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def share(call: Call) -> Any:
    """Wrap the application that gunicorn serves."""
    from langflow_ha.inside.web.health_checks import SharedHealthChecks

    return SharedHealthChecks(call())


PATCHES = [
    Patch(
        target="langflow.server",
        wraps={"LangflowApplication.load": share},
        kind="correctness",
        reason="Admission control needs a probe for lag, and the checks that pile up in a database failover would "
        "take the users' connections.",
    )
]
