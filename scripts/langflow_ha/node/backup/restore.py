"""Plan and run restores of the database, the files or one flow."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass, replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from langflow_ha.node.backup import decide, disk_space, metrics, timelines, upload_log
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.locks import held
from langflow_ha.node.backup.model import (
    REPLACED,
    Backup,
    BackupError,
    Kind,
    NoSnapshotError,
    NoSpaceError,
    Staged,
)
from langflow_ha.node.backup.postgres import Scratch, live
from langflow_ha.node.backup.repository import Target, backups
from langflow_ha.node.backup.sources import (
    Files,
    columns_here,
    find_flow,
    flow_file,
    home,
    local_copy,
    refuse_newer,
    write_flow,
    write_project,
)
from langflow_ha.node.backup.uploads import Recorder
from langflow_ha.node.lib.files import write_atomically
from langflow_ha.node.lib.json_rows import json_lines

STAGED = ".restored"


def parsed_time(text: str) -> float:
    """Parse a time into seconds since the epoch, and reject one without a UTC offset."""
    try:
        moment = datetime.fromisoformat(text)
    except ValueError:
        moment = None
    if moment is None or moment.tzinfo is None:
        raise BackupError(
            f"time {text!r} is not complete: write it with its offset from UTC, as in 2026-11-24 22:10:00+00:00"
        )
    return moment.timestamp()


@dataclass(frozen=True, slots=True)
class Plan:
    """The plan for a database restore."""

    backup: Backup
    target: Target
    directory: str
    free: int
    refusals: tuple[str, ...]
    timeline: int
    """The timeline that recovery follows."""
    doubts: tuple[str, ...] = ()
    """Possible problems that only the staged restore can confirm."""
    needed: int = 0
    """Bytes that the backup and the replayed WAL take on disk."""
    gaps: tuple[int, ...] = ()
    """Timelines that the restored database must not start."""
    timeline_given: bool = False

    def moment(self, recovered: Scratch) -> str:
        """Return the time of the recovered rows, as `Staged` has it."""
        if self.target.type == "time" or (
            self.target.type == "default" and not self.timeline_given
        ):
            return ""
        # pgBackRest cuts off the fraction of the second.
        end_of_backup = str(datetime.fromtimestamp(self.backup.at + 1, UTC))
        stopped = "" if self.target.type == "immediate" else recovered.stopped_at()
        return stopped or end_of_backup

    def as_data(self) -> dict[str, Any]:
        """Return the plan as data for Ansible."""
        return {
            "backup": asdict(self.backup),
            "target": asdict(self.target),
            "directory": self.directory,
            "free": self.free,
            "refusals": list(self.refusals),
            "timeline": self.timeline,
            "doubts": list(self.doubts),
        }


def _line(
    catalog: Catalog, info: Sequence[Mapping[str, Any]], at: float | None, timeline: int
) -> timelines.Line:
    """Return the timeline to follow: `timeline` if set, else the one for time `at` (None: now)."""
    found, timeline_starts = backups(info), catalog.repository.timeline_start_times(info)

    def line(number: int) -> timelines.Line:
        text = catalog.repository.history(info, number) if number in timeline_starts else ""
        return timelines.Line(number, timelines.forks(text))

    if timeline:
        timelines.refuse_unknown(timeline, found, timeline_starts)
        return line(timeline)
    newest = line(timelines.live(found, timeline_starts, None))
    if at is None:
        return newest
    target_timeline = timelines.towards(newest, timelines.live(found, timeline_starts, at))
    return newest if target_timeline == newest.timeline else line(target_timeline)


def plan(catalog: Catalog, target: Target, label: str, timeline: int = 0) -> Plan:
    """Choose the backup and collect the reasons to refuse the restore, without changing anything."""
    database = catalog.config.database
    at = parsed_time(target.value) if target.type == "time" else None
    info = catalog.repository.info()
    # An `immediate` restore stays on the backup's own timeline.
    line = (
        _line(catalog, info, at, timeline) if backups(info) and target.type != "immediate" else None
    )
    backup = decide.chosen(backups(info), target, at, label, line)
    if line:
        same = line.timeline == timelines.of(backup)
        target = replace(target, timeline="current" if same else str(line.timeline))
    data = Path(database.data_directory)
    free = shutil.disk_usage(data.parent).free
    refusals = decide.version_mismatches(
        backup, database.version, catalog.config.langflow_version, backups(info)
    )
    recovery_line = line or timelines.Line(timelines.of(backup))
    wal = {name: when for name, when in catalog.repository.wal().items() if recovery_line.has(name)}
    needed = backup.size + decide.replay_bytes(wal, backup, target)
    refusals += [
        f"{line} (older *.replaced-* directories there are from earlier restores, *.restored is from one that was interrupted)"
        for line in decide.lacking(needed, free, str(data.parent))
    ]
    blockers, warnings = decide.lost(wal, backup, target, at)
    refusals += blockers
    if line and target.type == "xid" and not timeline:
        refusals += timelines.ambiguous_xid_refusals(target.value, line, backup)
    directory = str(data) + STAGED
    timeline_starts = catalog.repository.timeline_start_times(info)
    return Plan(
        backup,
        target,
        directory,
        free,
        tuple(refusals),
        recovery_line.timeline,
        tuple(warnings),
        needed,
        timelines.gaps(backups(info), timeline_starts, recovery_line.timeline),
        bool(timeline),
    )


@contextmanager
def only_one(catalog: Catalog) -> Iterator[None]:
    """Hold this node's restore lock, which is released when the process exits."""
    with held(catalog.config.work / "stage.lock", wait=False) as free:
        if not free:
            raise BackupError(
                "another restore of the database is under way on this node: wait for its end "
                "(pgrep --full --list-full 'langflow-ha-node backup stage')"
            )
        yield


