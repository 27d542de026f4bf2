"""What takes the space in LangFlow's database and file storage."""

from __future__ import annotations

from typing import Any

from langflow_ha.node.tickets.names import Row, rows

_LARGEST = """
(SELECT 'table' AS kind, relname::text AS name, pg_total_relation_size(relid) AS bytes FROM pg_stat_user_tables
  ORDER BY 3 DESC LIMIT %(limit)s)
UNION ALL
(SELECT 'files of', username, sum(size)::bigint FROM file JOIN "user" u ON u.id = user_id GROUP BY 2 ORDER BY 3 DESC LIMIT %(limit)s)
UNION ALL
(SELECT 'deleted files of', username, sum((content::json ->> 'size')::bigint)::bigint
  FROM langflow_ha_deleted d JOIN "user" u ON u.id = owner WHERE kind = 'file' AND NOT EXISTS (SELECT FROM file WHERE id = d.id)
  GROUP BY 2 ORDER BY 3 DESC LIMIT %(limit)s)
UNION ALL
(SELECT 'knowledge bases of', username, sum(size_bytes)::bigint FROM knowledge_base JOIN "user" u ON u.id = user_id
  GROUP BY 2 ORDER BY 3 DESC LIMIT %(limit)s)
ORDER BY bytes DESC
"""


def largest(cursor: Any, limit: int) -> list[Row]:
    """Return the largest of each kind."""
    return rows(cursor, _LARGEST, limit=limit)
