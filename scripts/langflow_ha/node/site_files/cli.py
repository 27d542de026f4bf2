"""Command line of langflow-ha-site-files."""

from __future__ import annotations

import argparse
import fcntl
import json
import signal
import sys
import time
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from langflow_ha.node.runtime.files import write_atomically
from langflow_ha.node.runtime.strict import ConfigError
from langflow_ha.node.site_files import decide, passes
from langflow_ha.node.site_files.config import DEFAULT_PATH, Config, load
from langflow_ha.node.site_files.rclone import IncompleteError
from langflow_ha.node.site_files.server import Server

OK, USAGE, INCOMPLETE = 0, 2, 3
DAY = 86400
ATTRIBUTE_CACHE_SECONDS = 3
"""The mount option actimeo. For so long after a pass, the other site's file server can miss a change to a file."""


def _refusal(config: Config, *, leader_only: bool) -> str:
    try:
        status = json.loads(Path(config.status_file).read_bytes())
    except (OSError, ValueError):
        status = {}
    return decide.refusal(status, time.time(), leader_only=leader_only)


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
        today = datetime.now(UTC).date()
        passes.run(
            config, partial(passes.move_deleted, today=today, days=config.deleted_days), refusal
        )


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
        elif arguments.command != "check-config":
            # An exception lets the pass remove its partial files.
            signal.signal(signal.SIGTERM, lambda *_: sys.exit(INCOMPLETE))
            lock_file = Path(config.state_directory, "lock")
            lock_file.touch(0o600)  # whoever can open the file can block every pass
            with lock_file.open() as lock:
                fcntl.flock(lock, fcntl.LOCK_EX)
                if arguments.command == "pull":
                    _pull(config)
                elif arguments.command == "copy":
                    time.sleep(ATTRIBUTE_CACHE_SECONDS if config.directory else 0)
                    _copy(config, partial(_refusal, config, leader_only=False))
                else:
                    _keep(config, arguments.directory.absolute())
    except (IncompleteError, ConfigError, OSError) as error:
        print(f"langflow-ha-site-files: {error}", file=sys.stderr)
        return INCOMPLETE if isinstance(error, IncompleteError) else USAGE
    return OK
