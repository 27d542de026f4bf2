"""Read LangFlow's two audit tables and the kit's own as one, with names in place of IDs."""

from __future__ import annotations

from typing import Any

from langflow_ha.node.tickets.names import Row, optional_id, rows

# A flow or project is also found by a name that it had earlier, or before its deletion.
_EVENTS = """
WITH about AS (
  SELECT resource_id AS id FROM audit_events WHERE %(about)s <> '' AND resource_name = %(about)s
  UNION SELECT id FROM flow WHERE name = %(about)s UNION SELECT id FROM folder WHERE name = %(about)s
  UNION SELECT id FROM "user" WHERE username = %(about)s UNION SELECT %(id)s::uuid
), events AS (
  SELECT timestamp, user_id, actor_id, resource_id, resource_name, resource_type || ' ' || operation AS action,
    coalesce(result || ': ' || error_code, result) AS result, details::jsonb -> 'written_fields' AS fields FROM audit_events
  UNION ALL
  SELECT timestamp, user_id, actor_id, resource_id, NULL, replace(action, ':', ' '), result, NULL FROM authz_audit_log
)
(SELECT e.timestamp AS time, coalesce(u.username, 'deleted user ' || e.user_id) AS who, 'API key ' || k.name AS via, e.action,
    coalesce(e.resource_name, (SELECT name FROM flow WHERE id = e.resource_id), (SELECT name FROM folder WHERE id = e.resource_id),
      (SELECT username FROM "user" WHERE id = e.resource_id), e.resource_id::text) AS subject,
    (SELECT string_agg(field, ', ') FROM jsonb_array_elements_text(nullif(e.fields, 'null')) field) AS fields, e.result
  FROM (
    SELECT * FROM events WHERE timestamp >= %(since)s AND (%(user)s IS NULL OR user_id = %(user)s)
      AND (%(about)s = '' OR resource_id = ANY (ARRAY(SELECT id FROM about)))
    ORDER BY timestamp DESC LIMIT %(limit)s) e
  LEFT JOIN "user" u ON u.id = e.user_id LEFT JOIN apikey k ON k.id = e.actor_id)
UNION ALL
SELECT at, operator, 'langflow-ha', command, subject, NULL, 'succeeded' FROM langflow_ha_command
WHERE at >= %(since)s AND %(user)s IS NULL AND strpos(subject, %(about)s) > 0
ORDER BY time DESC LIMIT %(limit)s
"""
_ID = "SELECT substring(%(text)s FROM '^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$') AS id"


def events(cursor: Any, about: str, user: str, since: str, limit: int) -> list[Row]:
    """Return the newest changes, optionally only those `about` a name or ID, or those of a `user`."""
    ids = {"user": optional_id(cursor, "user", user), **rows(cursor, _ID, text=about)[0]}
    return rows(cursor, _EVENTS, about=about, since=since, limit=limit, **ids)
