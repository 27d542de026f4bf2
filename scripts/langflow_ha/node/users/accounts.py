"""Read and change LangFlow's table of users. The argument is JSON: `verb`, `users` and `operator`.

It runs in LangFlow's virtual environment with the service's settings (langflow-admin), so it needs no login.
LangFlow creates an account's first project and variables at its first login.
"""

from __future__ import annotations

import json
import os
import sys
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from datetime import UTC
from typing import Any

from langflow_ha.inside.state import commands
from langflow_ha.inside.state.accounts import KIT_ID
from langflow_ha.node.lib.entry_points import entry_points
from langflow_ha.node.lib.tokens import access_token

Row = Mapping[str, Any]

SELECT = """
SELECT id::text, username, password, is_active, is_superuser, last_login_at FROM "user" ORDER BY lower(username)
"""
INSERT = """
INSERT INTO "user" (id, username, password, is_active, is_superuser, create_at, updated_at, optins)
VALUES (%(id)s, %(username)s, %(password)s, true, false, now(), now(),
  '{"github_starred": false, "dialog_dismissed": false, "discord_clicked": false}')
ON CONFLICT DO NOTHING
"""
SET_ACTIVE = 'UPDATE "user" SET is_active = %s, updated_at = now() WHERE id = %s'
SET_PASSWORD = 'UPDATE "user" SET password = %s, updated_at = now() WHERE id = %s'  # noqa: S105
# The directory takes away only a role that it has given.
SET_ROLE = """
WITH appointed AS (DELETE FROM langflow_ha_directory_admin WHERE user_id = %(id)s)
UPDATE "user" SET is_superuser = %(superuser)s, updated_at = now() WHERE id = %(id)s AND is_superuser <> %(superuser)s
"""
REPAIR = """
UPDATE "user" SET username = %(username)s, password = %(password)s, is_active = true, is_superuser = true, updated_at = now()
WHERE id = %(id)s
"""
KEEP_DEFAULT_USER = """
UPDATE "user" SET last_login_at = now() WHERE username = 'langflow' AND last_login_at IS NULL
"""
REVOKE_KEYS = "UPDATE apikey SET is_active = false WHERE user_id = %s AND is_active"
KEYS = """
SELECT json_build_object('id', id, 'name', name, 'last_used', last_used_at::timestamptz,
  'state', CASE WHEN NOT is_active THEN 'revoked' WHEN expires_at < now() THEN 'expired' ELSE 'valid' END)
FROM apikey WHERE user_id = %s ORDER BY created_at, name
"""
CHANGED = ("added", "enabled", "disabled", "reset", "restored", "promoted", "demoted")
BCRYPT_BYTES = 72

KIT_NAME = "langflow-ha-kit"
RESERVED = "it is the kit's own account, which playbooks and drills keep in order"


def _hash(password: str) -> str:
    import bcrypt

    # As LangFlow's PasswordContext, whose import takes seconds.
    return str(bcrypt.hashpw(password.encode()[:BCRYPT_BYTES], bcrypt.gensalt(12)).decode())


def _matches(password: str, stored: str) -> bool:
    import bcrypt

    with suppress(ValueError):
        return bool(bcrypt.checkpw(password.encode()[:BCRYPT_BYTES], stored.encode()))
    return False


def _read(cursor: Any) -> list[Row]:
    cursor.execute(SELECT)
    columns = [column.name for column in cursor.description]
    return [dict(zip(columns, values, strict=True)) for values in cursor]


def _find(rows: Sequence[Row], name: str) -> Row | None:
    """Ignore case, as LangFlow does since 1.13. An older database may have both spellings."""
    similar = [row for row in rows if row["username"].lower() == name.lower()]
    return min(similar, key=lambda row: row["username"] != name, default=None)


def _is_administrator(row: Row) -> bool:
    return bool(row["username"].lower() == os.environ["LANGFLOW_SUPERUSER"].lower())


def _result(row: Row, result: str, **more: str) -> Row:
    return {"username": row["username"], "result": result, **more}


def _listed(row: Row) -> Row:
    login = row["last_login_at"]
    return {
        "id": row["id"],
        "username": row["username"],
        "active": row["is_active"],
        "superuser": row["is_superuser"],
        "kit": row["id"] == KIT_ID,
        "last_login": login and login.replace(tzinfo=login.tzinfo or UTC).isoformat(),
    }


def _hashed(cursor: Any, wanted: Sequence[Row]) -> list[Row]:
    """Return the users that do not exist, with their passwords' hashes. A long import asks for them in parts."""
    taken = {KIT_NAME, *(row["username"].lower() for row in _read(cursor))}

    def hashed(user: Row) -> Row:
        password = user.get("hash") or _hash(user["password"])
        return {"id": user["id"], "username": user["username"], "password": password}

    with ThreadPoolExecutor(os.cpu_count()) as cores:
        return list(cores.map(hashed, (u for u in wanted if u["username"].lower() not in taken)))


def _add(cursor: Any, wanted: Sequence[Row]) -> list[Row]:
    new = _hashed(cursor, wanted)
    # Hashing is slow, so the transaction begins after it.
    with cursor.connection:
        cursor.executemany(INSERT, new)
    after, results = defaultdict(list), []
    for each in _read(cursor):
        after[each["username"].lower()].append(each)
    for user in wanted:
        # The controller chose the ID. It still matches if another node wrote the row and its answer was lost.
        row = _find(after[user["username"].lower()], user["username"])
        if user["username"].lower() == KIT_NAME:
            results.append(_result(user, "refused", reason=RESERVED))
        elif not row:
            results.append(_result(user, "refused", reason="a similar name is taken"))
        elif row["id"] == user["id"]:
            results.append(_result(row, "added"))
        else:
            results.append(_result(row, "exists" if row["is_active"] else "exists, disabled"))
    return results


