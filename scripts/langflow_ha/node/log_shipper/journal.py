"""Read the journal in batches with `journalctl --follow`, starting at a cursor."""

from __future__ import annotations

import os
import re
import select
import subprocess
import time
from collections.abc import Sequence

from langflow_ha.node.log_shipper.entry import FIELDS

_PIECE = 256 * 1024
_WARNING_OR_WORSE = re.compile(rb'"PRIORITY":"[0-4]"')
"""Warnings and worse, see syslog(3). They may precede a node's crash, so they are batched for at most `_URGENT_BATCH_SECONDS` seconds."""
_URGENT_BATCH_SECONDS = 1.0
_CURSOR = re.compile(r"s=[0-9a-f]{32};i=[0-9a-f]+;b=[0-9a-f]{32}(;[a-z]=[0-9a-f]+){3,}")


def command(cursor: str, first_hours: float) -> list[str]:
    """Return the journalctl command, which starts `first_hours` ago if there is no valid cursor.

    journalctl exits on a truncated cursor. If the cursor's entry has been vacuumed, it starts at the oldest entry that is left.
    """
    valid = _CURSOR.fullmatch(cursor)
    start = f"--after-cursor={cursor}" if valid else f"--since=-{first_hours * 3600:.0f}s"
    return [
        "journalctl", "--quiet", "--all", "--follow", "--no-tail", "--output=json",
        f"--output-fields={','.join(FIELDS)}", start,
    ]  # fmt: skip


class Journal:
    """A running journalctl, which blocks while its output is unread, so that memory use is bounded."""

    def __init__(self, words: Sequence[str]) -> None:
        self._handle, write = os.pipe()
        try:
            self._process = subprocess.Popen(words, stdout=write, stdin=subprocess.DEVNULL)
        except OSError:
            os.close(self._handle)
            raise
        finally:
            os.close(write)
        self._rest = b""
        self._lines: list[bytes] = []

    def batch(self, most: int, most_bytes: int, gather: float, timeout: float) -> list[bytes]:
        """Return the entries that arrive within `gather` seconds of the first, or sooner after a warning.

        Returns [] if none arrives within `timeout` seconds. Raises `OSError` if journalctl has exited.
        """
        end = time.monotonic() + timeout
        taken: list[bytes] = []
        size = 0
        while True:
            while self._lines and len(taken) < most and size < most_bytes:
                taken.append(self._lines.pop(0))
                size += len(taken[-1])
                if len(taken) == 1:
                    end = time.monotonic() + gather
                if _WARNING_OR_WORSE.search(taken[-1]):
                    end = min(end, time.monotonic() + _URGENT_BATCH_SECONDS)
            left = end - time.monotonic()
            if self._lines or left <= 0:
                return taken
            self._read(left)

    def close(self) -> None:
        """Stop journalctl."""
        self._process.kill()
        self._process.wait()
        os.close(self._handle)

    def _read(self, timeout: float) -> None:
        ready, _, _ = select.select([self._handle], [], [], timeout)
        if not ready:
            return
        piece = os.read(self._handle, _PIECE)
        if not piece:
            raise ConnectionError(f"journalctl has ended with {self._process.wait()}")
        *lines, self._rest = (self._rest + piece).split(b"\n")
        self._lines += [line for line in lines if line]
