"""Count two more components as interpreters, which `langflow_code_interpreters` allows.

Policies executes the Python in its fields. Dotenv expands and overwrites the variables of LangFlow's environment.
"""

from typing import Any

from langflow_ha.inside.core.patch import Patch

CLASSES = frozenset({"PoliciesComponent", "Dotenv"})


def apply(module: Any) -> None:
    """LangFlow's checks of flows, of public flows and of each execution share this set."""
    module.CODE_EXECUTION_COMPONENT_TYPES |= CLASSES


PATCHES = [
    Patch(
        target="lfx.utils.flow_validation",
        needs=("CODE_EXECUTION_COMPONENT_TYPES",),
        kind="security",
        reason="An ordinary user could run Python with Policies, and read or set the environment with Dotenv.",
        apply=apply,
    )
]
