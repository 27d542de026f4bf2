"""Keep users' content out of LangFlow's log, except at the level debug, and name each component that fails."""

import logging
import os
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.logs.log_lines import omit_content

LOGGER = "lfx.log.logger"


def configure_private(call: Call) -> None:
    """LangFlow replaces its processors whenever a setting of the log changes."""
    from structlog import get_config

    call()
    processors = get_config()["processors"]
    if (
        omit_content not in processors
        and os.environ.get("LANGFLOW_LOG_LEVEL", "").lower() != "debug"
    ):
        processors.insert(0, omit_content)
        # Pydantic's warnings quote values.
        logging.captureWarnings(True)


async def build_naming_failures(call: Call, self: Any) -> Any:
    """LangFlow's own lines name neither the flow nor the run."""
    from lfx.exceptions.component import ComponentBuildError
    from lfx.log.logger import logger

    try:
        return await call()
    except ComponentBuildError as error:
        logger.error(
            "A component failed",
            flow_id=str(self.graph.flow_id),
            run_id=str(self.graph._run_id),
            component=self.id,
            error_type=type(error.__cause__ or error).__name__,
        )
        raise


REASON = "The journal would have users' inputs, and the keys in their URLs."
PATCHES = [
    Patch(
        target=LOGGER,
        wraps={"configure": configure_private},
        needs=("structlog._frames:_find_first_app_frame_and_name(additional_ignores)",),
        kind="security",
        reason=REASON,
    ),
    Patch(
        target="lfx.graph.vertex.base",
        wraps={"Vertex.build": build_naming_failures},
        needs=(
            "lfx.exceptions.component:ComponentBuildError",
            "lfx.graph.graph.base:Graph.flow_id",
            "lfx.graph.graph.base:Graph._run_id",
            f"{LOGGER}:logger",
        ),
        kind="security",
        reason=REASON,
    ),
]
