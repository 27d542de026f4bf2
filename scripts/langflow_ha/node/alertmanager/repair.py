"""Cut Alertmanager's snapshots back to their intact records, because it does not start with a torn one.

Arguments: the snapshot files. A damaged file is kept as NAME.damaged. The other Alertmanagers replicate the lost records.
"""

from __future__ import annotations

import os
import sys
from pathlib import Path


def intact(data: bytes) -> int:
    """Return the length of the leading intact records. Each is a varint length followed by a protobuf message."""
    end = 0
    while True:
        length, start = 0, end
        for index, byte in enumerate(data[end : end + 5]):
            length |= (byte & 0x7F) << (7 * index)
            start += 1
            if byte < 0x80:
                break
        record = data[start : start + length]
        # A record ends with its expiry time, whose last byte is never zero.
        if not record or len(record) < length or record[-1] == 0 or bytes(8) in record:
            return end
        end = start + length


def repair(file: Path) -> None:
    """Truncate a torn snapshot, after copying it."""
    data = file.read_bytes() if file.exists() else b""
    if (end := intact(data)) < len(data):
        with file.with_suffix(".damaged").open("wb") as copy:
            copy.write(data)
            copy.flush()
            os.fsync(copy.fileno())
        os.truncate(file, end)
        print(f"{file} was damaged: kept {end} of {len(data)} bytes, and a copy as {file}.damaged")


if __name__ == "__main__":
    for name in sys.argv[1:]:
        repair(Path(name))