def _switch(cursor: Any, row: Row, *, active: bool, preview: bool) -> Row:
    if not active and _is_administrator(row):
        return _result(row, "refused", reason="it is langflow_superuser, which LangFlow needs")
    if row["is_active"] == active:
        return _result(row, "unchanged")
    if not preview:
        cursor.execute(SET_ACTIVE, (active, row["id"]))
    if active:
        return _result(row, "enabled")
    return {**_result(row, "disabled"), "stopped": entry_points(cursor, row["id"])}


def _set_role(cursor: Any, row: Row, *, superuser: bool, preview: bool) -> Row:
    if not superuser and _is_administrator(row):
        return _result(row, "refused", reason="it is langflow_superuser, which LangFlow needs")
    if not preview:
        cursor.execute(SET_ROLE, {"id": row["id"], "superuser": superuser})
    if row["is_superuser"] == superuser:
        return _result(row, "unchanged")
    return _result(row, "promoted" if superuser else "demoted")


def _reset(cursor: Any, row: Row, user: Row) -> Row:
    password, result = user["password"], "reset"
    if _is_administrator(row):
        if not user["generated"]:
            reason = "its password comes from the vault; restore that one by giving none, or see docs/secrets.md"
            return _result(row, "refused", reason=reason)
        password, result = os.environ["LANGFLOW_SUPERUSER_PASSWORD"], "restored"
    if _matches(password, row["password"]):
        # A generated password matches only if another node set it and its answer was lost.
        again = user["generated"] and not _is_administrator(row)
        return _result(row, "reset" if again else "unchanged")
    cursor.execute(SET_PASSWORD, (_hash(password), row["id"]))
    return _result(row, result)


def _with_keys(cursor: Any, row: Row, result: Row, *, revoke: bool) -> Row:
    """This follows the reset, so that none of the ended logins can add a key afterwards."""
    if result["result"] == "refused":
        return result
    if revoke:
        cursor.execute(REVOKE_KEYS, (row["id"],))
    cursor.execute(KEYS, (row["id"],))
    return {**result, "api_keys": [key for (key,) in cursor]}


def _set_password(cursor: Any, row: Row, password: str) -> Row:
    if _matches(password, row["password"]):
        return _result(row, "unchanged")
    cursor.execute(SET_PASSWORD, (_hash(password), row["id"]))
    return _result(row, "reset")


def _repair_kit(cursor: Any, password: str) -> Row:
    """Create the kit's account, or undo what keeps it from logging in."""
    other = _find([row for row in _read(cursor) if row["id"] != KIT_ID], KIT_NAME)
    if other:
        raise SystemExit(
            f"another account ({other['id']}) has the name {KIT_NAME}; rename or delete it"
        )
    kit = {"id": KIT_ID, "username": KIT_NAME, "password": _hash(password)}
    with cursor.connection:
        cursor.execute(INSERT, kit)
        cursor.execute(REPAIR, kit)
        # When LangFlow starts or stops, it deletes or resets a superuser of this name who has never logged in.
        if os.environ["LANGFLOW_SUPERUSER"] == "langflow":
            cursor.execute(KEEP_DEFAULT_USER)
    return _result(kit, "repaired")


def _change(cursor: Any, verb: str, user: Row) -> Row:
    rows = _read(cursor)
    by_id = (row for row in rows if row["id"] == user["username"].lower())
    if not (row := next(by_id, None) or _find(rows, user["username"])):
        return _result(user, "refused", reason="there is no such account")
    if row["id"] == KIT_ID:
        return _result(row, "refused", reason=RESERVED)
    if verb == "token":
        return _result(row, "signed", token=access_token(cursor, row["id"]))
    if verb == "set-password":
        return _set_password(cursor, row, user["password"])
    if verb == "reset-password":
        return _with_keys(cursor, row, _reset(cursor, row, user), revoke=bool(user.get("revoke")))
    if verb in ("promote", "demote"):
        return _set_role(cursor, row, superuser=verb == "promote", preview=user["preview"])
    return _switch(cursor, row, active=verb == "enable", preview=bool(user.get("preview")))


def _changed(users: Sequence[Row], results: Sequence[Row]) -> Iterator[str]:
    """Yield the subjects for the audit trail."""
    for user, done in zip(users, results, strict=False):
        keys = ", with all API keys" if user.get("revoke") and done["result"] != "refused" else ""
        if (keys or done.get("result") in CHANGED) and not user.get("preview"):
            yield f"user {done['username']}{keys}"


def main(verb: str, users: Sequence[Row], operator: str) -> None:
    """Print the result for each user as one line of JSON, without passwords."""
    import psycopg2

    try:
        with closing(psycopg2.connect(os.environ["LANGFLOW_DATABASE_URL"])) as connection:
            connection.autocommit = True
            cursor = connection.cursor()
            if verb == "list":
                results = [_listed(row) for row in _read(cursor)]
            elif verb == "hash":
                results = _hashed(cursor, users)
            elif verb == "add":
                results = _add(cursor, users)
            elif verb == "repair-kit":
                results = [_repair_kit(cursor, users[0]["password"])]
            else:
                results = [_change(cursor, verb, user) for user in users]
            commands.record(cursor, operator, f"users {verb}", _changed(users, results))
    except psycopg2.Error as error:
        # Later lines may quote a row with its password hash.
        raise SystemExit(str(error).partition("\n")[0]) from None
    print(json.dumps(results))


if __name__ == "__main__":
    main(**json.loads(sys.argv[1]))
