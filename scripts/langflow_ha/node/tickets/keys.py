"""List and revoke API keys. LangFlow reads a key's row in every request, so a change counts at once on every node."""

from __future__ import annotations

from typing import Any

from langflow_ha.node.tickets.names import RefusedError, Row, optional_id, rows

_LIST = """
SELECT k.name AS key, u.username AS owner,
  CASE WHEN NOT k.is_active THEN 'revoked' WHEN k.expires_at < now() THEN 'expired'
    WHEN NOT u.is_active THEN 'owner disabled' ELSE 'valid' END AS state,
  k.created_at::timestamptz AS created, k.last_used_at::timestamptz AS last_used, k.id::text
FROM apikey k JOIN "user" u ON u.id = k.user_id
WHERE (%(owner)s IS NULL OR u.id = %(owner)s) AND %(key)s IN ('', k.id::text, k.name) AND %(digest)s IN ('', k.api_key_hash)
ORDER BY lower(u.username), k.created_at
"""
_REVOKE = "UPDATE apikey SET is_active = false WHERE id = %(id)s AND is_active RETURNING id"


def listed(cursor: Any, key: str = "", owner: str = "", digest: str = "") -> list[Row]:
    """`key` is a name or an ID, and `digest` the SHA-256 of a key's text."""
    return rows(cursor, _LIST, key=key, digest=digest, owner=optional_id(cursor, "user", owner))


def revoke(cursor: Any, key: str, owner: str, digest: str) -> list[Row]:
    """Revoke the one key that matches, or raise RefusedError."""
    found = listed(cursor, key, owner, digest)
    if not found:
        raise RefusedError(
            "no API key matches; `keys list` shows them, and a tenant's need --tenant"
        )
    # An earlier, revoked key of the same name leaves no doubt.
    found = [each for each in found if each["state"] != "revoked"] or found[-1:]
    if len(found) > 1:
        some = ", ".join(f"{each['id']} of {each['owner']}" for each in found[:5])
        raise RefusedError(f"{len(found)} API keys match, such as {some}; give --owner or the ID")
    result = "revoked" if rows(cursor, _REVOKE, id=found[0]["id"]) else "unchanged"
    return [
        {name: found[0][name] for name in ("key", "owner", "last_used", "id")} | {"result": result}
    ]
