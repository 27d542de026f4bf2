"""Turn an exception into the error that a failed job stores. Pure."""

import re
from collections.abc import Iterator

MAX_CHARACTERS = 4000
HIDDEN = {"type": "run_failed", "detail": "Workflow execution failed."}
"""LangFlow tells only a flow's owner more, because an error can quote the flow's settings."""
_COMPONENT = re.compile(r"Error building Component (.+?): ?\n")
# PostgreSQL's JSON can hold neither.
_UNSTORABLE = re.compile("[\0\ud800-\udfff]")


def causes(error: BaseException | None) -> Iterator[BaseException]:
    """Yield an error and those that led to it."""
    seen = set()
    while error and id(error) not in seen:
        yield error
        seen.add(id(error))
        error = error.__cause__ or error.__context__


def is_outage(error: BaseException) -> bool:
    """Tell whether the database was away. That is no fault of the run, which stays to be retried."""
    kinds = [type(cause) for cause in causes(error)]
    names = {kind.__name__ for kind in kinds if kind.__module__ == "sqlalchemy.exc"}
    return bool(names & {"OperationalError", "InterfaceError", "TimeoutError"})


def describe(error: BaseException) -> dict[str, str]:
    """Return the type of failure, its message and, if one has failed, the component."""
    if not isinstance(error, Exception):
        detail = "The run was cancelled: its client left, its time was up, or its node stopped it."
        return {"type": "interrupted", "detail": detail}
    texts = [str(getattr(cause, "detail", "") or cause) for cause in causes(error)]
    # The innermost, because the others only add their own prefixes.
    for text in reversed(texts):
        if found := _COMPONENT.match(text):
            return _stored("component_failed", text[found.end() :], component=found[1])
    kind = "timed_out" if isinstance(error, TimeoutError) else "run_failed"
    return _stored(kind, f"{type(error).__name__}: {texts[0]}".removesuffix(": "))


def _stored(kind: str, detail: str, **more: str) -> dict[str, str]:
    fields = {"type": kind, "detail": detail, **more}
    return {
        name: _UNSTORABLE.sub("\ufffd", text.strip()[:MAX_CHARACTERS])
        for name, text in fields.items()
    }
