"""The resource cost of the daemons, from two synthetic samples and one sample of this machine."""

from __future__ import annotations

import asyncio
import json
import subprocess
import sys
import time
from pathlib import Path
from queue import Queue
from typing import Any

import pytest
from langflow_ha import ROOT
from langflow_ha.controller.cost import cli
from langflow_ha.controller.cost.decide import JOBS, Cost, Sample, costs, group_of, parsed, watching
from langflow_ha.controller.site.remote import Completed, RemoteError
from langflow_ha.node.cost.sample import AGENT
from langflow_ha.node.lib.threads import start

BEFORE = Sample(
    100.0,
    {"prometheus-node-exporter.service": (5.0, 1024), "prometheus.service": (50.0, 99)},
    10.0,
)


def test_cpu_share_is_computed_between_two_samples() -> None:
    after = Sample(
        200.0,
        {
            "prometheus-node-exporter.service": (7.0, 2048.0),
            "prometheus.service": (80.0, 102400.0),
            "postgresql.service": (1000.0, 102400.0),
        },
        10.5,
    )
    found = {cost.unit: cost for cost in costs("n1", BEFORE, after)}
    assert found["prometheus-node-exporter.service"].core == pytest.approx(0.02)
    assert found["prometheus-node-exporter.service"].megabytes == 2
    assert found["prometheus.service"].group == "Prometheus"
    assert found[JOBS].core == pytest.approx(0.005)
    assert "postgresql.service" not in found
    # Prometheus is not included.
    assert watching(list(found.values())) == {
        "metrics": pytest.approx((0.02, 2)),
        "rest": pytest.approx((0.005, 0)),
    }


def test_an_exited_job_counts_only_cpu_time_since_the_first_sample() -> None:
    before = Sample(100.0, {}, 10.0, {"7:100": 30.0, "8:100": 500.0})
    # Process 7 used two more seconds, and its pid has been reused since.
    after = Sample(200.0, {}, 42.0, {"7:900": 0.0, "8:100": 510.0})
    assert costs("n1", before, after) == [Cost("n1", "rest", JOBS, 0.02, 0.0)]


def test_a_restarted_unit_counts_the_cpu_time_since_its_restart() -> None:
    after = Sample(110.0, {"prometheus-node-exporter.service": (1.0, 1024)}, 10.0)
    (exporter, _) = costs("n1", BEFORE, after)
    assert exporter.core == pytest.approx(0.1)


@pytest.mark.parametrize(
    ("unit", "group"),
    [
        ("prometheus-postgres-exporter.service", "metrics"),
        ("langflow-ha-exporter.service", "metrics"),
        ("langflow-ha-gpu.service", "metrics"),
        ("prometheus-alertmanager.service", "alerts"),
        ("langflow-ha-page.service", "status page"),
        ("langflow-ha-agent.service", "health agent"),
        ("langflow-ha-ship.service", "logs"),
        ("langflow-ha-log-store.service", "logs"),
        ("langflow-ha-log-gate.service", "logs"),
        ("langflow-ha-traces.service", "traces"),
        ("grafana-server.service", "dashboards"),
        ("langflow-ha-overload.service", "rest"),
    ],
)
def test_monitoring_units_count_as_monitoring_overhead(unit: str, group: str) -> None:
    assert group_of(unit) == group
    assert list(watching([Cost("n1", group, unit, 0.01, 1)])) == [group]


@pytest.mark.parametrize(
    ("unit", "group"),
    [
        ("prometheus.service", "Prometheus"),
        ("langflow-ha-prometheus-long.service", "Prometheus"),
        ("langflow-ha-failover.service", "failover"),
        ("backend-proxy.service", "failover"),
        ("langflow.service", ""),
        ("etcd.service", ""),
    ],
)
def test_prometheus_failover_and_services_do_not_count_as_overhead(unit: str, group: str) -> None:
    assert group_of(unit) == group
    assert not group or not watching([Cost("n1", group, unit, 0.01, 1)])


def test_health_agent_cpu_counts_as_overhead_except_failover_threads() -> None:
    threads = {"python3": 1, "langflow": 2, "unheard-of": 4, "peer:n2": 8, "haproxy": 16}
    sample = {
        "at": 100,
        "units": {AGENT: [31, 1024]},
        "ended": 0,
        "children": {},
        "threads": threads,
    }
    found = costs("n1", Sample(0, {}, 0), parsed(json.dumps(sample)))
    assert watching(found)["health agent"] == pytest.approx((0.07, 1))
    assert [cost.core for cost in found if cost.group == "failover"] == pytest.approx([0.24])


def test_thread_names_are_visible_to_the_kernel() -> None:
    thread_names: Queue[str] = Queue()
    start(
        "peer:a-long-name-of-a-node",
        lambda: thread_names.put(Path("/proc/thread-self/comm").read_text()),
    )
    assert thread_names.get(timeout=10) == "peer:a-long-nam\n"


def test_the_sampling_scripts_output_can_be_parsed() -> None:
    before = time.monotonic()
    done = subprocess.run(
        [sys.executable, ROOT / "scripts", "cost"], capture_output=True, text=True, check=True
    )
    assert before <= parsed(done.stdout).at <= time.monotonic()


@pytest.mark.parametrize("text", ["", "[]", "{}", '{"at": 1, "units": 3, "ended": 0}', "bash: no"])
def test_malformed_sample_output_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match=r"unexpected output|Expecting"):
        parsed(text)


class Nodes:
    """Returns the samples in order."""

    def __init__(self, *answers: Completed) -> None:
        self.answers = list(answers)

    async def run(self, node: Any, script: str, *, timeout: float = 20.0) -> Completed:
        assert script == cli.SAMPLE
        return self.answers.pop(0)


def site() -> Any:
    class One:
        nodes = (type("Node", (), {"name": "n1"})(),)

    return One()


def test_a_node_where_sampling_fails_is_named() -> None:
    broken: Any = Nodes(Completed(127, "", "python3: not found"))
    with pytest.raises(RemoteError, match="n1: python3: not found"):
        asyncio.run(cli.measured(site(), broken, 0))


def test_two_samples_give_a_cost_table() -> None:
    page = "langflow-ha-page.service"
    samples = [
        json.dumps({"at": at, "units": {page: [at / 100, 10240]}, "ended": 0, "children": {}})
        for at in (10, 20)
    ]
    nodes: Any = Nodes(*(Completed(0, sample, "") for sample in samples))
    found = asyncio.run(cli.measured(site(), nodes, 0))
    assert watching(found["n1"])["status page"] == pytest.approx((0.01, 10))
    assert cli.table(found, 10).row_count == 2
