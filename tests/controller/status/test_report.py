from __future__ import annotations

import asyncio
import json
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from langflow_ha.controller.secrets.init import create_password_file, init_secrets
from langflow_ha.controller.site.inventory import Node, Site, SiteError, build_site, load_site
from langflow_ha.controller.site.remote import Completed, RemoteError
from langflow_ha.controller.status.gather import gather
from langflow_ha.controller.status.render import page
from langflow_ha.node.cluster_status.model import ClusterView, as_data
from langflow_ha.node.cluster_status.report import certificate_days, node_status, traffic
from rich.console import Console

NOW = datetime(2030, 1, 1, tzinfo=UTC)
ALL = ["cluster", "balancer", "langflow", "etcd", "postgresql", "valkey", "minio"]
REPORT: dict[str, Any] = {
    "node": "n1",
    "units": {
        "haproxy.service": {"active": "active", "sub": "running", "restarts": "0"},
        "keepalived.service": {"active": "active", "sub": "running", "restarts": "0"},
        "valkey-sentinel.service": {"active": "active", "sub": "running", "restarts": "0"},
    },
    "versions": {"patroni": "4.0.4", "haproxy": "3.0.11"},
    "certificates": {"/etc/langflow-ha/tls/node.crt": "Mar  2 00:00:00 2030 GMT"},
    "agent": {"standing": "fit", "weight": 40, "vip_held": True},
    "vip": {"held": True},
    "langflow": {"ready": True, "version": "1.13.0"},
    "patroni": {"state": "running", "role": "primary", "timeline": 3},
    "etcd": {"health": "true"},
    "minio": {"live": True},
    "minio_spare": {"possible": True},
    "valkey": {"role": "slave", "master_link_status": "up"},
    "haproxy": [
        {"pxname": "langflow", "svname": "n1", "status": "UP"},
        {"pxname": "langflow", "svname": "n2", "status": "UP 1/3"},
        {"pxname": "langflow", "svname": "BACKEND", "status": "UP"},
        {"pxname": "langflow_sticky", "svname": "n1", "status": "DOWN"},
    ],
}


def status(report: dict[str, Any]) -> Any:
    return node_status("n1", frozenset(ALL), report, NOW, "UP")


def test_a_complete_report_is_parsed_into_a_node_status() -> None:
    node = status(REPORT)
    assert node.holds_vip
    assert (node.standing, node.weight, node.traffic) == ("fit", 40, "UP")
    assert (node.postgresql, node.synchronous) == ("primary", False)
    assert (node.valkey, node.valkey_link, node.sentinel) == ("replica", True, True)
    assert (node.etcd, node.store, node.langflow) == (True, True, True)
    assert node.versions["langflow"] == "1.13.0"
    assert node.certificate_days == pytest.approx(60)
    assert node.problems == ()
    assert node.share is None


def test_disk_usage_is_computed_like_df() -> None:
    space = {"used_bytes": 88, "available_bytes": 12}
    nothing = {"used_bytes": 0, "available_bytes": 0}
    node = status({**REPORT, "disks": {"/var/lib/postgresql": space, "/x": nothing}})
    assert node.disks == {"/var/lib/postgresql": 88.0, "/x": 0.0}
    assert status({**REPORT, "disks": {"error": "no such directory"}}).disks == {}


def test_a_share_that_hangs_is_named() -> None:
    agent = {"checks": {"share": {"up": False, "detail": "no answer in 1.5 s"}}}
    node = status({**REPORT, "agent": {**REPORT["agent"], **agent}})
    assert node.share is False
    assert node.problems == ("shared files: no answer in 1.5 s",)


@pytest.mark.parametrize(
    ("word", "in_traffic"),
    [("up 100%", True), ("", True), ("down #valkey failing only here", False)],
)
def test_a_langflow_marked_down_by_its_agent_is_not_in_traffic(word: str, in_traffic: bool) -> None:
    node = status({**REPORT, "agent": {**REPORT["agent"], "agent_check": word}})
    assert node.langflow and node.in_traffic is in_traffic


