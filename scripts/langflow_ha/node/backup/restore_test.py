"""The restore test: restore and recover a backup, then compare it with the expected contents."""

from __future__ import annotations

import json
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from langflow_ha.node.backup import checksums, disk_space, metrics, tenant_restore
from langflow_ha.node.backup.catalog import ALL_TESTS, LAST_TEST, Catalog
from langflow_ha.node.backup.model import BackupError
from langflow_ha.node.backup.postgres import Scratch, cleared
from langflow_ha.node.backup.repository import Target
from langflow_ha.node.backup.restore import plan
from langflow_ha.node.lib.files import write_atomically

ADMIN = "/usr/local/lib/langflow-ha/langflow-admin"
ENVIRONMENT = Path("/etc/langflow/langflow.env")
SCRATCH = "proof"
UNKNOWN = "No such command"
"""The error that LangFlow's CLI prints for a command that its version lacks."""


@dataclass(frozen=True, slots=True)
class Result:
    """The result of one restore test; `integrity` is "" if clean, None if not run, else the findings."""

    point: str
    backup: str
    tables: int
    rows: int
    size: int
    seconds: float
    differences: tuple[str, ...]
    integrity: str | None

    @property
    def passed(self) -> bool:
        """Whether all tables matched and the integrity check found nothing."""
        return not self.differences and not self.integrity

    def as_data(self, at: float) -> dict[str, Any]:
        """Return the result as a record, with its metrics."""
        return {
            "at": at,
            "passed": self.passed,
            "point": self.point,
            "backup": self.backup,
            "tables": self.tables,
            "rows": self.rows,
            "bytes": self.size,
            "seconds": round(self.seconds, 1),
            "differences": list(self.differences),
            "integrity": "not run: no LangFlow on this node, or one before 1.13, which has no such check"
            if self.integrity is None
            else self.integrity or "clean",
            "metrics": {
                "verify_timestamp_seconds": at,
                "verify_success": float(self.passed),
                "verify_restore_seconds": self.seconds,
                "verify_size_bytes": float(self.size),
            },
        }


def unfinished(point: str, reason: str, at: float) -> dict[str, Any]:
    """Return the record of a restore test that failed before the comparison, without measurements."""
    empty_result = Result(point, "", 0, 0, 0, 0.0, (reason,), None).as_data(at)
    measured = {"verify_timestamp_seconds": at, "verify_success": 0.0}
    return empty_result | {"integrity": "not run", "metrics": measured}


def run_test(catalog: Catalog, point: str, claimed: checksums.Checksums) -> Result:
    """Restore the newest backup to the restore point `point` in a scratch server and compare."""
    config = catalog.config
    directory = Path(config.database.data_directory).parent / SCRATCH
    scratch = Scratch(catalog.repository, directory, config.scratch_port, catalog.run)
    # Remove what a killed restore test left behind, before the free space is measured.
    scratch.remove()
    chosen = plan(catalog, Target("name", point), "")
    if chosen.refusals:
        raise BackupError("; ".join(chosen.refusals))
    disk_space.require(directory.parent, chosen.needed, "the restore test")
    with cleared(scratch):
        scratch.prepare()
        with metrics.stopwatch() as watch:
            scratch.fill(chosen.target, chosen.backup.label)
            scratch.recover()
        restored = checksums.now(scratch.server)
        (size,) = scratch.server.lines("SELECT sum(pg_database_size(oid))::bigint FROM pg_database")
        return Result(
            point=point,
            backup=chosen.backup.label,
            tables=len(restored),
            rows=sum(int(value.partition(":")[0]) for value in restored.values()),
            size=int(size),
            seconds=watch.seconds,
            differences=(
                *checksums.differences(claimed, restored),
                *tenant_restore.unreadable(scratch.server, config.tenants),
            ),
            integrity=run_integrity_check(catalog),
        )


def run_integrity_check(catalog: Catalog) -> str | None:
    """Run LangFlow's integrity check with its own settings, pointed at the scratch server.

    Returns None if this node has no LangFlow, or a version without the command (before 1.13).
    """
    if not ENVIRONMENT.exists() or not Path(ADMIN).exists():
        return None
    config = catalog.config
    text = ENVIRONMENT.read_text("utf-8")
    live_address = f"@127.0.0.1:{config.database.port}/"
    if live_address not in text:
        raise BackupError(
            f"{ENVIRONMENT} has no database URL with {live_address}, so the integrity check cannot be pointed at the restored database"
        )
    override = config.work / "integrity.env"
    scratch_address = f"@127.0.0.1:{config.scratch_port}/"
    write_atomically(override, text.replace(live_address, scratch_address), mode=0o600)
    try:
        done = catalog.run(
            [ADMIN, "--environment", str(override), "--low-priority", "check-integrity"]
        )
    finally:
        override.unlink()
    output = (done.out + done.error).strip()
    if done.code and UNKNOWN in output:
        return None
    return "" if done.code == 0 else output[-400:] or f"exit {done.code}"


def judge(catalog: Catalog, point: str, claimed: checksums.Checksums) -> dict[str, Any]:
    """Test the newest backup, then record and return the result.

    An exception is recorded as a failed test and re-raised.
    """
    try:
        data = run_test(catalog, point, claimed).as_data(time.time())
    except Exception as error:
        _record(catalog, unfinished(point, str(error) or type(error).__name__, time.time()))
        raise
    _record(catalog, data)
    return data


def _record(catalog: Catalog, data: dict[str, Any]) -> None:
    """Save a result as the latest one for the metrics, and append it to the history."""
    write_atomically(catalog.config.work / LAST_TEST, json.dumps(data))
    with (catalog.config.work / ALL_TESTS).open("a+b") as history:
        # A power cut can leave the last line unfinished.
        history.seek(max(history.tell() - 1, 0))
        start = b"" if history.read(1) in (b"", b"\n") else b"\n"
        history.write(start + json.dumps(data).encode() + b"\n")