def stage(catalog: Catalog, chosen: Plan) -> Staged:
    """Restore and recover the database beside the running one.

    A bad backup fails here, while the cluster is still serving.
    """
    if chosen.refusals:
        raise BackupError("; ".join(chosen.refusals))
    scratch = Scratch(
        catalog.repository, Path(chosen.directory), catalog.config.scratch_port, catalog.run
    )
    with only_one(catalog):
        # A run that ended before the swap may have left a copy that is incomplete, outdated or for another target.
        scratch.remove()
        return _staged(scratch, chosen)


def _staged(scratch: Scratch, chosen: Plan) -> Staged:
    scratch.prepare()
    try:
        with metrics.stopwatch() as watch:
            scratch.fill(chosen.target, chosen.backup.label)
            with scratch.skipping(chosen.gaps):
                scratch.recover()
    except BaseException:
        scratch.remove()
        raise
    moment = chosen.moment(scratch)
    scratch.settle()
    return Staged(round(watch.seconds, 1), moment)


def refuse_timeline_conflict(catalog: Catalog) -> None:
    """Raise BackupError if the staged database's timeline, or a later one, is in the archive.

    A failover of the running cluster takes the same timeline number, and the archive would then reject the restored
    database's WAL permanently. Later restores and the retention take the highest number for the live timeline.
    """
    staged = Path(catalog.config.database.data_directory + STAGED)
    history = max(staged.glob("pg_wal/*.history"), default=None)
    if history is None:
        raise BackupError(f"{staged} contains no restored database: run the restore again")
    staged_timeline = int(history.stem, 16)
    timeline_starts = catalog.repository.timeline_start_times(catalog.repository.info())
    if taken := [n for n in timeline_starts if n >= staged_timeline]:
        raise BackupError(
            f"the cluster failed over while the database was restored beside it: timeline {max(taken)} is in the archive, "
            f"and the restored database started timeline {staged_timeline}. No database was replaced: run the restore again"
        )


