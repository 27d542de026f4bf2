"""Read flows from PostgreSQL or SQLite with plain SQL, because the new release's models expect its own schema."""

import sqlite3
from typing import Any
from urllib.parse import quote

import psycopg2

from langflow_ha.node.flow_report.model import Flow, ReportError

MAX_CHARACTERS = 32 * 2**20
"""LangFlow's validation makes several copies of a graph."""
# The join omits LangFlow's templates, which have no owner.
FLOWS = """
SELECT flow.id, substr(flow.name, 1, 100), substr(owner.username, 1, 200), owner.is_superuser
FROM flow JOIN "user" owner ON owner.id = flow.user_id WHERE flow.is_component IS NOT TRUE
"""
GRAPH = "SELECT substr(CAST(data AS text), 1, %s) FROM flow WHERE id = %s"
ERRORS = (sqlite3.Error, psycopg2.Error)


class UnreadableError(Exception):
    """One flow cannot be read."""


class Store:
    """Reads one graph at a time and keeps no transaction open."""

    def __init__(self, url: str) -> None:
        self._connection: Any
        self._sqlite = url.startswith("sqlite")
        try:
            if self._sqlite:
                path = quote(url.partition(":///")[2])
                self._connection = sqlite3.connect(f"file:{path}?mode=ro", uri=True)
                self._connection.text_factory = lambda text: text.decode(errors="replace")
            else:
                self._connection = psycopg2.connect(url, client_encoding="UTF8")
                self._connection.autocommit = True
            rows = self._query(FLOWS)
        except ERRORS as error:
            raise ReportError(f"cannot list the flows: {error}") from error
        self.flows = [Flow(str(row[0]), str(row[1]), str(row[2]), bool(row[3])) for row in rows]

    def _query(self, statement: str, *values: object) -> list[Any]:
        cursor = self._connection.cursor()
        cursor.execute(statement.replace("%s", "?") if self._sqlite else statement, values)
        return list(cursor.fetchall())

    def graph(self, flow: Flow) -> str:
        """Return JSON text. A flow that has been deleted meanwhile is empty."""
        try:
            rows = self._query(GRAPH, MAX_CHARACTERS + 1, flow.id)
        except ERRORS as error:
            if not self._sqlite and self._connection.closed:
                raise ReportError(f"lost the database connection: {error}") from error
            raise UnreadableError(f"the database cannot read it: {error}") from error
        text: str = rows[0][0] if rows and rows[0][0] else "null"
        if len(text) > MAX_CHARACTERS:
            raise UnreadableError(f"it is larger than {MAX_CHARACTERS >> 20} MiB")
        return text

    def close(self) -> None:
        self._connection.close()