@pytest.mark.parametrize(
    ("patroni", "expected"),
    [
        ({"state": "running", "role": "replica", "sync_standby": True}, ("replica", True, None)),
        (
            {"state": "running", "role": "replica", "replication_state": "streaming"},
            ("replica", False, None),
        ),
        ({"state": "stopped", "role": "replica"}, ("", False, None)),
        (
            {"members": [{"name": "n1", "role": "sync_standby", "state": "streaming", "lag": 7}]},
            ("replica", True, 7),
        ),
        ({"members": [{"name": "n2", "role": "leader", "state": "running"}]}, ("", False, None)),
        (
            {"members": [{"name": "n1", "role": "leader", "state": "running"}]},
            ("primary", False, None),
        ),
    ],
)
def test_patroni_member_and_cluster_responses_are_both_parsed(
    patroni: dict[str, Any], expected: tuple[object, ...]
) -> None:
    node = status({**REPORT, "patroni": patroni})
    assert (node.postgresql, node.synchronous, node.lag_bytes) == expected


def test_a_primary_whose_etcd_is_dead_is_still_the_primary() -> None:
    alone = {"state": "running", "role": "primary", "failsafe_mode_is_active": True}
    node = status({**REPORT, "patroni": {"error": "timed out"}, "patroni_member": alone})
    assert (node.postgresql, node.problems) == ("primary", ("patroni: timed out",))


@pytest.mark.parametrize("shape", [{"members": []}, {"state": "running", "role": "primary"}])
def test_patroni_pause_is_read_from_member_and_cluster_responses(shape: dict[str, Any]) -> None:
    assert status({**REPORT, "patroni": {**shape, "pause": True}}).patroni_paused
    assert not status({**REPORT, "patroni": shape}).patroni_paused


def test_failed_probes_give_default_values_and_are_listed_as_problems() -> None:
    broken = {name: {"error": "refused"} for name in REPORT if name != "node"}
    node = status(broken)
    assert node.langflow is False
    assert node.etcd is False
    assert node.standing == "unknown"
    assert "patroni: refused" in node.problems
    assert status({}).postgresql == ""


def test_a_failed_unit_is_a_problem() -> None:
    node = status({**REPORT, "units": {"haproxy.service": {"active": "failed"}}})
    assert "haproxy.service is failed" in node.problems
    assert node.sentinel is None


@pytest.mark.parametrize(
    ("unit", "runs", "problems"),
    [
        ({"active": "inactive", "sub": "dead"}, False, ("keepalived.service is inactive",)),
        (
            {"active": "activating", "sub": "auto-restart"},
            False,
            ("keepalived.service has exited and is being restarted",),
        ),
        ({"active": "activating", "sub": "start"}, False, ()),
        ({"active": "active", "sub": "running"}, True, ()),
    ],
)
def test_keepalived_runs_only_when_systemd_says_active(
    unit: dict[str, str], runs: bool, problems: tuple[str, ...]
) -> None:
    node = status({**REPORT, "units": {"keepalived.service": unit}})
    assert (node.keepalived, node.problems) == (runs, problems)


def test_keepalived_state_is_unknown_without_systemd_data_or_a_balancer() -> None:
    assert status({**REPORT, "units": {"error": "timed out"}}).keepalived is None
    assert node_status("n1", frozenset({"cluster", "etcd"}), REPORT, NOW).keepalived is None


def test_a_failed_minio_quorum_probe_is_unknown_rather_than_false() -> None:
    assert status(REPORT).store_spare is True
    assert status({**REPORT, "minio_spare": {"possible": False}}).store_spare is False
    silent = status({**REPORT, "minio_spare": {"error": "timed out"}})
    assert (silent.store, silent.store_spare) == (True, None)
    assert silent.problems == (
        "could not check whether the object store can lose this node: timed out",
    )


def test_traffic_joins_differing_views() -> None:
    other = {"haproxy": [{"pxname": "langflow", "svname": "n1", "status": "MAINT"}]}
    assert traffic({"n1": REPORT, "n2": other, "n3": {"haproxy": {"error": "x"}}}) == {
        "n1": "MAINT/UP",
        "n2": "UP",
    }