def snapshot_at(found: list[Backup], kind: Kind, at: float | None, label: str) -> Backup:
    """Return the snapshot `label`, or the newest one that was complete at time `at` (None: now)."""
    of_kind = [
        backup
        for backup in found
        if backup.kind is kind and (backup.label == label if label else backup.type != REPLACED)
    ]
    candidates = [backup for backup in of_kind if at is None or backup.at <= at]
    if not candidates:
        when = datetime.fromtimestamp(at).astimezone().isoformat(" ", "seconds") if at else ""
        criterion = f"called {label}" if label else f"from before {when}" if when else "at all"
        raise NoSnapshotError(f"there is no backup of the {kind} {criterion}")
    return max(candidates, key=lambda backup: backup.at)


@contextmanager
def _extracted(catalog: Catalog, kind: Kind, label: str, path: Path, name: str) -> Iterator[Path]:
    """Extract the file `name` of a snapshot into a temporary directory for the duration of the block."""
    directory = Path(tempfile.mkdtemp(dir=catalog.config.work, prefix=f".{kind}."))
    try:
        catalog.snapshots.restore(label, path, directory, name)
        yield directory
    finally:
        shutil.rmtree(directory)


def _logs(catalog: Catalog, chosen: Backup, at: float | None, label: str) -> list[Backup]:
    """Return the logs of uploads to replay. A label asks for that snapshot alone."""
    return [] if label else upload_log.needed(catalog.snapshots.saved(), chosen, at)


def newest_files(catalog: Catalog, into: Path) -> None:
    """Write the newest files in the backup to a directory."""
    chosen = snapshot_at(catalog.snapshots.saved(), Kind.FILES, None, "")
    catalog.snapshots.restore(chosen.label, local_copy(catalog.config, Kind.FILES), into)
    _replay(catalog, _logs(catalog, chosen, None, ""), chosen, None, into)


def _replay(
    catalog: Catalog, logs: Sequence[Backup], chosen: Backup, at: float | None, copy: Path
) -> None:
    """Bring a copy of the snapshot `chosen` to the time `at`."""
    log = local_copy(catalog.config, Kind.UPLOADS)
    # All in one directory, because the entries of several nodes may alternate.
    together = log.with_name(f"{log.name}-restored")
    shutil.rmtree(together, ignore_errors=True)
    together.mkdir(mode=0o700)
    try:
        for one in logs:
            catalog.snapshots.restore(one.label, log, together)
        upload_log.replay(together, copy, chosen.began, at)
    except (BackupError, OSError) as error:
        raise BackupError(
            f"no file of LangFlow was changed: {error}. To restore without the uploads since the last snapshot, "
            f"use restore_what=files and restore_backup={chosen.label}"
        ) from error
    finally:
        shutil.rmtree(together)


def within_snapshots(catalog: Catalog, at: float) -> float:
    """Return `at`, or the time of the first snapshot of files if that is later, as at a new site."""
    found = (b.at for b in catalog.snapshots.saved() if b.kind is Kind.FILES and b.type != REPLACED)
    return max(at, min(found, default=at))


def _refuse_full(
    catalog: Catalog, chosen: Backup, logs: Sequence[Backup], free: Mapping[str, int]
) -> None:
    """Raise BackupError if a location lacks the space for the logs, and for the snapshot's files that the local copy does not have."""
    copy = Files(catalog.config, catalog.run).directory
    needed = catalog.snapshots.missing(chosen.label, copy, copy) + sum(log.size for log in logs)
    if lines := [line for place in free for line in decide.lacking(needed, free[place], place)]:
        raise BackupError(f"no file of LangFlow was changed: {'; '.join(lines)}")


def planned_files(catalog: Catalog, at: float | None, label: str) -> Backup:
    """Return the snapshot that `files` would restore, or raise BackupError if this node lacks the disk space."""
    chosen = snapshot_at(catalog.snapshots.saved(), Kind.FILES, at, label)
    source = Files(catalog.config, catalog.run)
    logs = _logs(catalog, chosen, at, label)
    _refuse_full(catalog, chosen, logs, {str(source.disk): disk_space.spare(source.disk)})
    try:
        source.require_space()
    except NoSpaceError:
        raise
    except BackupError:
        # Storage that is down must not block a restore of `all`, which then restores the database only.
        pass
    return chosen


