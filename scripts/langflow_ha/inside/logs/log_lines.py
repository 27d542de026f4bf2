"""Reduce a log line to what its code wrote itself.

LangFlow and its libraries put inputs, URLs and the texts of exceptions into hundreds of messages. So a line keeps only
the literals of the function that logs it, IDs and small numbers.
"""

import re
import sys
from collections.abc import Iterator, Mapping
from errno import errorcode
from functools import lru_cache
from traceback import walk_tb
from types import CodeType
from typing import Any

OMITTED = "[omitted]"
# These only carry another function's line.
CARRIERS = ["logging", "loguru", "warnings", "lfx.log", __name__]
# These start and run the server. Their lines stay whole, unless they report an exception of a request or a run.
OF_THE_SERVER = (
    *("alembic", "gunicorn", "opentelemetry", "sqlalchemy.pool", "langflow_ha"),
    *("uvicorn.lifespan", "uvicorn.server", "uvicorn.workers"),
    *("langflow.__main__", "langflow.main", "langflow.preload", "langflow.server", "langflow.cli"),
    *("langflow.initial_setup", "langflow.services.utils"),
    *("langflow.services.database.service", "langflow.services.triggers.listeners.subprocess_host"),
    *("lfx.extension", "lfx.interface.components", "lfx.services.manager", "lfx.services.settings"),
)
OF_A_RUN = ("lfx.graph", "lfx.custom")
OF_A_REQUEST = ("fastapi.routing", "langflow.api", *OF_A_RUN)
# Outside a run, these tell why a backend failed. SQLAlchemy's own exception would add the statement.
OUTAGES = re.compile(r"psycopg\..*(OperationalError|Timeout)|redis\..*|botocore\..*")
HARMLESS = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\d{1,5}(\.\d+)?|\W{0,3}")
PLACEHOLDER = re.compile(r"%[-.\d]*[sdrf]|\{\w*\}")


def chain(error: BaseException | None) -> list[BaseException]:
    """Return an exception, its causes and the members of groups, from the outside in."""
    found: list[BaseException] = []
    waiting = [error]
    while waiting:
        if (each := waiting.pop(0)) is not None and not any(each is other for other in found):
            found.append(each)
            waiting += [each.__cause__ or each.__context__]
            waiting += each.exceptions if isinstance(each, BaseExceptionGroup) else ()
    return found


def passed(errors: list[BaseException], modules: tuple[str, ...]) -> bool:
    """Tell whether one of the exceptions went through one of the modules."""
    frames = (frame for each in errors for frame, _ in walk_tb(each.__traceback__))
    return any(str(frame.f_globals.get("__name__")).startswith(modules) for frame in frames)


def described(errors: list[BaseException]) -> Iterator[str]:
    """Yield each exception's type and innermost frames, and its text only if it is about an outage."""
    of_a_run = passed(errors, OF_A_RUN)
    for each in errors:
        name = f"{type(each).__module__}.{type(each).__name__}".removeprefix("builtins.")
        if OUTAGES.fullmatch(name) and not of_a_run:
            yield f"{name}: {each}"
        elif isinstance(each, OSError) and isinstance(each.errno, int):
            yield f"{name}: {errorcode.get(each.errno, each.errno)}"
        else:
            yield name
        for frame, line in list(walk_tb(each.__traceback__))[-12:]:
            yield f"  {frame.f_globals.get('__name__')}:{line} {frame.f_code.co_name}"


@lru_cache(maxsize=256)
def literals(code: CodeType) -> re.Pattern[str]:
    """Return a pattern for the phrases in a function. Single words would also match parts of a user's text."""
    texts = (each for each in code.co_consts if isinstance(each, str))
    parts = {part for text in texts for part in PLACEHOLDER.split(text)}
    phrases = sorted((p for p in parts if re.search(r"\w\W|\W\w", p)), key=len, reverse=True)
    return re.compile(f"({'|'.join(map(re.escape, phrases)) or '(?!)'})")


def reduced(value: Any, code: CodeType) -> Any:
    """Return a value without the text that `code` did not write."""
    if (
        value is None
        or isinstance(value, bool | int | float)
        or (text := str(value)) in code.co_consts
    ):
        return value
    parts = literals(code).split(text)
    return "".join(p if i % 2 or HARMLESS.fullmatch(p) else OMITTED for i, p in enumerate(parts))


def without_content(
    line: Mapping[str, Any], error: BaseException | None, module: str, code: CodeType
) -> dict[str, Any]:
    """Return the fields of a line that `code` of `module` logs, with `error` as its exception."""
    errors = chain(error)
    # Alembic loads a migration under its file's name.
    of_the_server = module.startswith(OF_THE_SERVER) or "/langflow/alembic/" in code.co_filename
    if of_the_server and not passed(errors, OF_A_REQUEST):
        return dict(line)
    kept = {
        name: value if name.endswith(("_type", "_ip")) else reduced(value, code)
        for name, value in line.items()
        if name != "exc_info"
    }
    kept["source"] = f"{module} {code.co_name}"
    return kept | ({"traceback": "\n".join(described(errors))} if errors else {})


def omit_content(_logger: Any, _method: str, line: dict[str, Any]) -> dict[str, Any]:
    """A structlog processor. LangFlow also sends the lines of `logging` and Loguru through it."""
    from structlog._frames import _find_first_app_frame_and_name

    frame, module = _find_first_app_frame_and_name(CARRIERS)
    error = line.get("exc_info") or None
    if isinstance(error, tuple):
        error = error[1]
    elif error and not isinstance(error, BaseException):
        error = sys.exception()
    return without_content(line, error, module, frame.f_code)
