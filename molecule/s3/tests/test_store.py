"""LangFlow and the backups on an object store other than MinIO, checked through LangFlow's API and in the buckets."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any
from xml.etree import ElementTree

import httpx
import pytest
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.dev.lab.model import Lab

from ..lib.store import NAMESPACE, Account, ask, container_name, run

ADMIN = "/usr/local/lib/langflow-ha/langflow-admin"
NODE = "n1"
PATIENCE_S = 300.0
TRUNCATED = 'truncate -s $(($(stat -c %s "$0") / 2)) "$0"'
ALTERED = (
    'printf altered | dd of="$0" bs=1 seek=$(($(stat -c %s "$0") / 2)) conv=notrunc status=none'
)


def on_node(lab: Lab, *command: str) -> str:
    code, output = Engine().execute(lab.node(NODE).container, *command)
    assert code == 0, f"{command}: {output}"
    return output


def listed(lab: Lab, account: Account, element: str, query: str = "?list-type=2") -> list[str]:
    """Return the keys in a bucket, from the object store's own listing."""
    found = ElementTree.fromstring(ask(lab, account, query))
    return [str(entry.findtext(f"{NAMESPACE}Key")) for entry in found.iter(f"{NAMESPACE}{element}")]


def objects(lab: Lab, account: Account, name: str) -> list[str]:
    return [key for key in listed(lab, account, "Contents") if key.endswith(name)]


@pytest.fixture
def upload(lab: Lab, files: Account, user: httpx.Client) -> Iterator[Any]:
    """Upload a file, and delete it after the test."""
    ids: list[str] = []

    def upload(name: str, content: bytes) -> str:
        answer = user.post("/api/v2/files", files={"file": (name, content)})
        assert answer.status_code == 201, answer.text
        ids.append(str(answer.json()["id"]))
        return ids[-1]

    yield upload
    for file in ids:
        user.delete(f"/api/v2/files/{file}")


def test_langflow_finds_the_store_fit_for_production(lab: Lab) -> None:
    report = on_node(lab, ADMIN, "preflight")
    storage = next(line for line in report.splitlines() if "storage" in line.lower())
    assert "langflow" in storage, report


def test_a_file_goes_in_comes_back_and_goes(
    lab: Lab, files: Account, user: httpx.Client, upload: Any
) -> None:
    content = os.urandom(3_000_000)
    file = upload("round.bin", content)
    (key,) = objects(lab, files, "round.bin")
    assert key.startswith("files/")
    assert file in {entry["id"] for entry in user.get("/api/v2/files").json()}
    assert user.get(f"/api/v2/files/{file}").content == content
    assert user.delete(f"/api/v2/files/{file}").status_code == 200
    assert objects(lab, files, "round.bin") == []
    # The bucket is versioned, so a deleted file can be recovered.
    assert key in listed(lab, files, "Version", "?versions")


def test_a_stranger_gets_nothing(lab: Lab, files: Account, backups: Account) -> None:
    """The backup key gives no access to the files bucket."""
    stranger = Account(files.bucket, backups.access_key, backups.secret_key)
    with pytest.raises(RuntimeError, match="403"):
        ask(lab, stranger, "?list-type=2")


def told(lab: Lab) -> dict[str, Any]:
    found: dict[str, Any] = json.loads(on_node(lab, "langflow-ha-backup", "list"))
    return found


def test_every_kind_of_backup_is_in_the_bucket(lab: Lab, backups: Account) -> None:
    for job in ("full", "files", "uploads", "flows", "config"):
        on_node(lab, "systemctl", "start", f"langflow-ha-backup-run@{job}.service")
    on_node(lab, "langflow-ha-backup", "check")
    kinds = {backup["kind"] for backup in told(lab)["backups"]}
    assert kinds == {"database", "files", "uploads", "flows", "config"}
    tops = {key.partition("/")[0] for key in listed(lab, backups, "Contents")}
    assert tops == {"pgbackrest", "restic"}


