"""Describe what an account has, and remove an account."""

from __future__ import annotations

import os
from typing import Any

from langflow_ha.inside.state.accounts import KIT_ID
from langflow_ha.node.lib.entry_points import entry_points
from langflow_ha.node.lib.http_client import request
from langflow_ha.node.lib.members import url_host
from langflow_ha.node.lib.tokens import access_token
from langflow_ha.node.tickets.names import RefusedError, Row, UnknownError, find, rows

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
# The first is the kit's, if the site has it yet.
_NEEDED = """
SELECT id::text FROM "user" WHERE id = %(kit)s OR lower(username) = lower(%(administrator)s) ORDER BY id <> %(kit)s
"""
_REQUEST_S = 60


def shown(cursor: Any, name: str) -> list[Row]:
    """Return names and numbers, and none of the user's content."""
    user = find(cursor, "user", name)["id"]
    return [rows(cursor, _ACCOUNT, user=user)[0] | {"entry_points": entry_points(cursor, user)}]


def remove(cursor: Any, name: str, *, erase: bool, preview: bool) -> list[Row]:
    """Ask LangFlow to erase an account, which it does in the background."""
    try:
        (user,) = shown(cursor, name)
    except UnknownError:
        return [{"user": name, "result": "no such user"}]
    needed = rows(cursor, _NEEDED, kit=KIT_ID, administrator=os.environ["LANGFLOW_SUPERUSER"])
    if {"id": user["id"]} in needed:
        raise RefusedError(f"the site needs the account {user['user']}")
    work = {name: user[name] for name in ("flows", "files")}
    work["knowledge_bases"] = len(user["knowledge_bases"])
    if any(work.values()) and not erase:
        has = ", ".join(f"{kind.replace('_', ' ')}: {n}" for kind, n in work.items() if n)
        raise RefusedError(
            f"{user['user']} still has work ({has}); run `users transfer` first, or add --erase to delete it for good"
        )
    if not preview:
        node = f"{url_host(os.environ['LANGFLOW_HOST'])}:{os.environ['LANGFLOW_PORT']}"
        headers = {"Authorization": f"Bearer {access_token(cursor, needed[0]['id'])}"}
        url = f"http://{node}/api/v1/users/{user['id']}"
        status, answer = request("DELETE", url, _REQUEST_S, headers=headers)
        if status >= 300:
            error = OSError if status >= 500 else RefusedError
            raise error(f"LangFlow answered {status}: {answer.decode(errors='replace')}")
    return [{"user": user["user"], **work, "result": "removed"}]
