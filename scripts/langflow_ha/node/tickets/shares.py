"""List, add, withdraw and confirm shares."""

# ruff: noqa: S608 - only constants are interpolated

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from langflow_ha.inside.state.shares import LEVELS, SUBJECTS, activating
from langflow_ha.node.tickets.names import RefusedError, Row, find, rows

_LIST = f"""
SELECT s.id::text, s.resource_type AS kind, s.name, o.username AS owner,
  coalesce('user ' || u.username, 'team ' || t.adom_name) AS "with", s.permission_level AS level,
  CASE WHEN a.id IS NULL THEN 'unconfirmed' ELSE 'active' END AS state
FROM ({SUBJECTS}) s JOIN "user" o ON o.id = s.owner LEFT JOIN langflow_ha_share a ON (a.id, a.owner) = (s.id, s.owner)
  LEFT JOIN "user" u ON u.id = s.target_id LEFT JOIN authz_team t ON t.id = s.target_id
WHERE coalesce(u.id, t.id) IS NOT NULL ORDER BY o.username, s.name, 5
"""
_ADD = """
INSERT INTO authz_share AS s (id, resource_type, resource_id, scope, target_id, permission_level, created_at)
VALUES (gen_random_uuid(), %(kind)s, %(id)s, %(scope)s, %(target)s, %(level)s, now())
ON CONFLICT (resource_type, resource_id, scope, target_id) WHERE target_id IS NOT NULL
DO UPDATE SET permission_level = excluded.permission_level WHERE s.permission_level <> excluded.permission_level
"""
_SAME = "SELECT id::text FROM authz_share WHERE (resource_type, resource_id, target_id) = (%(kind)s, %(id)s, %(target)s)"


def listed(cursor: Any, *, unconfirmed: bool = False) -> list[Row]:
    """Return the shares of flows and projects."""
    found = (row | {"level": LEVELS[row["level"]]} for row in rows(cursor, _LIST))
    return [row for row in found if not unconfirmed or row["state"] == "unconfirmed"]


def confirm(cursor: Any, ids: Sequence[str]) -> list[Row]:
    """Make shares count."""
    if missing := set(ids) - {row["id"] for row in listed(cursor)}:
        raise RefusedError(f"there is no share {min(missing)}; `shares list` shows them")
    rows(cursor, activating("id::text = ANY (%(ids)s)"), ids=list(ids))
    return [row for row in listed(cursor) if row["id"] in ids]


def add(
    cursor: Any, *, kind: str, name: str, owner: str, scope: str, target: str, level: str
) -> list[Row]:
    """Share a flow or a project, or change the level of that share."""
    stored = next(word for word, each in LEVELS.items() if each == level)
    id_, target_id = find(cursor, kind, name, owner)["id"], find(cursor, scope, target)["id"]
    rows(cursor, _ADD, kind=kind, id=id_, scope=scope, target=target_id, level=stored)
    same = rows(cursor, _SAME, kind=kind, id=id_, target=target_id)
    return confirm(cursor, [row["id"] for row in same])


def remove(cursor: Any, ids: Sequence[str]) -> list[Row]:
    """Withdraw shares. One that is gone already is no error, so that the command can be repeated."""
    before = {row["id"]: row | {"state": "withdrawn"} for row in listed(cursor)}
    rows(cursor, "DELETE FROM authz_share WHERE id::text = ANY (%(ids)s)", ids=list(ids))
    return [before.get(id_, {"id": id_, "state": "no such share"}) for id_ in ids]


def approve(cursor: Any, name: str, owner: str) -> list[Row]:
    """Treat a co-authored flow as its owner's own work again."""
    flow = find(cursor, "flow", name, owner)
    statement = "DELETE FROM langflow_ha_coauthored WHERE flow_id = %(id)s RETURNING flow_id"
    return [
        flow | {"result": "approved" if rows(cursor, statement, id=flow["id"]) else "unchanged"}
    ]
