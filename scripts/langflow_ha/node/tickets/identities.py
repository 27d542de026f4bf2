"""Link accounts to the identities of the provider for single sign-on."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from langflow_ha.node.tickets.names import RefusedError, Row, find, rows

# `external` is LangFlow's name for the one provider.
_LINKED = """
SELECT p.user_id::text, u.username, p.sso_user_id AS identity,
  EXISTS (SELECT FROM flow WHERE user_id = u.id) OR EXISTS (SELECT FROM file WHERE user_id = u.id)
    OR EXISTS (SELECT FROM knowledge_base WHERE user_id = u.id) OR EXISTS (SELECT FROM apikey WHERE user_id = u.id) AS used
FROM sso_user_profile p JOIN "user" u ON u.id = p.user_id
WHERE p.sso_provider = 'external' AND (p.sso_user_id = %(identity)s OR p.user_id = %(user)s)
"""
_LINK = """
INSERT INTO sso_user_profile (id, user_id, sso_provider, sso_user_id, created_at, updated_at)
VALUES (gen_random_uuid(), %(user)s, 'external', %(identity)s, now(), now())
ON CONFLICT (sso_provider, sso_user_id) DO UPDATE SET user_id = excluded.user_id, updated_at = now()
"""
_DISABLE = 'UPDATE "user" SET is_active = false, updated_at = now() WHERE id = %(user)s'
_LIST = """
SELECT u.username AS user, p.sso_user_id AS identity, p.email FROM sso_user_profile p JOIN "user" u ON u.id = p.user_id
WHERE p.sso_provider = 'external' ORDER BY 1
"""
_UNLINK = "DELETE FROM sso_user_profile WHERE (sso_provider, user_id) = ('external', %(user)s) RETURNING sso_user_id"


def listed(cursor: Any) -> list[Row]:
    """Return each linked account."""
    return rows(cursor, _LIST)


def _link(cursor: Any, user: Row, identity: str) -> str:
    linked = {r["user_id"]: r for r in rows(cursor, _LINKED, identity=identity, user=user["id"])}
    if own := linked.pop(user["id"], None):
        if own["identity"] == identity:
            return "unchanged"
        raise RefusedError(
            f"{user['name']} has the identity {own['identity']!r}; `users unlink` it first"
        )
    result = "linked"
    for other in linked.values():
        if other["used"]:
            raise RefusedError(
                f"{identity!r} signs in as {other['username']}, who has flows, files or API keys; "
                "export them, and `users unlink` that account first"
            )
        rows(cursor, _DISABLE, user=other["user_id"])
        result = f"linked, and the empty account {other['username']} disabled"
    rows(cursor, _LINK, user=user["id"], identity=identity)
    return result


def link(cursor: Any, pairs: Sequence[Sequence[str]]) -> list[Row]:
    """Each pair is a user and an identity. Raises RefusedError with every pair that cannot be linked."""
    results, errors = [], []
    for name, identity in pairs:
        try:
            user = find(cursor, "user", name)
            result = _link(cursor, user, identity)
            results.append({"user": user["name"], "identity": identity, "result": result})
        except RefusedError as error:
            errors.append(str(error))
    if errors:
        raise RefusedError("\n".join(errors))
    return results


def unlink(cursor: Any, name: str) -> list[Row]:
    """The identity's next sign-in makes a new account."""
    user = find(cursor, "user", name)
    done = rows(cursor, _UNLINK, user=user["id"])
    return [{"user": user["name"], "result": "unlinked" if done else "unchanged"}]
