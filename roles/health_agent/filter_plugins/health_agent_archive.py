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

ENTRY_POINTS = {
    "exporter/__main__": "langflow_exporter.cli",
    "failover/__main__": "fast_failover.cli",
    "flows/__main__": "flows.cli",
    "gpu/__main__": "gpu_metrics.daemon",
    "health/__main__": "health_agent.cli",
    # A 0.1.0 agent starts its share worker by this name, also after its archive was replaced.
    "health/share": "health_agent.share",
    "keeper/__main__": "backup.cli",
    "page/__main__": "status_page.cli",
    "runs/__main__": "background_runs.cli",
    "ship/__main__": "log_shipper.cli",
}
"""Generated module -> the module of `langflow_ha.node` whose `main` it runs.

Units and commands call these, as in `python3 -m langflow_ha.keeper`. The names must stay, because a deployment replaces the archive
several plays before the units.
"""


def archive(sources: list[str]) -> bytes:
    """Return a zip, for `PYTHONPATH`, with the entry points and each source as a sub-package of `langflow_ha`.

    The zip is reproducible on every controller (sorted, uncompressed, fixed times and modes),
    so a second run changes nothing.
    """
    content = {f"{_PACKAGE}/__init__.py": b""}
    for name, module in ENTRY_POINTS.items():
        program = f"from {_PACKAGE}.node.{module} import main\n\nraise SystemExit(main())\n"
        content[f"{_PACKAGE}/{Path(name).parent}/__init__.py"] = b""
        content[f"{_PACKAGE}/{name}.py"] = program.encode()
    for source in (Path(source).resolve() for source in sources):
        files = list(source.rglob("*.py"))
        if not files:
            raise AnsibleFilterError(f"health_agent_sources: no *.py in {source}; name packages")
        for file in files:
            content[f"{_PACKAGE}/{file.relative_to(source.parent)}"] = file.read_bytes()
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
