"""Head chunk files are dropped before Prometheus starts, but only if one has a torn header."""

from __future__ import annotations

import re
import shlex
import subprocess
from pathlib import Path

import pytest

from tests.support.monitoring import rendered

HEADER = bytes.fromhex("0130bc9101000000")


@pytest.mark.parametrize("unit", ["unit.conf", "langflow-ha-prometheus-long.service"])
@pytest.mark.parametrize(
    ("first", "left"), [(HEADER + b"chunks", 2), (HEADER[:5], 0), (bytes(512), 0)]
)
def test_head_chunks_are_deleted_only_if_a_header_is_torn(
    tmp_path: Path, unit: str, first: bytes, left: int
) -> None:
    (command,) = re.findall(r"^ExecStartPre=-(.*)$", rendered("prometheus", unit), re.M)
    command = re.sub(r"/var/lib/prometheus/\w+", str(tmp_path), command).replace("$$", "$")
    chunks = tmp_path / "chunks_head"
    chunks.mkdir()
    (chunks / "000001").write_bytes(first)
    (chunks / "000002").write_bytes(HEADER)
    subprocess.run(shlex.split(command), check=True)
    assert len(list(chunks.iterdir())) == left