def test_canary_weight_and_langflow_restarts_are_reported() -> None:
    agent = {"standing": "fit", "canary_weight": 22}
    units = {"langflow.service": {"active": "active", "sub": "running", "restarts": "3"}}
    node = status({**REPORT, "agent": agent, "units": units})
    assert (node.canary, node.langflow_restarts) == (22, 3)
    assert (status(REPORT).canary, status(REPORT).langflow_restarts) == (None, 0)
    assert status({**REPORT, "agent": {"error": "no"}}).canary is None


def test_certificate_days_uses_the_earliest_expiry() -> None:
    ends = {"a": "Feb  1 00:00:00 2030 GMT", "b": "Jan 11 00:00:00 2030 GMT", "c": "garbage"}
    assert certificate_days(ends, NOW) == pytest.approx(10)
    assert certificate_days({}, NOW) is None


HOSTS: dict[str, dict[str, Any]] = {
    name: {
        "ansible_host": f"198.18.10.1{i}",
        "ansible_user": "root",
        "ansible_ssh_private_key_file": "/keys/id",
        "ansible_ssh_common_args": "-o UserKnownHostsFile=/keys/known",
        "vip_ipv4": "198.18.10.100/24",
        "vip_ipv6": "fd00::100/64",
        "site_name": "demo",
        "group_names": ALL,
    }
    for i, name in enumerate(("n1", "n2", "n3"), start=1)
}


def test_a_site_gets_its_vips_url_and_ssh_command_from_the_inventory() -> None:
    site = build_site(Path("/inv"), HOSTS)
    assert site.vips == ("198.18.10.100", "fd00::100")
    assert site.url == "https://198.18.10.100"
    argv = site.node("n1").command("true")
    assert argv[0] == "ssh"
    assert argv[-2:] == ["root@198.18.10.11", "true"]
    assert "UserKnownHostsFile=/keys/known" in argv
    other = build_site(Path("/inv"), {"n1": {**HOSTS["n1"], "ansible_user": "ops"}})
    assert other.node("n1").sudo
    assert "secret" not in repr(build_site(Path("/inv"), HOSTS))


@pytest.mark.parametrize(
    ("variables", "production"),
    [
        ({}, True),
        ({"site_environment": "test"}, False),
        ({"site_environment": "production"}, True),
        ({"site_environment": "Prod"}, True),  # preflight refuses it; a drill must not be lenient
    ],
)
def test_a_site_is_production_when_in_doubt(variables: dict[str, Any], production: bool) -> None:
    hosts = {name: {**values, **variables} for name, values in HOSTS.items()}
    assert build_site(Path("/inv"), hosts).production is production


def test_an_inventory_without_cluster_hosts_or_a_vip_is_rejected() -> None:
    with pytest.raises(SiteError, match="`cluster` is empty"):
        build_site(Path("/inv"), {"n1": {"group_names": ["all"]}})
    with pytest.raises(SiteError, match="vip_ipv4 is not set"):
        build_site(Path("/inv"), {"n1": {"group_names": ["cluster"]}})


class FakeRemote:
    async def run(self, node: Node, script: str, *, timeout: float = 20.0) -> Completed:
        if node.name == "n3":
            raise RemoteError("n3: no answer within 15 s")
        if node.name == "n2":
            return Completed(127, "", "bash: langflow-ha: command not found\n")
        return Completed(0, json.dumps(REPORT), "")


def view(site: Site) -> ClusterView:
    return asyncio.run(gather(site, FakeRemote()))  # type: ignore[arg-type]


def test_status_can_report_inventory_names_instead_of_member_names() -> None:
    host = 'VM "1" [prod]'
    site = build_site(Path("/inv"), {host: HOSTS["n1"]})
    member = site.nodes[0].name
    leader = {"patroni": {"members": [{"name": member, "role": "leader", "state": "running"}]}}

    class Reporting:
        async def run(self, node, script, *, timeout=20.0):
            return Completed(0, json.dumps(REPORT | leader).replace('"n1"', f'"{member}"'), "")

    for name, inventory_names in ((member, False), (host, True)):
        cluster = as_data(asyncio.run(gather(site, Reporting(), inventory_names=inventory_names)))
        assert list(cluster["summary"]["postgresql_primaries"]) == [name]
        assert [(node["name"], node["traffic"]) for node in cluster["nodes"]] == [(name, "UP")]


