"""Monitoring: both servers scrape every target, alerts reach both Alertmanagers, and no password is exposed."""

from __future__ import annotations

import asyncio
import re
import shlex
import ssl
import time
from collections.abc import Callable
from typing import Any

import httpx
import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.dev.lab.model import Lab, NodeSpec
from langflow_ha.drills.record import Journal
from langflow_ha.drills.session import logged_in
from langflow_ha.node.cluster_status.words import UNITS
from langflow_ha.node.langflow_exporter.database import PENDING

JOBS = {
    "cluster": ("node", "units", "agent", "probe_certificates"),
    "balancer": ("haproxy",),
    "langflow": ("backend_proxy", "langflow", "runs"),
    "etcd": ("etcd",),
    "postgresql": ("patroni", "postgresql"),
    "valkey": ("valkey",),
    "minio": ("minio",),
    "monitoring": ("prometheus", "alertmanager"),
}
"""The Prometheus jobs that scrape every node of a group, by group."""
SOME = {"status": "balancer", "langflow_exporter": "langflow"}
"""The Prometheus jobs that scrape only the first two nodes of a group, each with its group."""
MADE_UP = "/var/lib/prometheus/node-exporter/test.prom"


def _on(node: NodeSpec, command: str) -> str:
    code, output = Engine().execute(node.container, "sh", "-c", command)
    assert code == 0, f"{node.name}: {command}: {output}"
    return output


def _eventually(seconds: float, look: Callable[..., bool], *arguments: object) -> bool:
    """Return whether the condition becomes true in time."""
    end = time.monotonic() + seconds
    while not (found := look(*arguments)) and time.monotonic() < end:
        time.sleep(1)
    return found


@pytest.fixture(scope="module")
def watching(lab: Lab) -> list[NodeSpec]:
    found = [node for node in lab.nodes if "monitoring" in node.groups]
    if not found:
        pytest.skip("this lab has no monitoring nodes")
    return found


def _ask(operator: httpx.Client, node: NodeSpec, expression: str) -> list[dict[str, Any]]:
    url = f"https://{node.address}:9090/api/v1/query"
    answer = operator.get(url, params={"query": expression})
    assert answer.status_code == 200, answer.text
    found: list[dict[str, Any]] = answer.json()["data"]["result"]
    return found


def _alerts(operator: httpx.Client, node: NodeSpec) -> set[tuple[str, str]]:
    told = operator.get(f"https://{node.address}:9093/api/v2/alerts").json()
    return {(alert["labels"]["alertname"], alert["labels"].get("node", "")) for alert in told}


@pytest.mark.last
def test_both_scrape_everything_and_everything_answers(
    operator: httpx.Client, lab: Lab, watching: list[NodeSpec]
) -> None:
    wanted = {
        (job, node.name)
        for group, jobs in JOBS.items()
        for job in jobs
        for node in lab.nodes
        if group == "cluster" or group in node.groups
    }
    if len(voters := [node for node in lab.nodes if "etcd" in node.groups]) >= 3:
        wanted |= {("failover", node.name) for node in voters}
    for job, group in SOME.items():
        members = [node for node in lab.nodes if group in node.groups]
        wanted |= {(job, node.name) for node in members[:2]}

    def missing(node: NodeSpec) -> set[tuple[str, str]]:
        up = _ask(operator, node, "up == 1")
        return wanted - {(row["metric"]["job"], row["metric"].get("node", "")) for row in up}

    def failing(node: NodeSpec) -> list[str]:
        probes = _ask(operator, node, "probe_success")
        assert probes
        return [row["metric"]["instance"] for row in probes if row["value"][1] != "1"]

    for node in watching:
        # The longest scrape interval is five minutes. A sample also expires then, so a second query could miss it during the next scrape.
        assert _eventually(330, lambda one: not missing(one), node), (node.name, missing(node))
        # A single probe can time out on a machine that runs three nodes.
        assert _eventually(60, lambda one: not failing(one), node), (node.name, failing(node))


