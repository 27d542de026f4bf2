"""Who runs a command on the controller, for the audit trail."""

import os

VARIABLE = "LANGFLOW_HA_OPERATOR"


def current() -> str:
    """Return the name that the controller has passed."""
    return os.environ.get(VARIABLE, "")
