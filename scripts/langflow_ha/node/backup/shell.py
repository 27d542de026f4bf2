"""Run programs as root or postgres, passing secrets only in the environment."""

from __future__ import annotations

import os
import pwd
import re
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Protocol

from langflow_ha.node.backup.model import BackupError

SEARCH_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
ERROR_LINES = 4
MARKED = re.compile(r"ERROR:|HINT:|FATAL")
STAMP = re.compile(r"^\d{4}-\d\d-\d\d [\d:.]+ P\d\d +")
"""The timestamp and process number that start a pgBackRest log line."""
FULL = re.compile("no space left on device|XMinioStorageFull|minimum free drive threshold", re.I)
"""Out-of-space errors of a file system and of MinIO. restic repeats only MinIO's message, not its error code."""


@dataclass(frozen=True, slots=True)
class Done:
    """The exit code and output of a program."""

    code: int
    out: str
    error: str

    @property
    def reason(self) -> str:
        """The reason for a failure: the first error or hint lines, or else the last lines of output."""
        lines = [line.strip() for line in (self.error or self.out).splitlines() if line.strip()]
        marked = [STAMP.sub("", line) for line in lines if MARKED.search(line)]
        relevant = marked[:ERROR_LINES] or lines[-ERROR_LINES:]
        return "; ".join(relevant) or f"exit code {self.code}"

    @property
    def full(self) -> bool:
        """Whether the program failed for lack of disk space."""
        return bool(self.code and FULL.search(self.error + self.out))


class Run(Protocol):
    """A callable that runs a program to completion; tests substitute a fake."""

    def __call__(
        self,
        argv: Sequence[str],
        *,
        user: str = "",
        environment: Mapping[str, str] | None = None,
        stdin: str = "",
        group_of: str = "",
        each_line: Callable[[str], None] | None = None,
    ) -> Done:
        """Return the result without raising on a non-zero exit code."""


def run(
    argv: Sequence[str],
    *,
    user: str = "",
    environment: Mapping[str, str] | None = None,
    stdin: str = "",
    group_of: str = "",
    each_line: Callable[[str], None] | None = None,
) -> Done:
    """Run a program without a shell and without any of the caller's environment.

    `user` gets the group of the file `group_of` as a supplementary group, as in the database's unit. `each_line` receives the output line by
    line, which is then not kept in memory.
    """
    more = [Path(group_of).stat().st_gid] if group_of else []
    identity: dict[str, Any] = (
        {"user": user, "group": user, "extra_groups": [*_groups(user), *more]} if user else {}
    )
    options: dict[str, Any] = {
        "encoding": "utf-8",
        # With a wrong passphrase, the output may contain binary garbage.
        "errors": "replace",
        "cwd": "/",
        "umask": 0o077,
        "env": {"PATH": SEARCH_PATH, "LC_ALL": "C.UTF-8", "HOME": "/root", **(environment or {})},
        **identity,
    }
    if not shutil.which(argv[0], path=SEARCH_PATH):
        raise BackupError(f"{argv[0]} is not installed on this node")
    if each_line:
        return _streamed(argv, stdin, each_line, options)
    done = subprocess.run(list(argv), input=stdin, capture_output=True, check=False, **options)
    return Done(done.returncode, done.stdout, done.stderr)


def _streamed(
    argv: Sequence[str], stdin: str, each_line: Callable[[str], None], options: Mapping[str, Any]
) -> Done:
    # Files instead of pipes, which could fill up and block the program while its output is being read.
    with tempfile.TemporaryFile() as given, tempfile.TemporaryFile() as error:
        given.write(stdin.encode())
        given.seek(0)
        with subprocess.Popen(
            list(argv), stdin=given, stdout=subprocess.PIPE, stderr=error, **options
        ) as process:
            for line in process.stdout or ():
                # A program that dies can leave half a line. Its exit code reports the failure.
                if line.endswith("\n"):
                    each_line(line[:-1])
        error.seek(0)
        return Done(process.returncode, "", error.read().decode("utf-8", "replace"))


def _groups(user: str) -> list[int]:
    return os.getgrouplist(user, pwd.getpwnam(user).pw_gid)
