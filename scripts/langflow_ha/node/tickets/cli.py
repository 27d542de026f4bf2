"""usage: tickets SECRETS < REQUEST

Carry out one request in one transaction, and print the answer. Both are JSON.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

from langflow_ha.node.lib.database import Connection
from langflow_ha.node.tickets import identities, shares, teams
from langflow_ha.node.tickets.names import RefusedError, Row, rows

_TIMEOUT = 30.0
VERBS: dict[str, Callable[..., list[Row]]] = {
    "list-shares": shares.listed,
    "share": shares.add,
    "withdraw": shares.remove,
    "confirm": shares.confirm,
    "approve": shares.approve,
    "list-teams": teams.listed,
    "create-teams": teams.create,
    "delete-teams": teams.delete,
    "change-members": teams.change,
    "fill-teams": teams.fill,
    "list-identities": identities.listed,
    "link": identities.link,
    "unlink": identities.unlink,
}
_READY = "SELECT to_regclass('langflow_ha_share') IS NOT NULL AND to_regclass('authz_team_member_grant') IS NOT NULL AS ready"


def execute(url: str, verb: str, *, preview: bool = False, **arguments: object) -> dict[str, Any]:
    """Return `rows`, or why the request was `refused`. A preview does the same, and rolls it back. Raises OSError."""
    with Connection(url, _TIMEOUT).cursor() as cursor:
        if not rows(cursor, _READY)[0]["ready"]:
            return {"refused": "sharing needs LangFlow 1.13, started by this kit; run site.yml"}
        cursor.execute("BEGIN")
        try:
            answer: dict[str, Any] = {"rows": VERBS[verb](cursor, **arguments)}
        except RefusedError as error:
            answer = {"refused": str(error)}
        cursor.execute("ROLLBACK" if preview or "refused" in answer else "COMMIT")
    return answer


def main() -> int:
    """Return the exit code."""
    try:
        url = json.loads(Path(sys.argv[1]).read_bytes())["database"]
        print(json.dumps(execute(url, **json.load(sys.stdin))))
    except OSError as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    raise SystemExit(main())
