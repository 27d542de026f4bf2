"""What the reader is asked for, its limits and its errors."""

from collections import Counter
from dataclasses import dataclass
from pathlib import PurePath

MIB = 2**20
OFFICE = ("docx", "docm", "dotx", "dotm", "pptx", "pptm", "potx", "potm", "ppsx", "ppsm")
WORKBOOKS = ("xlsx", "xlsm", "xls")
ARCHIVES = ("zip", "tar", "tgz", "gz", "bz2")
PARSED = ("pdf", *OFFICE, *WORKBOOKS, *ARCHIVES)
"""Files of any other type are text."""
LIMITS = {
    "pages": 5_000,
    "cells": 10_000_000,
    "bytes when unpacked": 256 * MIB,
    "files": 1_000,
    "characters": 100_000_000,
}
CPU_SECONDS, CLOCK_SECONDS, MEMORY_BYTES = 60, 240, 1024 * MIB
MEMORY = f"{MEMORY_BYTES // MIB} MiB of memory"


class UnreadableError(ValueError):
    """The file cannot be read, now or later. The message continues "… cannot be read: "."""


class TooLargeError(UnreadableError):
    """It refuses an archive as a whole."""

    def __init__(self, limit: str) -> None:
        super().__init__(f"it exceeds the limit of {limit}. Split it into smaller files.")


class NotReadError(ValueError):
    """The reader was busy or has failed, so another attempt may succeed."""


class Budget:
    """The files of an archive share one."""

    def __init__(self) -> None:
        self._used: Counter[str] = Counter()

    def use(self, unit: str, amount: int) -> None:
        self._used[unit] += amount
        if self._used[unit] > LIMITS[unit]:
            raise TooLargeError(f"{LIMITS[unit]:,} {unit}")


def cleaned(text: str) -> str:
    """Unify the line ends, and mark each NUL, which PostgreSQL would refuse."""
    return text.replace("\r\n", "\n").replace("\r", "\n").replace("\0", "\ufffd")


def type_of(name: str) -> str:
    """Return a file's extension in lower case."""
    return PurePath(name).suffix[1:].lower()


def mark(name: str, reason: object) -> str:
    """Return what stands in the text for a file that was not read."""
    return f"[{name} cannot be read: {reason}]"


@dataclass(frozen=True)
class Request:
    """With the content, this decides the result."""

    type: str
    table: bool = False
    encoding: str | None = None


@dataclass(frozen=True)
class Owner:
    """`id` is the user or flow that has the document, and `file` its name in their storage.

    Nothing is cached without an ID, and only for a short time without a file.
    """

    id: str = ""
    file: str = ""
