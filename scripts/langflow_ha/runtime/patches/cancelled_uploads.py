"""Store nothing of an upload to a knowledge base that its user has cancelled."""

from importlib import import_module
from typing import Any
from uuid import UUID

from langflow_ha.runtime.core.patch import Patch
from langflow_ha.runtime.core.wrapping import Call

HELPERS = "langflow.api.utils.kb_helpers"


async def written_unless_cancelled(call: Call, task_job_id: UUID, job_service: Any) -> int:
    """LangFlow looks for a cancellation only before each batch. A short count makes it delete the job's chunks."""
    written: int = await call()
    helper = import_module(HELPERS).KBIngestionHelper
    return 0 if await helper.is_job_cancelled(job_service, task_job_id) else written


PATCHES = [
    Patch(
        target=HELPERS,
        wraps={"KBIngestionHelper.write_documents_to_backend": written_unless_cancelled},
        needs=("KBIngestionHelper.is_job_cancelled(job_service, job_id)",),
        kind="correctness",
        reason="An upload that is cancelled during its last batch would leave that batch in the knowledge base.",
    )
]
