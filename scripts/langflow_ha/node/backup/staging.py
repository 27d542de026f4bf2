"""Both ends of a staging copy. Production writes its newest backup to standard output, and the staging site reads that.

The staging site therefore needs no access to production's backups. The stream is a tar archive with three directories for each
LangFlow. Its dumps are not compressed, so that the controller can exchange what LangFlow has encrypted.
"""

from __future__ import annotations

import json
import shutil
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from langflow_ha.inside.state.staging import SCRIPT
from langflow_ha.node.backup import disk_space, restore, tenant_restore
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.config import Config, Tenant
from langflow_ha.node.backup.decide import lacking, release
from langflow_ha.node.backup.model import BackupError, Kind
from langflow_ha.node.backup.postgres import Scratch, cleared, live
from langflow_ha.node.backup.repository import USER, Target
from langflow_ha.node.backup.sources import Files

VECTOR_DATABASE = "langflow_kb"
DUMPS = ("application", "vectors")
END = "end"
"""The archive's last member, without which it is incomplete."""
DUMP_FACTOR = 3
"""An uncompressed dump can be larger than its database, whose long values are compressed."""


def _instances(catalog: Catalog, tenants: Sequence[str]) -> Iterator[tuple[Tenant, Catalog]]:
    """Yield the first LangFlow, as a tenant without a name, and the named tenants."""
    database = catalog.config.database
    yield Tenant("", database.login, database.application, VECTOR_DATABASE, None), catalog
    for tenant in map(catalog.config.find_tenant, tenants):
        yield tenant, catalog.of(tenant)


@contextmanager
def _workplace(catalog: Catalog) -> Iterator[Path]:
    """Yield an empty directory, which only root and postgres can enter."""
    directory = catalog.config.work / "staging-copy"
    with restore.only_one(catalog):
        shutil.rmtree(directory, ignore_errors=True)
        directory.mkdir(mode=0o700)
        shutil.chown(directory, USER, USER)
        try:
            yield directory
        finally:
            shutil.rmtree(directory)


def _tar(directory: Path, *arguments: str) -> None:
    """tar uses this program's standard input or output."""
    done = subprocess.run(
        ["tar", "-C", str(directory), *arguments], stderr=subprocess.PIPE, text=True, check=False
    )
    if done.returncode:
        raise BackupError(f"the transfer broke off: {done.stderr.strip()}")


def offer(catalog: Catalog) -> dict[str, Any]:
    """Describe the newest backup, or raise BackupError if this node cannot restore it."""
    config, chosen = catalog.config, restore.plan(catalog, Target(), "")
    instances = _instances(catalog, [tenant.name for tenant in config.tenants])
    files = sum(
        restore.snapshot_at(one.snapshots.saved(), Kind.FILES, None, "").size
        for _, one in instances
    )
    size = DUMP_FACTOR * chosen.backup.size + files
    if refusals := [
        *chosen.refusals,
        *lacking(size, disk_space.spare(config.work), str(config.work)),
    ]:
        raise BackupError("; ".join(refusals))
    return {
        "site": config.site,
        "repository": catalog.snapshots.identity(),
        "langflow": config.langflow_version,
        "postgresql": config.database.version,
        "tenants": [tenant.name for tenant in config.tenants],
        "bytes": size,
    }


def refusals(offered: Mapping[str, Any], config: Config, repository: str, free: int) -> list[str]:
    """Return why a staging site cannot take what production offers. Pure."""
    found = lacking(2 * offered["bytes"], free, str(config.work))
    if offered["repository"] == repository:
        found.append(
            f"this site writes to the backups of {offered['site']}: give it a backup_directory or bucket of its own"
        )
    for name, own in (
        ("langflow", config.langflow_version),
        ("postgresql", config.database.version),
    ):
        if release(offered[name]) > release(own):
            found.append(
                f"{name}_version is {own} here, and must be at least {offered[name]}, as at {offered['site']}"
            )
    return found


def accept(catalog: Catalog, offered: Mapping[str, Any]) -> list[str]:
    """Return the tenants that both sites have, or raise BackupError."""
    config = catalog.config
    if found := refusals(
        offered, config, catalog.snapshots.identity(), disk_space.spare(config.work)
    ):
        raise BackupError("; ".join(found))
    return [tenant.name for tenant in config.tenants if tenant.name in offered["tenants"]]


def send(catalog: Catalog, tenants: Sequence[str]) -> None:
    """Restore the newest backup beside the running database, and write the archive."""
    database, chosen = catalog.config.database, restore.plan(catalog, Target(), "")
    directory = Path(f"{database.data_directory}.copy{restore.STAGED}")
    scratch = Scratch(catalog.repository, directory, catalog.config.scratch_port, catalog.run)
    with _workplace(catalog) as work:
        members = []
        with cleared(scratch):
            scratch.remove()
            scratch.prepare()
            scratch.fill(chosen.target, chosen.backup.label)
            scratch.recover()
            for tenant, _ in _instances(catalog, tenants):
                for name, kind in zip(tenant.databases, DUMPS, strict=True):
                    members.append(into := f"{kind}@{tenant.name}")
                    options = ("--format=directory", "--compress=0", "--no-sync")
                    tenant_restore.dump(
                        scratch.server, tenant, name, work / into, database.bin_directory, *options
                    )
        # After the rows, so that the files are at least as new.
        for tenant, one in _instances(catalog, tenants):
            members.append(into := f"files@{tenant.name}")
            (work / into).mkdir()
            restore.newest_files(one, work / into)
        (work / END).touch()
        _tar(work, "--create", "--file=-", *members, END)


def receive(catalog: Catalog, tenants: Sequence[str]) -> dict[str, Any]:
    """Load the archive into staged databases, add its files, and return what was stopped in each LangFlow."""
    database, stopped = catalog.config.database, {}
    server = live(database, catalog.run)
    with _workplace(catalog) as work:
        _tar(work, "--extract", "--file=-", "--no-same-owner")
        if not (work / END).exists():
            raise BackupError("the transfer broke off")
        for tenant, one in _instances(catalog, tenants):
            dumps = [work / f"{kind}@{tenant.name}" for kind in DUMPS]
            for file in (*dumps, *(file for dump in dumps for file in dump.iterdir())):
                shutil.chown(file, USER, USER)
            (report,) = tenant_restore.load(server, tenant, dumps, database.bin_directory, SCRIPT)
            stopped[tenant.name] = json.loads(report)
            Files(one.config, catalog.run).put_back(work / f"files@{tenant.name}")
    return stopped


def swap(catalog: Catalog, tenants: Sequence[str]) -> list[str]:
    """Put the staged databases in place, and return the new names of the replaced ones."""
    server = live(catalog.config.database, catalog.run)
    return [
        name
        for tenant, _ in _instances(catalog, tenants)
        for name in tenant_restore.swap(server, tenant)
    ]