def test_every_rule_can_be_evaluated(operator: httpx.Client, watching: list[NodeSpec]) -> None:
    for node in watching:
        groups = operator.get(f"https://{node.address}:9090/api/v1/rules").json()["data"]["groups"]
        rules = [rule for group in groups for rule in group["rules"]]
        assert len(rules) > 40
        assert [r["name"] for r in rules if r["health"] == "err"] == []


def test_nothing_that_users_feel_fires_in_a_cluster_that_is_well(
    operator: httpx.Client, watching: list[NodeSpec]
) -> None:
    felt = 'ALERTS{alertstate="firing",severity="critical",level="seconds"}'
    for node in watching:
        quiet = _eventually(60, lambda one: not _ask(operator, one, felt), node)
        assert quiet, _ask(operator, node, felt)


def test_what_fires_reaches_every_alertmanager_and_the_status_page(
    operator: httpx.Client, lab: Lab, watching: list[NodeSpec], secrets: dict[str, str]
) -> None:
    last = lab.nodes[-1]
    fires = ("LangflowRestartedTooOften", last.name)
    _on(last, f"echo 'langflow_ha_healing_exhausted 1' >{MADE_UP}")
    try:
        for node in watching:
            assert _eventually(90, lambda one: fires in _alerts(operator, one), node), node.name
            # This alert always fires, to prove that alerting works.
            assert ("LangflowDeadMansSwitch", "") in _alerts(operator, node)
        login = ("operator", secrets["secret_status_page_password"])

        def on_the_page() -> list[str]:
            told = operator.get(f"{lab.url}ha/status.json", auth=login).json()["alerting"]
            assert (told["configured"], told["error"]) == (True, "")
            return [alert["name"] for alert in told["firing"]]

        # The page is cached for two seconds, so it can predate the alert.
        assert _eventually(90, lambda: " ".join(fires) in on_the_page()), on_the_page()
        assert not [name for name in on_the_page() if name.startswith("LangflowDeadMans")]
    finally:
        _on(last, f"rm -f {MADE_UP}")


def test_the_alertmanagers_are_one_cluster(
    operator: httpx.Client, watching: list[NodeSpec]
) -> None:
    for node in watching:
        cluster = operator.get(f"https://{node.address}:9093/api/v2/status").json()["cluster"]
        # A single Alertmanager runs without clustering, and lists no peers.
        assert len(cluster["peers"]) == (len(watching) if watching[1:] else 0), cluster


@pytest.fixture(scope="module")
def a_run(lab: Lab) -> None:
    """The verify role ran a flow too, but usually deletes it and its runs before an exporter polls."""

    async def run() -> None:
        api = await logged_in(load_site(lab=lab.name))
        # The first flow that a LangFlow runs is slow.
        api.http.timeout = httpx.Timeout(120)
        try:
            (await api.run_echo("counted")).raise_for_status()
        finally:
            await api.close()

    asyncio.run(run())


def test_runs_are_counted_by_flow(
    operator: httpx.Client, watching: list[NodeSpec], a_run: None
) -> None:
    assert _eventually(90, lambda: bool(_ask(operator, watching[0], "langflow_runs_total > 0")))
    assert _ask(operator, watching[0], "min(langflow_exporter_up)")[0]["value"][1] == "1"
    assert _ask(operator, watching[0], "langflow_exporter_look_seconds")


@pytest.mark.parametrize(
    ("metadata", "waits"), [("{}", False), ('{"request": {}}', True), ('{"langflow_ha": {}}', True)]
)
def test_only_a_stored_run_waits(lab: Lab, metadata: str, waits: bool) -> None:
    """Any other run that a failover leaves `queued` must not keep LangflowQueueStuck firing."""
    job = f"""WITH job (flow_id, status, type, created_timestamp, job_metadata) AS
    (VALUES (gen_random_uuid(), 'queued', 'workflow', now(), '{metadata}'))"""
    node = next(node for node in lab.nodes if "postgresql" in node.groups)
    told = _on(node, f"runuser -u postgres -- psql -XAt langflow -c {shlex.quote(job + PENDING)}")
    assert ("|queued|1|" in told) == waits, told


BACKUPS = "/var/lib/langflow-ha-backup/status.json"


