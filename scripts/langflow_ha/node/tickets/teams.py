"""Create and delete teams, and change their members. A team's name is LangFlow's unique `adom_name`."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from langflow_ha.node.tickets.names import Row, find, rows

_LIST = """
SELECT t.adom_name AS team, u.username AS user,
  CASE WHEN m.source = 'directory' THEN 'directory' WHEN m.id IS NOT NULL THEN 'operator' END AS added_by
FROM authz_team t LEFT JOIN authz_team_member m ON m.team_id = t.id LEFT JOIN "user" u ON u.id = m.user_id
WHERE t.is_active ORDER BY 1, 2
"""
_CREATE = """
INSERT INTO authz_team AS t (id, team_name, adom_name, is_active, created_at, updated_at)
VALUES (gen_random_uuid(), %(name)s, %(name)s, true, now(), now())
ON CONFLICT (adom_name) DO UPDATE SET is_active = true WHERE NOT t.is_active RETURNING id
"""
_DELETE = """
WITH gone AS (DELETE FROM authz_team WHERE adom_name = %(name)s RETURNING id),
  shares AS (DELETE FROM authz_share WHERE target_id IN (SELECT id FROM gone))
SELECT id FROM gone
"""
# LangFlow keeps a member for as long as one source grants it, so a login's groups do not remove this one.
_ADD = """
WITH member AS (
  INSERT INTO authz_team_member (id, team_id, user_id, source, created_at)
  VALUES (gen_random_uuid(), %(team)s, %(user)s, 'manual', now())
  ON CONFLICT (team_id, user_id) DO UPDATE SET source = 'manual' RETURNING id)
INSERT INTO authz_team_member_grant (id, membership_id, source_kind, created_at, updated_at)
SELECT gen_random_uuid(), id, 'manual', now(), now() FROM member ON CONFLICT DO NOTHING RETURNING id
"""
_REMOVE = (
    "DELETE FROM authz_team_member WHERE (team_id, user_id) = (%(team)s, %(user)s) RETURNING source"
)


def listed(cursor: Any) -> list[Row]:
    """Return a row for each member, and one for an empty team."""
    return rows(cursor, _LIST)


def create(cursor: Any, names: Sequence[str]) -> list[Row]:
    """A team that exists stays as it is."""
    return [
        {"team": name, "result": "created" if rows(cursor, _CREATE, name=name) else "exists"}
        for name in names
    ]


def delete(cursor: Any, names: Sequence[str]) -> list[Row]:
    """What was shared with a team is withdrawn."""
    return [
        {"team": name, "result": "deleted" if rows(cursor, _DELETE, name=name) else "no such team"}
        for name in names
    ]


def change(cursor: Any, members: Sequence[Sequence[str]], *, adding: bool) -> list[Row]:
    """Add or remove members, each given as a team and a user."""
    results = []
    for team_name, user_name in members:
        team, user = find(cursor, "team", team_name), find(cursor, "user", user_name)
        done = rows(cursor, _ADD if adding else _REMOVE, team=team["id"], user=user["id"])
        result = "unchanged" if not done else "added" if adding else "removed"
        if done and done[0].get("source") == "directory":
            result += "; remove the user from the group too, or the next login adds them again"
        results.append({"team": team["name"], "user": user["name"], "result": result})
    return results


def fill(cursor: Any, members: Sequence[Sequence[str]]) -> list[Row]:
    """Add members, and create their teams."""
    create(cursor, sorted({team for team, _ in members}))
    return change(cursor, members, adding=True)
