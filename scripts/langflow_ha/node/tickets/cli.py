"""usage: langflow-admin script langflow-ha-node tickets < REQUEST

Carry out one request in one transaction, and print the answer as the last line. Both are JSON.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from inspect import signature
from typing import Any

from langflow_ha.inside.state import commands
from langflow_ha.node.lib.database import Connection
from langflow_ha.node.tickets import (
    audit,
    deleted,
    flows,
    identities,
    keys,
    runs,
    shares,
    space,
    teams,
    transfer,
    usage,
    users,
)
from langflow_ha.node.tickets.names import RefusedError, Row
from langflow_ha.node.tickets.storage import Storage

Verb = Callable[..., list[Row]]
_TIMEOUT = 30.0
LOOKUPS: dict[str, Verb] = {
    "list-shares": shares.listed,
    "list-teams": teams.listed,
    "list-identities": identities.listed,
    "list-flows": flows.listed,
    "find-flow": flows.named,
    "list-deleted": deleted.listed,
    "list-keys": keys.listed,
    "failed-runs": runs.failed,
    "show-run": runs.shown,
    "show-user": users.shown,
    "usage": usage.summed,
    "audit": audit.events,
    "space": space.largest,
}
CHANGES: dict[str, tuple[Verb, str]] = {
    "share": (shares.add, "shares add"),
    "withdraw": (shares.remove, "shares remove"),
    "confirm": (shares.confirm, "shares confirm"),
    "approve": (shares.approve, "shares approve"),
    "create-teams": (teams.create, "teams create"),
    "delete-teams": (teams.delete, "teams delete"),
    "change-members": (teams.change, "teams"),
    "fill-teams": (teams.fill, "users import"),
    "link": (identities.link, "users link"),
    "unlink": (identities.unlink, "users unlink"),
    "revoke-key": (keys.revoke, "keys revoke"),
    "restore": (deleted.restore, "restore"),
    "purge": (deleted.purge, "purge"),
    "transfer": (transfer.transfer, "users transfer"),
    "remove-user": (users.remove, "users remove"),
}
"""Each with its name in the audit trail. One that works outside the database also takes `storage` or `preview`."""
_NO_CHANGE = {"unchanged", "exists", "no such team", "no such share", "no such user", "stays"}
_UNDEFINED_TABLE = "42P01"


def _subjects(changed: list[Row]) -> Iterator[str]:
    for row in changed:
        if not _NO_CHANGE & {row.get("result"), row.get("state")}:
            named = (f"{k} {v}" for k, v in row.items() if v and isinstance(v, str) and k != "id")
            yield ", ".join(named)


def _carry_out(
    cursor: Any, verb: str, arguments: dict[str, object], operator: str, **offered: object
) -> list[Row]:
    if verb in LOOKUPS:
        # One process, so that the site's own queries keep the other cores.
        cursor.execute("SET LOCAL max_parallel_workers_per_gather = 0; SET LOCAL jit = off")
        return LOOKUPS[verb](cursor, **arguments)
    # A repetition waits for an attempt whose answer was lost. Copying files can take long.
    cursor.execute("SET LOCAL idle_in_transaction_session_timeout = 0")
    cursor.execute("SELECT pg_advisory_xact_lock(hashtext('langflow-ha ' || %s))", [verb])
    change, command = CHANGES[verb]
    wanted = {name: offered[name] for name in offered.keys() & signature(change).parameters}
    changed = change(cursor, **wanted, **arguments)
    commands.record(cursor, operator, command, _subjects(changed))
    return changed


def execute(
    url: str, verb: str, *, preview: bool = False, operator: str = "", **arguments: object
) -> dict[str, Any]:
    """Return `rows`, or why the request was `refused`. A preview does the same, and rolls it back. Raises OSError."""
    storage = Storage(preview=preview)
    with Connection(url, _TIMEOUT).cursor() as cursor:
        # PgBouncer drops the connection's own settings.
        cursor.execute(f"BEGIN; SET LOCAL statement_timeout = '{_TIMEOUT:g}s'")
        try:
            found = _carry_out(cursor, verb, arguments, operator, storage=storage, preview=preview)
            answer: dict[str, Any] = {"rows": found}
        except RefusedError as error:
            answer = {"refused": str(error)}
        except cursor.connection.ProgrammingError as error:
            if error.pgcode != _UNDEFINED_TABLE:
                raise
            answer = {"refused": "this needs LangFlow 1.13, started by this kit; run site.yml"}
        if preview or "refused" in answer:
            cursor.execute("ROLLBACK")
        else:
            cursor.execute("COMMIT")
            storage.committed()
    return answer


def _as_text(moment: datetime) -> str:
    return f"{moment.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}"


def main() -> int:
    """Return the exit code."""
    try:
        url = os.environ["LANGFLOW_DATABASE_URL"]
        print(json.dumps(execute(url, **json.load(sys.stdin)), default=_as_text))
    except OSError as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    raise SystemExit(main())