def _excuses(lab: Lab) -> dict[str, bool]:
    """Map the texts of empty panels to whether they are true on this site. Texts that cannot be checked are left out."""
    groups = {group for node in lab.nodes for group in node.groups}
    looks = [Engine().execute(node.container, "test", "-e", BACKUPS) for node in lab.nodes]
    drills = Journal(lab.directory / "drills").read()
    return {
        "no object store": "minio" not in groups,
        "no standby": sum("postgresql" in node.groups for node in lab.nodes) < 2,
        "no backups": all(code != 0 for code, _ in looks),
        "no drill was run yet": not drills,
        "no drill with a time budget was run yet": all(
            drill.budget_kind in UNITS for drill in drills
        ),
        "no flow has run yet": False,
    }


DASHBOARDS = sorted((ROOT / "roles/grafana/files/dashboards").glob("*.yml"))


@pytest.mark.parametrize("dashboard", DASHBOARDS, ids=lambda path: path.stem)
def test_every_panel_of_a_dashboard_has_something_to_show(
    operator: httpx.Client, lab: Lab, watching: list[NodeSpec], dashboard: Any, a_run: None
) -> None:
    """A panel may be empty if its text for that case is true. test_marked_panels.py tests those panels with synthetic series."""
    described = yaml.safe_load(dashboard.read_text("utf-8"))
    excuses = _excuses(lab)

    def empty() -> list[str]:
        return [
            f"{panel['title']}: {expression}"
            for row in described["rows"]
            for panel in row["panels"]
            for expression in panel["queries"].values()
            # Set each variable to "all", as Grafana would.
            if not _ask(operator, watching[0], re.sub(r"\$\w+", ".*", expression))
            and not ("empty" in panel and excuses.get(panel["empty"], True))
        ]

    # Rates need two samples, and recorded series need a minute.
    assert _eventually(90, lambda: not empty()), empty()


def test_every_excuse_is_one_that_a_panel_gives(lab: Lab, watching: list[NodeSpec]) -> None:
    """A reworded text would otherwise exempt its panels from the test above."""
    given = set(re.findall(r"empty: ([^,\n]+)", "".join(d.read_text("utf-8") for d in DASHBOARDS)))
    assert watching and _excuses(lab).keys() <= given


def test_recorded_series_are_kept_for_long(watching: list[NodeSpec]) -> None:
    query = "http://127.0.0.1:9096/api/v1/query?query=node:memory_used:ratio"
    command = f"python3 -c \"import urllib.request as u; print(u.urlopen('{query}').read())\""
    for node in watching:
        assert _eventually(150, lambda one: "n1" in _on(one, command), node), node.name


@pytest.mark.parametrize("port", [9090, 9093])
def test_nobody_asks_without_a_password(lab: Lab, watching: list[NodeSpec], port: int) -> None:
    trust = ssl.create_default_context(cafile=str(lab.ca_file))
    with httpx.Client(verify=trust, timeout=10, trust_env=False) as stranger:
        for node in watching:
            assert stranger.get(f"https://{node.address}:{port}/api/v1/status").status_code == 401


def test_exporters_ask_for_a_certificate(lab: Lab, watching: list[NodeSpec]) -> None:
    """The firewall lets a node through, and the exporters serve it metrics only if it presents its certificate."""
    tls = "/etc/langflow-ha/tls"
    asked = f"""
import ssl, sys, urllib.request
context = ssl.create_default_context(cafile="{tls}/ca.crt")
if sys.argv[2] == "own": context.load_cert_chain("{tls}/node.crt", "{tls}/node.key")
try: print(urllib.request.urlopen(sys.argv[1], context=context, timeout=5).status)
except OSError as error: print("refused")
"""
    for node in lab.nodes:
        ports = [9100]
        ports += [9187, 2381] if {"postgresql", "etcd"} <= set(node.groups) else []
        ports += [9121] if "valkey" in node.groups else []
        for port in ports:
            url = f"https://{node.address}:{port}/metrics"
            said = {
                how: Engine().execute(watching[0].container, "python3", "-c", asked, url, how)[1]
                for how in ("own", "none")
            }
            assert {how: text.strip() for how, text in said.items()} == {
                "own": "200",
                "none": "refused",
            }, url
