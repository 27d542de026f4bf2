"""Add up the use of models."""

from __future__ import annotations

from typing import Any

from langflow_ha.node.lib.usage_queries import USAGE
from langflow_ha.node.tickets.names import Row, optional_id, rows


def summed(cursor: Any, by: str, user: str, since: str) -> list[Row]:
    """Return the calls and tokens of each user, team, flow or model, the most first."""
    return rows(cursor, USAGE[by], since=since, user=optional_id(cursor, "user", user))
