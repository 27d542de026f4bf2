"""What other systems use of an account, and so what stops when it is disabled."""

from __future__ import annotations

from typing import Any

# The column `webhook` is false until a flow is first edited.
_ALWAYS = """
SELECT 'webhook', name FROM flow WHERE user_id = %(user)s AND data::text ~ '"id": ?"Webhook'
UNION ALL SELECT 'public flow', name FROM flow WHERE user_id = %(user)s AND access_type = 'PUBLIC'
UNION ALL SELECT 'API key', coalesce(name, id::text) FROM apikey
  WHERE user_id = %(user)s AND is_active AND (expires_at > now()) IS NOT FALSE
"""
# LangFlow 1.12 has none.
_TRIGGERS = """
UNION ALL SELECT 'trigger', t.name || ' of ' || f.name FROM trigger t JOIN flow f ON f.id = t.flow_id
  WHERE t.user_id = %(user)s AND t.state = 'active'
"""


def entry_points(cursor: Any, user: str) -> list[dict[str, str]]:
    """Return the `kind` and `name` of each."""
    cursor.execute("SELECT to_regclass('trigger') IS NOT NULL")
    cursor.execute(f"{_ALWAYS}{_TRIGGERS * cursor.fetchone()[0]} ORDER BY 1, 2", {"user": user})
    return [{"kind": kind, "name": name} for kind, name in cursor]