def files(catalog: Catalog, at: float | None, label: str) -> dict[str, Any]:
    """Snapshot LangFlow's current files, then put back those of the time `at` (None: the newest) or of the snapshot `label`.

    Newer files stay, because the database may refer to them.
    """
    source = Files(catalog.config, catalog.run)
    chosen = snapshot_at(catalog.snapshots.saved(), Kind.FILES, at, label)
    source.gather()
    # The log must have the last minute's uploads, or the snapshot's older versions would replace them.
    if not label:
        with suppress(NoSpaceError):
            Recorder(catalog).record()
    logs = _logs(catalog, chosen, at, label)
    # Check the space only now that the local copy matches LangFlow's files.
    _refuse_full(catalog, chosen, logs, source.free())
    # Do not apply retention here: it could remove the chosen snapshot.
    catalog.snapshots.save(Kind.FILES, source.directory, REPLACED)
    kept = [backup for backup in catalog.snapshots.saved() if backup.type == REPLACED][-1]
    with metrics.stopwatch() as watch:
        catalog.snapshots.restore(chosen.label, source.directory, source.directory)
        _replay(catalog, logs, chosen, at, source.directory)
        source.put_back()
    return {
        "backup": asdict(chosen),
        "kept_aside": kept.label,
        "seconds": round(watch.seconds, 1),
        "bytes": chosen.size,
    }


def site_files(catalog: Catalog, act: Callable[[Catalog], dict[str, Any]]) -> dict[str, Any]:
    """Plan or restore the files of the first LangFlow and of every tenant, and raise BackupError at the end if any failed.

    A tenant without a snapshot from that time is left as it is, because it may have been added later.
    """
    if not catalog.config.tenants:
        return act(catalog)
    results: dict[str, dict[str, Any]] = {}
    failed = []
    for one in (catalog, *map(catalog.of, catalog.config.tenants)):
        name = one.config.tenant
        try:
            results[name] = act(one)
        except BackupError as error:
            if name and isinstance(error, NoSnapshotError):
                results[name] = {"skipped": str(error)}
            else:
                failed.append(f"tenant {name}: {error}" if name else str(error))
    if failed:
        raise BackupError("; ".join(failed))
    first = results.pop("")
    return first | {"tenants": results}


def flow(
    catalog: Catalog, flow_id: str, at: float | None, label: str, *, write: bool
) -> dict[str, Any]:
    """Restore one flow, and save the replaced version as a file."""
    config = catalog.config
    directory = local_copy(config, Kind.FLOWS)
    chosen = snapshot_at(catalog.snapshots.saved(), Kind.FLOWS, at, label)
    with _extracted(catalog, Kind.FLOWS, chosen.label, directory, f"{flow_id}.json") as extracted:
        saved_flow = find_flow(extracted, flow_id)
    server = live(config.database, catalog.run)
    columns = columns_here(server, config.database.application)
    refuse_newer(saved_flow, columns, config.langflow_version)
    existing = server.lines(
        json_lines(f"SELECT * FROM flow WHERE id = '{flow_id}'"),  # noqa: S608 - a UUID, read strictly
        config.database.application,
    )
    project = home(server, config.database.application, saved_flow)
    report = {
        "backup": asdict(chosen),
        "name": saved_flow["name"],
        "replaces": bool(existing),
        "project": project["name"],
        "moves": project["id"] != saved_flow["folder_id"],
        "new_project": project.get("new", False),
    }
    if not write:
        return report
    if existing:
        replaced_directory = config.work / "replaced"
        replaced_directory.mkdir(mode=0o700, exist_ok=True)
        prefix = f"{config.tenant}-" if config.tenant else ""
        kept = (
            replaced_directory
            / f"{prefix}{flow_id}-{datetime.now().astimezone():%Y%m%dT%H%M%S}.json"
        )
        write_atomically(kept, flow_file(existing[0], {})[1], mode=0o600)
        report["kept_aside"] = str(kept)
    if report["new_project"]:
        project["id"] = write_project(server, config.database.application, saved_flow)
    saved_flow["folder_id"] = project["id"]
    write_flow(server, config.database.application, saved_flow, columns)
    return report
