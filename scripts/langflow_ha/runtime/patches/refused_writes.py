"""Answer 503 instead of 500 while Valkey refuses writes, because it has lost its replicas or was demoted."""

from importlib import import_module
from typing import Any

from langflow_ha.runtime.core.patch import Patch
from langflow_ha.runtime.core.wrapping import Call


def is_refusal(error: BaseException) -> bool:
    """redis-py turns the code READONLY into a class, and leaves NOREPLICAS in the message."""
    demoted = isinstance(error, import_module("redis.exceptions").ReadOnlyError)
    return demoted or str(error).startswith("NOREPLICAS ")


def is_unavailable(call: Call, exc: BaseException) -> bool:
    """Treat a refusal like a lost connection, which LangFlow answers with 503."""
    return call() or is_refusal(exc)


def count_or_refuse(call: Call) -> Any:
    """Refuse the request that cannot be counted."""
    from fastapi import HTTPException

    try:
        return call()
    except Exception as error:
        if is_refusal(error):
            raise HTTPException(503, "The rate limiter is temporarily unavailable.") from error
        raise


PATCHES = [
    Patch(
        target="langflow.services.job_queue.service",
        wraps={"_is_backend_connection_error": is_unavailable},
        needs=("redis.exceptions:ReadOnlyError",),
        kind="correctness",
        reason="A refused build would get 500, which clients do not retry.",
    ),
    Patch(
        target="langflow.services.rate_limit.service",
        wraps={"check_rate_limit": count_or_refuse},
        kind="correctness",
        reason="A refused login or trigger event would get 500, which clients do not retry.",
    ),
]
