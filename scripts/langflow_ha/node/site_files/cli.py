"""Command line of langflow-ha-site-files."""

from __future__ import annotations

import argparse
import fcntl
import json
import signal
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from langflow_ha.node.lib import missing_files
from langflow_ha.node.lib.files import write_atomically
from langflow_ha.node.lib.strict import ConfigError
from langflow_ha.node.site_files import decide, held, missing, new_files, passes
from langflow_ha.node.site_files.config import DEFAULT_PATH, Config, load
from langflow_ha.node.site_files.rclone import IncompleteError
from langflow_ha.node.site_files.server import Server

OK, USAGE, INCOMPLETE = 0, 2, 3
DAY = 86400
PASS_SECONDS, POLL_SECONDS = 60.0, 1.0
ATTRIBUTE_CACHE_SECONDS = 3
"""The mount option actimeo. For so long after a pass, the other site's file server can miss a change to a file."""


def _refusal(config: Config, *, leader_only: bool) -> str:
    try:
        status = json.loads(Path(config.status_file).read_bytes())
    except (OSError, ValueError):
        status = {}
    return decide.refusal(status, time.time(), leader_only=leader_only)


@contextmanager
def _locked(config: Config) -> Iterator[None]:
    lock_file = Path(config.state_directory, "lock")
    lock_file.touch(0o600)  # whoever can open the file can block every pass
    with lock_file.open() as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def _copy(config: Config, refusal: Callable[[], str]) -> None:
    started = time.time()
    passes.run(config, passes.copy, refusal)
    write_atomically(Path(config.state_directory, "last.json"), json.dumps({"started": started}))


def _pull(config: Config) -> None:
    refusal = partial(_refusal, config, leader_only=True)
    if refusal():
        return
    _copy(config, refusal)
    marker = Path(config.state_directory, "daily")
    if not marker.exists() or abs(time.time() - marker.stat().st_mtime) > DAY:
        # Marked first, so that a daily pass that fails does not slow down every later pass.
        marker.touch()
        _move_deleted(config, confirmed=None)


def _move_deleted(config: Config, confirmed: str | None) -> None:
    counts, today = held.read(config), datetime.now(UTC).date()
    if confirmed and confirmed not in counts:
        raise ConfigError("--tenant", confirmed, "must name a tenant of this site")
    work = partial(
        passes.move_deleted, today=today, days=config.deleted_days, held=counts, confirmed=confirmed
    )
    try:
        passes.run(config, work, partial(_refusal, config, leader_only=True))
    finally:
        held.write(config, counts)


def _follow(config: Config, config_file: Path) -> None:
    """Copy new files at once and pull every minute. End when an input changes; the timer starts it again."""
    refusal = partial(_refusal, config, leader_only=True)
    if refusal():
        return
    code = next(path for path in Path(__file__).parents if path.exists())  # the archive, on a node
    inputs = (config_file, Path(config.keys_file), Path(config.tls("ca.crt")), code)

    def versions() -> list[int]:
        return [path.stat().st_mtime_ns for path in inputs if path.exists()]

    loaded, due = versions(), 0.0
    with new_files.copying(config, refusal):
        while not refusal() and versions() == loaded:
            if time.monotonic() >= due:
                due = time.monotonic() + PASS_SECONDS
                try:
                    with _locked(config):
                        _pull(config)
                except IncompleteError as error:
                    print(f"The pass is incomplete: {error}", file=sys.stderr)
            time.sleep(POLL_SECONDS)


def _missing(config: Config, *, as_json: bool) -> None:
    if not config.databases:
        raise ConfigError("site_files_databases", [], "names no database; run site.yml")
    files, errors = {}, {}
    for database in config.databases:
        try:
            files[database.tenant] = missing.find(config, database)
        except IncompleteError as error:
            errors[database.tenant] = str(error)
    if not files:
        raise IncompleteError("; ".join(errors.values()))
    report = {"files": files, "errors": errors}
    text = missing_files.lines(files, errors, missing.REJOIN, missing.SHOWN)
    print(json.dumps(report) if as_json else "\n".join(text))


def _keep(config: Config, directory: Path) -> None:
    directory.mkdir(mode=0o700, parents=True, exist_ok=True)
    passes.run(config, partial(passes.keep, directory=directory), lambda: "")
    print(json.dumps(passes.measure(directory)))


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="langflow-ha-site-files",
        description="Copies LangFlow's files from the writing site. Run it as root.",
        epilog="Exit codes: 0 success, 2 usage or configuration error, 3 refused or incomplete.",
    )
    parser.add_argument("--config", type=Path, default=DEFAULT_PATH)
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("copy", help="copy the files now, after any running copy has finished")
    keep = commands.add_parser(
        "keep", help="save the files that are missing or different at the other site"
    )
    keep.add_argument("directory", type=Path)
    commands.add_parser("pull", help="the periodic copy; runs only on the standby leader")
    commands.add_parser("follow", help="with MinIO: pull every minute, and copy new files at once")
    confirm = commands.add_parser(
        "confirm-deleted", help="move aside the files that the other site lacks, however many"
    )
    confirm.add_argument("--tenant", default="", help="this tenant's files instead")
    absent = commands.add_parser("missing", help="list the files that have a row but no content")
    absent.add_argument("--json", action="store_true", help="print all names, as JSON")
    commands.add_parser("serve", help="serve the share read-only to the other site")
    commands.add_parser("check-config", help="validate the configuration")
    return parser


def main(argv: Sequence[str] | None = None) -> int:
    """Run a command and return the exit code."""
    arguments = _parser().parse_args(argv)
    try:
        config = load(arguments.config)
        if arguments.command == "serve":
            Server(config).serve_forever()
        elif arguments.command == "follow":
            _follow(config, arguments.config)
        elif arguments.command == "missing":
            _missing(config, as_json=arguments.json)
        elif arguments.command != "check-config":
            # An exception lets the pass remove its partial files.
            signal.signal(signal.SIGTERM, lambda *_: sys.exit(INCOMPLETE))
            with _locked(config):
                if arguments.command == "pull":
                    _pull(config)
                elif arguments.command == "confirm-deleted":
                    _move_deleted(config, arguments.tenant)
                elif arguments.command == "copy":
                    time.sleep(ATTRIBUTE_CACHE_SECONDS if config.directory else 0)
                    _copy(config, partial(_refusal, config, leader_only=False))
                else:
                    _keep(config, arguments.directory.absolute())
    except (IncompleteError, ConfigError, OSError) as error:
        print(f"langflow-ha-site-files: {error}", file=sys.stderr)
        return INCOMPLETE if isinstance(error, IncompleteError) else USAGE
    return OK


if __name__ == "__main__":
    raise SystemExit(main())
