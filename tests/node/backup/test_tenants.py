"""Tenants' snapshots stay apart from the first LangFlow's, and one tenant's failure stops no other."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from langflow_ha.node.backup import catalog as catalog_module
from langflow_ha.node.backup import create, restore, tenant_restore
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.model import BackupError
from langflow_ha.node.backup.postgres import live
from langflow_ha.node.backup.shell import Done

from tests.support.backup import STORE, FakeRun, configured

TENANTS = [
    {
        "name": name,
        "role": f"tenant_{name}",
        "database": f"tenant_{name}",
        "vector_database": f"tenant_{name}_kb",
        "files_store": STORE | {"bucket": f"tenant-{name}", "access_key": f"{name}-id"},
    }
    for name in ("acme", "beta")
]
REFUSED = Done(1, "", "access denied")


def snapshots(*tags: str) -> Done:
    """Return restic's listing of one snapshot for each tag, which is also its label."""
    listed = [
        {"short_id": tag, "tags": [tag], "time": f"2026-01-0{day}T00:00:00Z"}
        for day, tag in enumerate(tags, 1)
    ]
    return Done(0, json.dumps(listed), "")


def site(work: Path, answers: dict[str, Done]) -> tuple[Catalog, FakeRun]:
    run = FakeRun({"snapshots": snapshots(), "restore": Done(0, "{}", "")} | answers)
    ages = [{"kind": "files", "hours": 30}]
    return Catalog(configured(work, tenants=TENANTS, ages=ages), run), run


@pytest.mark.parametrize(
    ("job", "broken"), [("files", "store:tenant-acme"), ("flows", "--dbname=tenant_acme")]
)
def test_one_failure_fails_the_job_after_the_others_are_saved(
    tmp_path: Path, job: str, broken: str
) -> None:
    catalog, run = site(tmp_path, {broken: REFUSED})
    with pytest.raises(BackupError, match=f"^the {job} of tenant acme were not saved: .*denied$"):
        create.make(catalog, job)
    assert [(argv[4], argv[-1]) for argv in run.asked if "backup" in argv] == [
        (f"--tag={name}", str(tmp_path / name)) for name in (job, f"{job}.beta")
    ]
    assert {"--prune", f"--tag={job}", f"--tag={job}.beta"} <= set(run.asked[-1])


def test_each_tenant_is_read_with_its_own_login_and_keys(tmp_path: Path) -> None:
    catalog, run = site(tmp_path, {})
    create.make(catalog, "files")
    create.make(catalog, "flows")
    assert [argv[-2:] for argv in run.asked if argv[0] == "psql"][1:] == [
        [f"--username=tenant_{name}", f"--dbname=tenant_{name}"] for name in ("acme", "beta")
    ]
    assert [
        (argv[-2], environment["RCLONE_CONFIG_STORE_ACCESS_KEY_ID"])
        for argv, environment in zip(run.asked, run.environments, strict=True)
        if "sync" in argv
    ][1:] == [(f"store:tenant-{name}", f"{name}-id") for name in ("acme", "beta")]


def test_a_tenant_without_a_backup_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(catalog_module, "is_primary", lambda _: False)
    catalog, _ = site(tmp_path, {"snapshots": snapshots("files", "files.acme")})
    status = catalog.publish()
    counts = {state["kind"]: state["count"] for state in status["states"]}
    assert counts == {"files": 1, "files.acme": 1, "files.beta": 0}
    assert "there is no backup of the files.beta" in status["complaints"]
    written = (tmp_path / "langflow_ha_backup.prom").read_text()
    assert 'langflow_backup_last_success_timestamp_seconds{kind="files.beta"} 0\n' in written


def test_each_langflow_gets_only_its_own_snapshot(tmp_path: Path) -> None:
    catalog, _ = site(tmp_path, {"snapshots": snapshots("files", "files.acme")})
    planned = restore.site_files(
        catalog, lambda one: {"label": restore.planned_files(one, None, "").label}
    )
    assert planned == {
        "label": "files",
        "tenants": {
            "acme": {"label": "files.acme"},
            "beta": {"skipped": "there is no backup of the files at all"},
        },
    }
    with pytest.raises(BackupError, match="no backup of the files called"):
        restore.planned_files(catalog, None, "files.acme")


def test_the_restore_test_names_a_missing_database(tmp_path: Path) -> None:
    catalog, run = site(tmp_path, {"--dbname=tenant_beta_kb": Done(2, "", "does not exist")})
    found = tenant_restore.unreadable(live(catalog.config.database, run), catalog.config.tenants)
    assert found == ["tenant_beta_kb of tenant beta cannot be read: does not exist"]


def test_an_incomplete_copy_is_not_swapped_in(tmp_path: Path) -> None:
    scripts = []

    def run(_: Sequence[str], *, stdin: str = "", **__: Any) -> Done:
        scripts.append(stdin)
        rows = (
            f"tenant_acme_staged_restore|{tenant_restore.COMPLETE}\ntenant_acme_kb_staged_restore|"
        )
        return Done(0, rows, "")

    config = configured(tmp_path, tenants=TENANTS)
    with pytest.raises(BackupError, match="no complete copy"):
        tenant_restore.swap(live(config.database, run), config.find_tenant("acme"))  # type: ignore[arg-type]
    assert not any("RENAME" in script for script in scripts)
