"""What all builds share: their cache, their error, and the way they run a command."""

from __future__ import annotations

import subprocess
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from platformdirs import user_cache_path

Say = Callable[[str], None]

CACHE = user_cache_path("langflow-ha")
"""All of a user's checkouts share it, so a new one need not compile MinIO for ten minutes."""


class BuildError(Exception):
    """A build failed; the text ends with the last lines of its log."""


def run(
    command: Sequence[str | Path], environment: Mapping[str, str], directory: Path, what: str
) -> str:
    """Run a command in a directory and return its output; BuildError says that `what` failed, and why."""
    done = subprocess.run(
        command,
        env=environment,
        cwd=directory,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
        # The modes of the files in a built wheel must not depend on the user.
        umask=0o022,
        check=False,
    )
    if done.returncode:
        tail = "\n  ".join(done.stdout.splitlines()[-30:])
        raise BuildError(f"{what} failed with exit code {done.returncode}; it ended with\n  {tail}")
    return done.stdout
