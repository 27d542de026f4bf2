"""Write all of a JSON value into a chat or a prompt."""

from importlib import import_module
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def as_text(_call: Call, data: Any) -> str:
    """FastAPI's encoder takes keys such as `_salary` for SQLAlchemy's, and is slow. It gets only what is not JSON."""
    orjson, encode = import_module("orjson"), import_module("fastapi.encoders").jsonable_encoder
    options = orjson.OPT_INDENT_2 | orjson.OPT_NON_STR_KEYS | orjson.OPT_PASSTHROUGH_DATACLASS
    return f"```json\n{orjson.dumps(data.data, encode, options).decode()}\n```"


PATCHES = [
    Patch(
        target="lfx.helpers.data",
        wraps={"_serialize_data": as_text},
        kind="convenience",
        reason="JSON in a chat or a prompt would lack the fields whose names begin with _sa.",
    )
]
