"""Apply the rules for custom code to trigger and schedule runs."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def checked(
    call: Call, *, data: Any, current_user: Any, execution_family: str, provider_policy_flow: Any
) -> Any:
    """Check the accepted flow just before its build, where a refusal fails the run with its reason."""
    from langflow.api.v1.schemas import FlowDataRequest
    from langflow.helpers.flow import get_user_is_superuser
    from langflow.services.triggers.constants import TRIGGER_FAMILIES
    from lfx.utils.flow_validation import prepare_flow_build_for_user

    from langflow_ha.inside.queue.outages import repeated

    if execution_family in TRIGGER_FAMILIES:
        graph = data.model_dump() if data else provider_policy_flow.data
        # A trigger's user object has only an ID.
        superuser = await repeated(get_user_is_superuser)(current_user.id)
        trusted = await prepare_flow_build_for_user(graph or {}, is_superuser=superuser)
        if trusted is not None:
            return await call(data=FlowDataRequest(**trusted))
    return await call()


PATCHES = [
    Patch(
        target="langflow.api.v2.workflow_execution",
        wraps={"generate_flow_events": checked},
        needs=(
            "langflow.api.v1.schemas:FlowDataRequest",
            "langflow.api.build:generate_flow_events(provider_policy_flow)",
            "langflow.api.build:_generate_flow_events(data, current_user, execution_family)",
            "langflow.helpers.flow:get_user_is_superuser(user_id)",
            "langflow.services.triggers.constants:TRIGGER_FAMILIES",
            "lfx.utils.flow_validation:prepare_flow_build_for_user(target, is_superuser)",
        ),
        kind="security",
        reason="A trigger would run an ordinary user's own code, although only superusers may run theirs.",
        since="1.13",
    )
]
