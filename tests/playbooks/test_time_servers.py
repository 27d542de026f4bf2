"""The time servers that a node had are found before chrony replaces its time daemon."""

import subprocess
from pathlib import Path

from langflow_ha import ROOT

FILES = {
    "etc/systemd/timesyncd.conf": "[Time]\n#NTP=commented\nFallbackNTP=0.debian.pool.ntp.org\n",
    "etc/systemd/timesyncd.conf.d/site.conf": "[Time]\r\nNTP = a.example.org 192.0.2.1\r\n",
    "etc/ntpsec/ntp.conf": "pool 0.debian.pool.ntp.org iburst\nserver 127.127.1.0\npool b.example.org maxpoll 6\n",
}


def servers(root: Path) -> list[str]:
    return subprocess.check_output(
        [ROOT / "roles/base/files/time-servers", root], text=True
    ).splitlines()


def test_time_servers_are_read_from_timesyncd_and_ntpd_configuration(tmp_path: Path) -> None:
    assert servers(tmp_path) == []
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    assert servers(tmp_path) == [
        "server 192.0.2.1 iburst",
        "server a.example.org iburst",
        "pool b.example.org iburst",
    ]
