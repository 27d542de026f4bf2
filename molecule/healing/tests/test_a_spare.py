"""An overload alert goes through Alertmanager and the receiver, and adds a node that serves traffic."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from datetime import datetime
from typing import Any

import pytest
from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.lab.model import Lab

from ..lib import clients, controller

FIRES_S, JOINS_S = 480, 1500
MADE_UP = "/var/lib/prometheus/node-exporter/scenario.prom"
"""Textfile with fake metrics of a busy GPU. Real CPU load would keep the spare from joining."""
AMTOOL = ("amtool", "--http.config.file=/etc/prometheus/amtool-http.yml", "--output=json")


def _seconds(stamp: str) -> float:
    return datetime.fromisoformat(stamp).timestamp()


@pytest.fixture
def receiver(lab: Lab) -> None:
    """Set the receiver up only now, because on a busy machine the alert may fire before the test starts."""
    controller.play(lab, "playbooks/overload.yml")
    assert "changed=0 " in controller.play(lab, "playbooks/overload.yml")


@pytest.fixture
def busy(on: Callable[..., str]) -> Iterator[None]:
    on("n1", "sh", "-c", f"""echo 'langflow_ha_gpu_utilization_ratio{{gpu="0"}} 0.97' >{MADE_UP}""")
    yield
    on("n1", "rm", "-f", MADE_UP)


def test_an_overload_adds_the_spare(
    lab: Lab,
    site: Site,
    receiver: None,
    busy: None,
    on: Callable[..., str],
    until: Callable[..., float],
    figure: Callable[[str, float], None],
) -> None:
    def fires() -> list[dict[str, Any]]:
        address = f"--alertmanager.url=https://{lab.node('n1').address}:9093"
        found = on("n1", *AMTOOL, address, "alert", "query", "alertname=LangflowOverloaded")
        alerts: list[dict[str, Any]] = json.loads(found)
        return alerts

    def journal() -> dict[str, float]:
        lines = controller.run(lab, "cat", f"{controller.STATE}/events.jsonl").splitlines()
        events = [json.loads(line) for line in reversed(lines)]
        return {event["event"]: _seconds(event["time"]) for event in events}

    def joins(*_: str) -> None:
        until(FIRES_S, "the alert fires", fires)
        until(60, "the receiver has the message", lambda: "overload_message" in journal())
        ended = ("overload_run_done", "overload_run_failed")
        until(JOINS_S, "the playbook ends", lambda: any(name in journal() for name in ended))

    requests = clients.during(site, joins)
    said = controller.run(lab, "tail", "-n40", f"{controller.STATE}/run.log")
    assert "overload_run_done" in journal(), said
    (alert,) = fires()
    fired, told, done = (
        _seconds(alert["startsAt"]),
        journal()["overload_message"],
        journal()["overload_run_done"],
    )
    # Responses do not name their node, but the balancer's log does.
    log = on("n1", "journalctl", "--unit=haproxy", "--output=cat", '--grep="status":200,')
    served = [line["time"] for line in map(json.loads, log.splitlines()) if line["server"] == "n2"]
    assert served, "the new node served no request"
    figure("from the alert to the receiver", told - fired)
    figure("from the receiver to the first answer of the new node", min(served) - told)
    figure("from the receiver to the end of the playbook", done - told)
    figure("requests while it joined", len(requests))
    assert clients.failed(requests) == []


def test_it_is_a_member_like_the_others(lab: Lab, site: Site, on: Callable[..., str]) -> None:
    assert {node.name for node in site.nodes} == {"n1", "n2"}
    assert on("n2", "systemctl", "is-active", "langflow") == "active"
    assert not [node for node in site.nodes if "etcd" in node.groups and node.name == "n2"]