def test_the_newest_backup_of_the_database_restores_row_for_row(lab: Lab) -> None:
    on_node(lab, "langflow-ha-backup", "rehearse")


@contextmanager
def damaged(lab: Lab, files: str, how: str) -> Iterator[str]:
    """Corrupt the last of these files in the object store until the block ends."""
    find = f"find /store/files/langflow-backup/pgbackrest -path '{files}' | sort | tail -n 1"
    path = run(lab, "sh", "-c", find).strip()
    run(lab, "sh", "-ec", f'cp "$0" /store/kept; {how}', path)
    try:
        yield path.partition("/backup/")[2].partition("/")[2] or path
    finally:
        # Write into the same file, because the object store keeps the object's metadata on it.
        run(lab, "sh", "-ec", 'cat /store/kept > "$0"', path)


def refused(lab: Lab, code: int, *command: str) -> str:
    """Run a backup command that must be refused, and return its output."""
    got, output = Engine().execute(lab.node(NODE).container, "langflow-ha-backup", *command)
    assert got == code, output
    return output


@pytest.mark.parametrize("how", [TRUNCATED, ALTERED])
def test_a_damaged_backup_is_refused_and_named(lab: Lab, user: httpx.Client, how: str) -> None:
    with damaged(lab, "*/backup/*/bundle/1", how) as file:
        said = refused(lab, 1, "stage", "--type", "immediate")
        assert "the backup is damaged. Choose an earlier one" in said
        assert "passphrase" not in said
        # For a truncated object, pgBackRest would retry each missing part three times with pauses,
        # which takes hours.
        if how == ALTERED:
            assert file in refused(lab, 3, "verify")
    on_node(lab, "langflow-ha-backup", "verify")
    assert user.get("/api/v1/flows/").status_code == 200


@pytest.mark.parametrize("how", [TRUNCATED, ALTERED])
def test_damaged_wal_is_not_taken_for_the_end_of_the_archive(lab: Lab, how: str) -> None:
    """PostgreSQL would end its recovery there, and lose all later changes."""
    on_node(lab, "langflow-ha-backup", "check")
    with damaged(lab, "*/archive/*/0*/0*.zst", how):
        on_node(lab, "langflow-ha-backup", "check")
        said = refused(lab, 1, "stage")
    assert "the restored database lacks the latest changes" in said


def test_a_lost_file_comes_back_from_the_backup(
    lab: Lab, files: Account, user: httpx.Client, upload: Any
) -> None:
    content = os.urandom(100_000)
    file = upload("lost.bin", content)
    on_node(lab, "langflow-ha-backup", "run", "files")
    (key,) = objects(lab, files, "lost.bin")
    ask(lab, files, f"/{key}", "--request", "DELETE")
    assert user.get(f"/api/v2/files/{file}").status_code >= 400
    on_node(lab, "langflow-ha-backup", "files")
    assert user.get(f"/api/v2/files/{file}").content == content


@contextmanager
def away(lab: Lab) -> Iterator[None]:
    """Cut the object store's power until the block ends."""
    engine = Engine()
    engine.run("kill", container_name(lab))
    try:
        yield
    finally:
        engine.run("start", container_name(lab))


def test_a_store_that_is_away_costs_files_alone(lab: Lab, user: httpx.Client, upload: Any) -> None:
    content = os.urandom(10_000)
    file = upload("before.bin", content)
    with away(lab):
        # LangFlow's S3 client retries for minutes, which must not block other requests.
        with suppress(httpx.ReadTimeout):
            refused = user.post("/api/v2/files", files={"file": ("while.bin", b"x")}, timeout=20)
            assert refused.status_code >= 500
        assert user.get("/health_check").status_code == 200
        assert user.get("/api/v1/flows/").status_code == 200
    end = time.monotonic() + PATIENCE_S
    while user.get(f"/api/v2/files/{file}").content != content:
        assert time.monotonic() < end, (
            "the file is still unreadable after the object store has returned"
        )
        time.sleep(1)
