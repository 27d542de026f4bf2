"""The site's secrets, which a process takes out of its environment at its start.

systemd passes them as variables. There, whatever prints the environment would show them, and every child would inherit them.
"""

import ctypes
import os
from collections import ChainMap

STORAGE_PREFIX = "LANGFLOW_HA_STORAGE_"
NAMES = (
    "LANGFLOW_CACHE_SIGNING_KEY",
    "LANGFLOW_DATABASE_URL",
    "LANGFLOW_HA_PROVIDED",
    "LANGFLOW_PRIVATE_KEY",
    "LANGFLOW_RATE_LIMIT_STORAGE_URI",
    "LANGFLOW_REDIS_QUEUE_URL",
    "LANGFLOW_SECRET_KEY",
    "LANGFLOW_SUPERUSER_PASSWORD",
    "PGVECTOR_CONNECTION_STRING",
)

_kept: dict[str, str] = {}


class Environment(ChainMap[str, str]):
    """Reads the secrets too, and changes only the real environment."""

    def __repr__(self) -> str:
        return "<the environment with the site's secrets>"

    def copy(self) -> dict[str, str]:  # type: ignore[override]
        return dict(self)


environment = Environment(os.environ, _kept)


def _erase(name: str) -> str:
    """Remove a variable and return its value. /proc/PID/environ shows the memory that it came in, so that is overwritten."""
    getenv = ctypes.CDLL(None).getenv
    getenv.restype = ctypes.c_void_p
    address, value = getenv(name.encode()), os.environ.pop(name)
    if address:
        before = len(f"{name}=")
        ctypes.memset(address - before, 0, before + len(ctypes.string_at(address)))
    return value


def keep(name: str, under: str = "") -> None:
    """Make a variable one that only `environment` has, optionally under another name."""
    if name in os.environ:
        _kept.setdefault(under or name, _erase(name))


def keep_all() -> None:
    """Call this before the process has threads or children."""
    for name in (*NAMES, *(name for name in os.environ if name.startswith(STORAGE_PREFIX))):
        keep(name)
