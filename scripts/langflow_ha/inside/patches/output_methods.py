"""Keep a flow from calling a component's internals. Each saved output names its method, and LangFlow calls any."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def is_internal(kind: type, name: str) -> bool:
    """Components add outputs in the editor, so the declared ones are not all that is allowed."""
    from lfx.custom.custom_component.component import Component

    if (method := getattr(kind, name, None)) is None or name == "to_toolkit":
        return False
    return name.startswith("_") or method == getattr(Component, name, None)


def map_checked_outputs(call: Call, self: Any) -> None:
    """Raise ValueError if a saved output names an internal method."""
    call()
    declared = {output.method for output in self.outputs}
    for output in self.get_outputs_map().values():
        if (
            output.method
            and output.method not in declared
            and is_internal(type(self), output.method)
        ):
            raise ValueError(
                f"The output {output.name} is refused: its method {output.method} is internal, and could expose the "
                "server's secrets. Replace the component with a new one from the sidebar."
            )


PATCHES = [
    Patch(
        target="lfx.custom.custom_component.component",
        wraps={"Component.map_outputs": map_checked_outputs},
        needs=("Component.get_outputs_map", "Component.outputs", "Component.to_toolkit"),
        kind="security",
        reason="An edited flow could get LangFlow's own objects as a component's result.",
    )
]
