"""Answer 400 or 409 instead of 500 if the database refuses a request's value."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

UNIQUE_VIOLATION, NULL_IN_JSON = "23505", "22P05"
NULL = "The request has a null character (U+0000), which cannot be stored. Remove it."
TAKEN = "This name is already in use. Choose another name."


def refusal(error: BaseException) -> tuple[int, str] | None:
    """Return the answer for an error that is the request's fault. A component's error is the flow's."""
    from langflow_ha.inside.queue.failures import causes

    if getattr(error, "status_code", 500) != 500:
        return None
    for cause in causes(error):
        kind, state = type(cause), getattr(cause, "sqlstate", None)
        if kind.__name__ == "ComponentBuildError":
            return None
        if kind.__module__.startswith("psycopg"):
            if state == NULL_IN_JSON or (not state and "NUL (0x00)" in str(cause)):
                return 400, NULL
            if state == UNIQUE_VIOLATION and "name" in str(cause).partition("\n")[0]:
                return 409, TAKEN
    return None


def explain(call: Call, app: Any) -> Any:
    """This surrounds a route and the commit of its session."""
    from fastapi import HTTPException

    async def explained(*arguments: Any) -> None:
        try:
            await app(*arguments)
        except Exception as error:
            if answer := refusal(error):
                raise HTTPException(*answer) from None
            raise

    return call(app=explained)


PATCHES = [
    Patch(
        target="starlette._exception_handler",
        wraps={"wrap_app_handling_exceptions": explain},
        needs=("fastapi.routing:wrap_app_handling_exceptions",),
        kind="convenience",
        reason="A taken name, or a null character in a name, would get 500.",
    )
]
