"""An update that changes Patroni's code turns off only the correction concerned, and `status` says so."""

import shutil
import subprocess
from datetime import UTC, datetime

import pytest
from langflow_ha.dev.rig.processes import free_port
from langflow_ha.node.cluster_status.decide import warnings
from langflow_ha.node.cluster_status.report import node_status
from langflow_ha.node.health_agent import report
from langflow_ha.node.health_agent.config import parse

from tests.support.health_agent import raw
from tests.support.real_patroni import PYTHON

pytestmark = pytest.mark.patroni

UPDATES = {
    "none": ("ha.py", "", "", ()),
    "other status": ("dcs/etcd3.py", "data_error.get('http_code')", "data_error['new']", ("lease_renewal",)),
    "unused hook": ("ha.py", "self.fetch_node_status,", "self.ask,", ("silent_leader",)),
    "new parameter": ("ha.py", "fetch_node_status(self, ", "fetch_node_status(self, new, ", ("silent_leader",)),
    "renamed helper": ("dcs/__init__.py", "def leader_matches", "def leads", ("silent_leader",)),
    "other promotion": ("postgresql/__init__.py", "_wait_promote", "_await", ("fixed_pauses",)),
    "other connection": ("psycopg.py", "search_path=pg_catalog", "", ("open_transactions",)),
}  # fmt: skip


@pytest.mark.parametrize("update", UPDATES)
def test_status_names_the_corrections_that_do_not_fit(
    programs, release, tmp_path, monkeypatch, update
):
    name, old, new, off = UPDATES[update]
    file = shutil.copytree(release / "patroni", tmp_path / "patroni") / name
    file.write_text(file.read_text().replace(old, new))
    environment = {
        "PYTHONPATH": f"{tmp_path}:{programs}/dependencies",
        "RUNTIME_DIRECTORY": str(tmp_path),
    }
    argv = [PYTHON, programs / "langflow-ha-node", "patroni", "--version"]
    started = subprocess.run(argv, env=environment, capture_output=True, text=True, check=True)
    assert started.stdout.split()[-1] == release.name
    assert ("corrections active" in started.stderr) == (not off)

    monkeypatch.setattr(report, "_PATRONI_CORRECTIONS", tmp_path / report._PATRONI_CORRECTIONS.name)
    config = raw()
    config["report"]["patroni_url"] = f"https://127.0.0.1:{free_port()}"
    section = dict(report._sections(parse(config)))["patroni_corrections"]
    answer = {"patroni_corrections": section()}
    node = node_status("n1", frozenset({"postgresql"}), answer, datetime.now(UTC))
    assert node.patroni_corrections_off == off
    assert sum("does not fit its Patroni" in text for text in warnings([node])) == len(off)
