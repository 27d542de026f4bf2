"""Time the flow report on a scratch SQLite database. Runs alone, with LangFlow's interpreter and settings.

usage: flow_report_node.py FLOW.json COUNT
"""

from __future__ import annotations

import json
import os
import resource
import sqlite3
import subprocess
import sys
import tempfile
from contextlib import closing
from pathlib import Path

SCHEMA = """
CREATE TABLE user (id text PRIMARY KEY, username, is_superuser);
CREATE TABLE flow (id text PRIMARY KEY, name, user_id text, is_component, data);
"""


def graph(document: str, number: int) -> str:
    """Every second flow has an outdated component, and every hundredth a removed one."""
    data = json.loads(document)["data"]
    first = data["nodes"][0]["data"]
    if number % 2:
        first["node"]["template"]["code"]["value"] += f"# {number}\n"
        first["node"]["metadata"] = {}
    if number % 100 == 0:
        first["type"] = "Removed"
    return json.dumps(data)


def main(flow: str, count: str) -> None:
    """Print the CPU time of all processes and the peak memory of the largest."""
    document = Path(flow).read_text("utf-8")
    with tempfile.NamedTemporaryFile() as file:
        with closing(sqlite3.connect(file.name)) as database, database:
            database.executescript(SCHEMA)
            users = ((n, f"user {n}") for n in range(50))
            flows = ((n, f"flow {n}", n % 50, graph(document, n)) for n in range(int(count)))
            database.executemany("INSERT INTO user VALUES (?, ?, 0)", users)
            database.executemany("INSERT INTO flow VALUES (?, ?, ?, 0, ?)", flows)
        output = subprocess.check_output(
            [sys.executable, "-I", "/usr/local/bin/langflow-ha-node", "flow-report"],
            env=os.environ | {"LANGFLOW_DATABASE_URL": f"sqlite:///{file.name}"},
        )
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    summary = json.loads(output)["summary"]
    print(json.dumps([int(count), used.ru_utime + used.ru_stime, used.ru_maxrss / 1024, summary]))


if __name__ == "__main__":
    main(*sys.argv[1:])
