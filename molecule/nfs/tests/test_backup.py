"""Backup and restore of LangFlow's files on a share with root_squash."""

from __future__ import annotations

import shlex

from ..lib.machines import CLIENTS, FILE_BYTES, Machines

CODE = "/usr/local/bin/langflow-ha-node"
COPY = "/var/lib/langflow-ha-backup/files"
FILES = f"""\
from pathlib import Path
from types import SimpleNamespace
from langflow_ha.node.backup.shell import run
from langflow_ha.node.backup.sources import Files
config = SimpleNamespace(
    files_store=None, files_directory="/srv/langflow/files", files_owner_id=860, work=Path("{COPY}").parent, tenant=""
)
Files(config, run)."""
"""The part of `langflow-ha-backup` that uses the share. The whole tool needs a database, which these machines lack."""

TIMEOUT_S = 180.0


def keeper(machines: Machines, name: str, what: str) -> None:
    """Run one step of the backup tool as root, as its timer does."""
    command = f"PYTHONPATH={CODE} python3 -c {shlex.quote(f'{FILES}{what}()')}"
    machines.shell(name, command, TIMEOUT_S)


def test_files_are_saved_and_brought_back(machines: Machines) -> None:
    saver, other = CLIENTS
    digest = machines.put(other, "to-be-saved", b"s" * FILE_BYTES)
    machines.shell(saver, "! cat /srv/langflow/files/to-be-saved")
    keeper(machines, saver, "gather")
    assert machines.shell(saver, f"sha256sum {COPY}/to-be-saved").split()[0] == digest

    machines.put(other, "to-be-saved", b"overwritten")
    keeper(machines, saver, "put_back")
    assert machines.get(other, "/to-be-saved") == digest
