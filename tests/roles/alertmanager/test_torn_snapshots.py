"""A real Alertmanager starts after its snapshots were torn, and keeps the intact silences."""

from __future__ import annotations

import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import httpx
import pytest
from langflow_ha import ROOT

from tests.support.postgresql import load
from tests.support.promtool import ALERTMANAGER
from tests.support.real_haproxy import free_port

REPAIR = ROOT / "scripts/langflow_ha/node/alertmanager/repair.py"


@contextmanager
def running(directory: Path) -> Iterator[httpx.Client]:
    (directory / "config.yml").write_text("{route: {receiver: x}, receivers: [{name: x}]}")
    address = f"127.0.0.1:{free_port()}"
    command = [
        ALERTMANAGER,
        f"--config.file={directory}/config.yml",
        f"--storage.path={directory}",
        f"--web.listen-address={address}",
        "--cluster.listen-address=",
    ]
    with (
        subprocess.Popen(command) as process,
        httpx.Client(base_url=f"http://{address}", trust_env=False, timeout=30) as client,
    ):
        try:
            while True:
                assert process.poll() is None, "Alertmanager did not start"
                try:
                    client.get("/-/ready")
                    break
                except httpx.ConnectError:
                    time.sleep(0.05)
            yield client
        finally:
            process.terminate()


@pytest.fixture(scope="module")
def snapshot(tmp_path_factory: pytest.TempPathFactory) -> bytes:
    """Two silences, each long enough to need two length bytes."""
    directory = tmp_path_factory.mktemp("intact")
    silence = {
        "matchers": [{"name": "node", "value": "n1", "isRegex": False}],
        "startsAt": "2020-01-01T00:00:00Z",
        "endsAt": "2120-01-01T00:00:00Z",
        "createdBy": "test",
        "comment": "x" * 200,
    }
    with running(directory) as client:
        for _ in range(2):
            client.post("/api/v2/silences", json=silence).raise_for_status()
    return (directory / "silences").read_bytes()


@pytest.mark.parametrize(
    ("tear", "left"),
    [
        (lambda data: data, 2),
        (lambda data: data + bytes(512), 2),
        (lambda data: data[:-9], 1),
        (lambda data: data[:-3] + bytes(512), 1),
        (lambda data: bytes(len(data)), 0),
    ],
    ids=["intact", "padded", "truncated", "overwritten", "zeroed"],
)
def test_alertmanager_starts_after_repair_and_keeps_intact_silences(
    tmp_path: Path, snapshot: bytes, tear: Callable[[bytes], bytes], left: int
) -> None:
    silences, log, torn = tmp_path / "silences", tmp_path / "nflog", tear(snapshot)
    silences.write_bytes(torn)
    log.write_bytes(bytes(512))
    subprocess.run([sys.executable, REPAIR, tmp_path / "absent", silences, log], check=True)
    kept = [file.read_bytes() for file in tmp_path.glob("silences.damaged")]
    assert kept == ([] if torn == snapshot else [torn])
    with running(tmp_path) as client:
        assert len(client.get("/api/v2/silences").json()) == left


def test_a_snapshot_stays_until_its_copy_is_on_disk(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "silences").write_bytes(torn := b"\x01a\x09b")
    monkeypatch.setattr("os.fsync", sys.exit)
    with pytest.raises(SystemExit):
        load("alertmanager/repair").repair(tmp_path / "silences")
    assert (tmp_path / "silences").read_bytes() == torn
