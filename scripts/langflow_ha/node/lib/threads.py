"""Threads with kernel-visible names, for `top -H` and `langflow-ha cost`. Python sets such names itself only from 3.14."""

from __future__ import annotations

import threading
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path


def start(name: str, work: Callable[[], None]) -> None:
    """Run `work` until the process ends. The kernel keeps 15 bytes of the name."""

    def named() -> None:
        with suppress(OSError):
            Path("/proc/thread-self/comm").write_text(name, encoding="utf-8")
        work()

    threading.Thread(target=named, name=name, daemon=True).start()
