"""Everything that was deployed came from the offline archive, and no other source was reachable."""

from __future__ import annotations

import pytest
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.dev.lab.model import Lab

from ..lib import offline

UNITS = (
    "etcd",
    "patroni",
    "valkey-server",
    "minio",
    "langflow",
    "haproxy",
    "keepalived",
    "prometheus",
    "langflow-ha-log-store",
    "langflow-ha-traces",
)


def _node(site: Lab, *command: str) -> tuple[int, str]:
    return Engine().execute(site.nodes[0].container, *command)


@pytest.mark.parametrize("chain", ["DOCKER-USER", "INPUT"])
def test_nobody_has_a_way_out(site: Lab, outsider: str, chain: str) -> None:
    """A failed connection proves little, so the firewall rule must have counted it."""
    # Try both a target beyond this machine and this machine itself.
    target = {"DOCKER-USER": outsider, "INPUT": site.subnet.replace("0/24", "1")}[chain]
    for name in offline.machines(site):
        before = offline.dropped(site, chain)
        connect = ("timeout", "3", "bash", "-c", f"exec 3<>/dev/tcp/{target}/22")
        assert Engine().execute(name, *connect)[0] != 0, name
        assert offline.dropped(site, chain) > before, name


@pytest.mark.parametrize("unit", UNITS)
def test_it_runs(site: Lab, unit: str) -> None:
    assert _node(site, "systemctl", "is-active", f"{unit}.service") == (0, "active")


def test_apt_knows_the_archive_alone(site: Lab) -> None:
    _, said = _node(site, "apt-cache", "policy")
    sources = [line.split()[1] for line in said.splitlines() if line.strip()[:3].isdigit()]
    assert {source for source in sources if not source.startswith("/var/lib/dpkg")} == {
        source for source in sources if source.startswith("file:/var/lib/langflow-ha-packages/")
    }
    assert any(source.startswith("file:") for source in sources), said


def test_apt_refuses_a_package_that_was_altered(site: Lab) -> None:
    spoil = "set -e; cd /tmp; d=$(echo /var/lib/langflow-ha-packages/*); f=$(echo $d/rsync_*.deb); cp $f keep.deb; printf x >>$f"
    again = "d=$(echo /var/lib/langflow-ha-packages/*); mv /tmp/keep.deb $(echo $d/rsync_*.deb)"
    assert _node(site, "sh", "-c", spoil)[0] == 0
    try:
        code, said = _node(site, "apt-get", "install", "-y", "--no-install-recommends", "rsync")
        assert code != 0 and "Unable to fetch some archives" in said, said
    finally:
        _node(site, "sh", "-c", again)


def test_an_altered_archive_is_refused_before_anything_is_written(site: Lab) -> None:
    altered = [f"{offline.CARRIED}/altered.tar", f"--key={offline.KEY}"]
    command = [*offline.OPEN, *altered, "--into=/srv/altered/kit"]
    code, said = Engine().execute(offline.controller(site), *command)
    assert code == 1 and "refused, nothing was changed" in said and "a byte was altered" in said
    assert Engine().execute(offline.controller(site), "test", "-e", "/srv/altered")[0] == 1
