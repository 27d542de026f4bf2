"""What operators changed with the kit's commands. LangFlow's audit table takes only its own kinds of events."""

from collections.abc import Iterable
from typing import Any

TABLE = """
CREATE TABLE IF NOT EXISTS langflow_ha_command (
  at timestamptz NOT NULL, operator text NOT NULL, command text NOT NULL, subject text NOT NULL);
CREATE INDEX IF NOT EXISTS langflow_ha_command_at ON langflow_ha_command (at);
"""
# As long as LangFlow keeps its own events.
_RECORD = """
DELETE FROM langflow_ha_command WHERE ctid = ANY (ARRAY(
  SELECT ctid FROM langflow_ha_command WHERE at < now() - interval '90 days' FOR UPDATE SKIP LOCKED));
INSERT INTO langflow_ha_command SELECT clock_timestamp(), %s, %s, unnest(%s::text[])
"""


def record(cursor: Any, operator: str, command: str, subjects: Iterable[str]) -> None:
    """Add a row for each thing that a command has changed. A site of an earlier kit has no table."""
    cursor.execute("SELECT to_regclass('langflow_ha_command') IS NOT NULL")
    if cursor.fetchone()[0] and (changed := list(subjects)):
        cursor.execute(_RECORD, (operator, command, changed))
