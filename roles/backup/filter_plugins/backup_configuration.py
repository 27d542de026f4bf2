"""Select the inventory files to back up, using an allowlist so that no key or password is included by accident."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterator
from pathlib import Path

from ansible.errors import AnsibleFilterError

_NAMED = {".yml", ".yaml", ".json", ".ini", ".toml", ".crt", ".pem"}
_VARIABLES = {"group_vars", "host_vars"}
_VAULT = b"$ANSIBLE_VAULT;"
_PRIVATE_KEY = re.compile(rb"-----BEGIN [A-Z0-9 ]*PRIVATE KEY")
_ONE_WORD = re.compile(rb"\s*[^\s{\[]\S*\s*")
"""Matches the whole content of a password file, but no valid inventory file."""


def is_saved(path: Path, content: bytes) -> bool:
    """Tell whether a file belongs in the backup. `path` is relative to the inventory directory."""
    if content.startswith(_VAULT):
        return True
    bare = not path.suffix and (path.name == "hosts" or not _VARIABLES.isdisjoint(path.parts))
    secret = _ONE_WORD.fullmatch(content) or _PRIVATE_KEY.search(content)
    return (bare or path.suffix in _NAMED) and not secret


def _files(directory: Path) -> Iterator[Path]:
    """Yield all non-hidden files, following directory symlinks and tolerating cycles."""
    seen = set()
    for here, directories, names in os.walk(directory, followlinks=True):
        if (real := os.path.realpath(here)) in seen:
            directories.clear()
            continue
        seen.add(real)
        directories[:] = [name for name in directories if not name.startswith(".")]
        yield from (Path(here, name) for name in names if not name.startswith("."))


def backup_configuration(directory: str) -> list[str]:
    """Return the files to back up, relative to the inventory directory."""
    root = Path(directory)
    if not root.is_dir():
        raise AnsibleFilterError(
            f"backup_configuration_directory={directory}: there is no such directory on the controller"
        )
    found = (file for file in _files(root) if file.is_file())
    return sorted(
        str(name) for file in found if is_saved(name := file.relative_to(root), file.read_bytes())
    )


class FilterModule:
    """Ansible's entry point for filters."""

    def filters(self) -> dict[str, Callable[[str], list[str]]]:
        """Return the role's filter."""
        return {"backup_configuration": backup_configuration}
