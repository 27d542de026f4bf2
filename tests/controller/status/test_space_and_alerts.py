"""The disks and the alerts in `langflow-ha status`, with a local shell in place of SSH."""

import asyncio
import json
import shlex
from types import SimpleNamespace

from langflow_ha.controller.site.remote import RemoteError, execute
from langflow_ha.controller.status import alerts, space

NODES = [SimpleNamespace(name=n, inventory_name="", groups={"balancer"}) for n in ("down", "up")]
SITE = SimpleNamespace(nodes=NODES)


class LocalRemote:
    async def run(self, node, script, timeout):
        if node.name == "down":
            raise RemoteError("no answer")
        return await execute(["bash", "-s"], script, timeout)


def test_each_byte_counts_in_one_of_the_largest_directories(tmp_path, monkeypatch):
    mount = tmp_path / "a disk"
    for path, megabytes in {"db/wal": 3, "db": 1, "files/ann\n's": 2, "small": 0}.items():
        (mount / path).mkdir(parents=True, exist_ok=True)
        (mount / path / "content").write_bytes(b"x" * megabytes * 2**20)
    figures = shlex.quote(f"Used Avail Mounted on\n{6 * 2**20} {2**31} {mount}")
    monkeypatch.setattr(space, "FREE", f"echo {figures}")
    disks = asyncio.run(space.gather(SITE, LocalRemote(), counted=True))
    assert [line.strip() for line, _ in space.lines(disks)][:4] == [
        f"disk of up at {mount}: 2.0 GiB free, 0% used",
        f"3.0 MiB  {mount}/db/wal",
        f"2.0 MiB  {mount}/files/ann\n's",
        f"1.0 MiB  {mount}/db",
    ]


def test_this_machine_has_a_disk_with_free_space():
    disks = asyncio.run(space.gather(SITE, LocalRemote(), counted=False))
    assert any(disk.free_bytes and disk.used_bytes for disk in disks)


def shown(monkeypatch, command):
    monkeypatch.setattr(alerts, "COMMAND", command)
    return [line for line, _ in alerts.lines(asyncio.run(alerts.gather(SITE, LocalRemote())))]


def test_the_balancer_that_answers_gives_the_alerts_and_silence_is_not_calm(monkeypatch):
    alert = {
        "name": "Full n1",
        "severity": "warning",
        "summary": "84 %",
        "since": "2027-01-09T08:12:00Z",
    }
    answer = {"configured": True, "error": "", "fed": True, "firing": [alert]}
    assert shown(monkeypatch, f"echo '{json.dumps(answer)}'") == [
        "alert (warning, since 2027-01-09 08:12 UTC): Full n1: 84 %"
    ]
    (line,) = shown(monkeypatch, "exit 1")
    assert line.startswith("alerts: unknown")