def test_gathering_survives_nodes_that_do_not_answer() -> None:
    cluster = view(build_site(Path("/inv"), HOSTS))
    assert [n.error for n in cluster.nodes] == [
        "",
        "bash: langflow-ha: command not found",
        "n3: no answer within 15 s",
    ]
    assert not cluster.verdict.can_fail_over
    assert json.loads(json.dumps(as_data(cluster)))["summary"]["vip_owners"] == ["n1"]


def test_status_table_fits_80_columns_and_is_readable_without_colour() -> None:
    console = Console(width=80, color_system=None, record=True, file=open("/dev/null", "w"))  # noqa: SIM115, PTH123
    console.print(page(view(build_site(Path("/inv"), HOSTS))))
    text = console.export_text()
    assert "can fail over now: NO, because" in text
    assert "VIP fit" in text
    assert "DOWN" in text
    assert max(len(line) for line in text.splitlines()) <= 80
    assert "…" not in text


def test_backup_state_is_parsed_from_the_node_report() -> None:
    state = {"kind": "database", "newest": {"at": 5.0}, "limit_hours": 30.0}
    none = {"kind": "files", "newest": None, "limit_hours": 30.0}
    found = status(REPORT | {"backup": {"at": 9.0, "states": [state, none], "problems": ["gap"]}})
    assert found.backup.at == 9.0
    assert [(k.kind, k.at) for k in found.backup.kept] == [("database", 5.0), ("files", None)]
    assert found.backup.problems == ("gap",)
    assert status(REPORT).backup is None
    assert status(REPORT | {"backup": {"error": "no such file"}}).backup is None


def test_a_vault_without_a_password_names_the_fix(tmp_path: Path) -> None:
    password = tmp_path / "password"
    create_password_file(password)
    inventory = tmp_path / "inventory"
    inventory.mkdir()
    (inventory / "hosts.yml").write_text("cluster: {hosts: {n1: }}\n")
    init_secrets(inventory, password, "langflow")
    with pytest.raises(SiteError, match="set ANSIBLE_VAULT_PASSWORD_FILE"):
        load_site(inventory=inventory)


def test_an_explicit_lab_takes_precedence_over_the_inventory(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name, address in (("production", "192.0.2.10/24"), ("demo", "198.18.10.100/24")):
        inventory = tmp_path / name / "inventory"
        inventory.mkdir(parents=True)
        (inventory / "hosts.yml").write_text(
            f"cluster: {{hosts: {{n1: }}, vars: {{vip_ipv4: {address}}}}}\n"
        )
    (tmp_path / "demo" / "lab.json").write_text('{"url": "https://demo"}')
    monkeypatch.setattr("langflow_ha.controller.site.inventory.LABS", tmp_path)
    production, demo = (tmp_path / name / "inventory" for name in ("production", "demo"))
    assert load_site(inventory=production).lab is None
    assert load_site(lab="demo", inventory=production).url == "https://demo"
    assert load_site(inventory=demo).lab == tmp_path / "demo"


def test_a_secret_may_come_from_a_collections_lookup(tmp_path: Path) -> None:
    (tmp_path / "hosts.yml").write_text(
        "cluster: {hosts: {n1: }}\n"
        "all:\n"
        "  vars:\n"
        "    vip_ipv4: 192.0.2.10/24\n"
        "    secret_langflow_superuser_password: \"{{ lookup('community.general.random_string', length=7) }}\"\n"
    )
    # Use a separate process, as the commands do, because other tests load Ansible collections differently.
    program = (
        "import sys, pathlib; from langflow_ha.controller.site.inventory import load_site; "
        "print(load_site(inventory=pathlib.Path(sys.argv[1])).credentials['password'])"
    )
    done = subprocess.run(
        [sys.executable, "-c", program, str(tmp_path)], capture_output=True, text=True, check=True
    )
    assert len(done.stdout.strip()) == 7
