"""Pack the node-side code into one file, because copying many files to a busy node takes minutes."""

from __future__ import annotations

import hashlib
import io
import os
import zipfile
from collections.abc import Callable
from pathlib import Path

from ansible import constants
from ansible.errors import AnsibleFilterError

_PACKAGE = "langflow_ha"
_EPOCH = (1980, 1, 1, 0, 0, 0)


def archive(sources: list[str]) -> bytes:
    """Return a zip, for `PYTHONPATH`, with each source's *.py files as a sub-package of `langflow_ha`.

    A source is a package, or a single module of a controller-side package.

    The zip is reproducible on every controller (sorted, uncompressed, fixed times and modes),
    so a second run changes nothing.
    """
    content = {f"{_PACKAGE}/__init__.py": b""}
    for source in map(Path, sources):
        files = [source] if source.suffix == ".py" else list(source.glob("*.py"))
        if not files or not files[0].exists():
            raise AnsibleFilterError(f"health_agent_sources: no *.py in {source}; name packages")
        for file in files:
            package = file.resolve().parent.name
            content |= {
                f"{_PACKAGE}/{package}/__init__.py": (file.parent / "__init__.py").read_bytes(),
                f"{_PACKAGE}/{package}/{file.name}": file.read_bytes(),
            }
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_STORED) as target:
        for name, data in sorted(content.items()):
            entry = zipfile.ZipInfo(name, _EPOCH)
            entry.create_system = 3
            entry.external_attr = 0o644 << 16
            target.writestr(entry, data)
    return buffer.getvalue()


def health_agent_archive(sources: list[str]) -> str:
    """Write the archive to Ansible's temporary directory for this run and return its path."""
    data = archive(sources)
    path = Path(constants.DEFAULT_LOCAL_TMP) / f"{hashlib.sha256(data).hexdigest()}.pyz"
    draft = path.with_suffix(f".{os.getpid()}")  # forks build it at the same time
    draft.write_bytes(data)
    draft.replace(path)
    return str(path)


class FilterModule:
    """Ansible's entry point for filters."""

    def filters(self) -> dict[str, Callable[[list[str]], str]]:
        return {"health_agent_archive": health_agent_archive}
