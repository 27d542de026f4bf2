"""Describe what an account has."""

from __future__ import annotations

from typing import Any

from langflow_ha.node.lib.entry_points import entry_points
from langflow_ha.node.tickets.names import Row, find, rows

_ACCOUNT = """
SELECT username AS user, id::text, is_active AS active, is_superuser AS superuser, last_login_at::timestamptz AS last_login,
  ARRAY(SELECT t.adom_name::text FROM authz_team t JOIN authz_team_member m ON m.team_id = t.id WHERE m.user_id = u.id ORDER BY 1) AS teams,
  (SELECT count(*) FROM folder WHERE user_id = u.id) AS projects,
  (SELECT count(*) FROM flow WHERE user_id = u.id AND is_component IS NOT TRUE) AS flows,
  (SELECT count(*) FROM langflow_ha_share WHERE owner = u.id) AS shares,
  (SELECT count(*) FROM file WHERE user_id = u.id) AS files,
  (SELECT coalesce(sum(size), 0) FROM file WHERE user_id = u.id) AS file_bytes,
  ARRAY(SELECT name::text FROM knowledge_base WHERE user_id = u.id ORDER BY 1) AS knowledge_bases,
  ARRAY(SELECT name::text FROM variable WHERE user_id = u.id AND type = 'Credential' ORDER BY 1) AS credentials
FROM "user" u WHERE id = %(user)s
"""


def shown(cursor: Any, name: str) -> list[Row]:
    """Return names and numbers, and none of the user's content."""
    user = find(cursor, "user", name)["id"]
    return [rows(cursor, _ACCOUNT, user=user)[0] | {"entry_points": entry_points(cursor, user)}]
