"""List the users' flows."""

from __future__ import annotations

from typing import Any

from langflow_ha.node.tickets.names import Row, find, optional_id, rows

_LIST = """
SELECT f.name AS flow, u.username AS owner, p.name AS project, f.endpoint_name AS endpoint,
  CASE WHEN k.paused THEN 'paused' WHEN k.isolated_by IS NOT NULL THEN 'isolated' END AS state,
  f.updated_at::timestamptz AS changed, f.id::text
FROM flow f JOIN "user" u ON u.id = f.user_id LEFT JOIN folder p ON p.id = f.folder_id
  LEFT JOIN langflow_ha_flow k ON k.flow_id = f.id
WHERE f.is_component IS NOT TRUE AND (%(owner)s IS NULL OR u.id = %(owner)s)
  AND strpos(lower(concat_ws(' ', f.name, p.name, f.endpoint_name, f.id)), lower(%(text)s)) > 0
ORDER BY lower(u.username), lower(f.name)
"""


def listed(cursor: Any, text: str, owner: str) -> list[Row]:
    """Return the flows that have `text` in their name, project, endpoint or ID."""
    return rows(cursor, _LIST, text=text, owner=optional_id(cursor, "user", owner))


def named(cursor: Any, name: str, owner: str) -> list[Row]:
    """Return the one flow of a name, or raise RefusedError."""
    return [find(cursor, "flow", name, owner)]
