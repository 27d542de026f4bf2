"""The kit's Python code: the controller's commands and the programs that run on the nodes.

Of `dev`, `drills`, `controller`, `node` and `inside`, each may import only the later ones. The nodes get the last two.
"""

import os
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
"""The kit's directory, for reading only: a checkout, or the wheel's copy of one in site-packages."""

INSTALLED = ROOT.name == "langflow_ha_kit"
"""Whether the kit came from a wheel."""


def _data_directory() -> Path:
    if not INSTALLED:
        return ROOT
    # Not relative to the working directory: playbooks and timers run commands from other ones.
    chosen = os.environ.get("LANGFLOW_HA_DATA") or ".local/share/langflow-ha"
    return Path.home() / Path(chosen).expanduser()


DATA = _data_directory()
"""Parent of .artefacts, .cache, .drills and .lab. The wiring's `__data` follows the same rule."""


def version() -> str:
    """Return the kit's version. The metadata of an editable install would be stale after a `git pull`."""
    import tomllib

    return str(tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]["version"])
