"""The work on the files: copy them, move deleted ones aside, and keep those that only this site has."""

from __future__ import annotations

import json
import os
import sys
import tempfile
import uuid
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import date
from http import HTTPStatus
from pathlib import Path

from langflow_ha.node.site_files import decide
from langflow_ha.node.site_files.config import KEY_FILES, Config, Store
from langflow_ha.node.site_files.endpoints import Endpoints
from langflow_ha.node.site_files.rclone import IncompleteError, Rclone, in_share

DELETED = ".langflow-ha-deleted"
PROBE = ".langflow-ha-probe-"
LOCAL = (*KEY_FILES, "alembic/**", f"{DELETED}/**", f"{PROBE}*")
"""Paths that are local to each site. LangFlow writes its migration log to alembic/."""
FILTER = tuple(f"--exclude=/{name}" for name in LOCAL)
NO_UPLOADS = ("--exclude=/*", "--exclude=/profile_pictures/**", "--exclude=/migrations/**")
"""LangFlow puts these into an empty share when it starts."""


def run(config: Config, work: Callable[[Rclone], None], refusal: Callable[[], str]) -> None:
    """Do the work on the first LangFlow's files and on each tenant's, and raise `IncompleteError` at the end if any failed."""
    failed = []
    for name, one in config.instances().items():
        try:
            _run_one(one, name, work, refusal)
        except IncompleteError as error:
            if refusal():
                raise
            failed.append(f"tenant {name}: {error}" if name else str(error))
    if failed:
        raise IncompleteError("; ".join(failed))


def _run_one(
    config: Config, tenant: str, work: Callable[[Rclone], None], refusal: Callable[[], str]
) -> None:
    """Do the work with the live endpoints in turn until it succeeds. Nothing is done if both sites use the same storage."""
    if reason := refusal():
        raise IncompleteError(reason)
    if not config.directory and _bucket(config.own) == _bucket(config.peer):
        return
    endpoints = Endpoints(config)
    peers = endpoints.alive(config.peer.endpoints)
    owns = [""] if config.directory else endpoints.alive(config.own.endpoints)
    if not peers or not owns:
        errors = "; ".join(f"{url}: {error}" for url, error in endpoints.errors.items())
        raise IncompleteError(
            f"no endpoint of {'this' if peers else 'the other'} site answers ({errors})"
        )
    for turn in range(max(len(owns), len(peers))):
        own, peer = owns[turn % len(owns)], peers[turn % len(peers)]
        used = [url for url in (own, peer) if url]
        try:
            if turn and endpoints.alive(used) != used:
                continue
            if config.directory and _same_share(config, endpoints, peer):
                return
            with endpoints.watch(used) as silent:
                work(Rclone(config, own, peer, lambda: refusal() or _silence(silent()), tenant))
            return
        except IncompleteError as error:
            if refusal():
                raise
            print(f"{' and '.join(used)}: {error}", file=sys.stderr)
    raise IncompleteError("every endpoint failed")


def _bucket(store: Store) -> tuple[set[str], str]:
    return {url.rstrip("/") for url in store.endpoints}, store.bucket


def _silence(endpoints: list[str]) -> str:
    return f"{endpoints[0]} stopped answering" if endpoints else ""


def _same_share(config: Config, endpoints: Endpoints, peer: str) -> bool:
    """Tell whether the other site sees a new file in this site's share. Copying a file onto itself would empty it."""
    name = f"/{PROBE}{uuid.uuid4()}"
    in_share(config, "touch", config.directory + name)
    try:
        status = endpoints.status(peer, name)
    finally:
        in_share(config, "rm", "-f", config.directory + name)
    if status not in (HTTPStatus.OK, HTTPStatus.NOT_FOUND):
        raise IncompleteError("the file server cannot read its share")
    return status == HTTPStatus.OK


def copy(rclone: Rclone) -> None:
    """Copy the other site's new and changed files. Nothing is deleted."""
    rclone("copy", *FILTER, rclone.peer, rclone.own)


@contextmanager
def _differences(rclone: Rclone, action: str, *command: str) -> Iterator[tuple[str, int]]:
    """Yield the option that selects the files which a command would `copy` or `delete`, and their number."""
    with tempfile.TemporaryDirectory() as work:
        log, names = Path(work, "log"), Path(work, "names")
        log.touch()
        # A dry run compares as a pass does.
        # `rclone check` ignores times, and --compare-dest makes a request for each file.
        dry_run = ("--dry-run", "--use-json-log", f"--log-file={log}")
        try:
            rclone(command[0], *dry_run, *FILTER, *command[1:], outside=True)
        except IncompleteError:
            with log.open(encoding="utf-8") as lines:
                sys.stderr.writelines(deque(lines, maxlen=3))
            raise
        count = 0
        with log.open(encoding="utf-8") as lines, names.open("w", encoding="utf-8") as out:
            for entry in (json.loads(line) for line in lines if line.startswith("{")):
                if entry.get("skipped") == action:
                    out.write(f"{entry['object']}\n")
                    count += 1
        yield f"--files-from-raw={names}", count


def move_deleted(
    rclone: Rclone, today: date, days: int, held: dict[str, int], confirmed: str | None
) -> None:
    """Move the files that the other site no longer has into today's directory, and delete expired directories.

    If that site may have lost them, they are only counted in `held`, unless their tenant is `confirmed`.
    """
    tenant, deleted_directory = rclone.tenant, f"{rclone.own}/{DELETED}"
    present = json.loads(rclone("size", "--json", *FILTER, *NO_UPLOADS, rclone.peer))["count"]
    with _differences(rclone, "delete", "sync", rclone.peer, rclone.own) as (only, lacking):
        if tenant != confirmed and decide.looks_emptied(present, lacking, held[tenant]):
            held[tenant] = lacking
            option = f" --tenant {tenant}" if tenant else ""
            if lacking:
                print(
                    f"The other site has {present} files and lacks {lacking} of this site's, which stay. "
                    f"If users deleted them, run `langflow-ha-site-files confirm-deleted{option}`.",
                    file=sys.stderr,
                )
            return
        if lacking:
            # Only the counted files, even if the source is emptied now.
            aside = f"--backup-dir={deleted_directory}/{today}"
            rclone("sync", only, aside, rclone.peer, rclone.own)
    held[tenant] = 0
    found = rclone(
        "lsf", "-R", "--max-depth=2", "--dirs-only", f"--include=/{DELETED}/*/**", rclone.own
    )
    names = [Path(line).name for line in found.splitlines() if line.startswith(DELETED)]
    for name in decide.expired(names, today, days):
        rclone("delete", "--rmdirs", f"--include=/{name}/**", deleted_directory)


def keep(rclone: Rclone, directory: Path) -> None:
    """Copy the files that the other site lacks, or has in another version, into a local directory. A tenant's go into `tenants/NAME` there."""
    if rclone.tenant:
        directory = directory / "tenants" / rclone.tenant
    with _differences(rclone, "copy", "copy", rclone.own, rclone.peer) as (only, _):
        rclone("copy", only, "--no-traverse", rclone.own, str(directory), outside=True)


def measure(directory: Path) -> dict[str, int]:
    """Return the number and the total size of the files below a directory."""
    total = {"files": 0, "bytes": 0}
    for parent, _, names in os.walk(directory):
        total["files"] += len(names)
        total["bytes"] += sum(Path(parent, name).stat().st_size for name in names)
    return total
