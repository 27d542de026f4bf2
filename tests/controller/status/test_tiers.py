"""The verdict for faults that leave every daemon running, and the advice for members that cannot rejoin."""

from __future__ import annotations

import io
import re
from typing import Any

import pytest
from langflow_ha.controller.status.render import page
from langflow_ha.node.cluster_status.model import ClusterView
from langflow_ha.node.cluster_status.report import cluster_view
from rich.console import Console

AT = 1893456000.0  # 2030-01-01
GROUPS = frozenset({"cluster", "balancer", "langflow", "etcd", "postgresql", "valkey", "minio"})
ACTIVE = {"active": "active", "sub": "running", "restarts": "0"}
UNITS = dict.fromkeys(("keepalived.service", "valkey-sentinel.service", "etcd.service"), ACTIVE)
NO_LINK = {"valkey": {"role": "slave", "master_link_status": "down"}}
NOT_READY = {"langflow": {"error": "refused"}}
POOLER, SSO = "langflow-ha-pooler", "langflow-ha-sso"


def with_unit(name: str, state: str) -> dict[str, Any]:
    return {"units": {**UNITS, f"{name}.service": {"active": state}}}


def view(
    states: tuple[str, ...] = ("running", "streaming", "streaming"), **changes: dict[str, Any]
) -> ClusterView:
    """A cluster with one node per Patroni state, whose reports have only the keys of the first release. n1 has every leader role."""
    names = [f"n{i + 1}" for i in range(len(states))]
    roles = {"n1": "leader", "n2": "sync_standby"}
    members = [
        {"name": name, "role": roles.get(name, "replica"), "state": state}
        for name, state in zip(names, states, strict=True)
    ]
    replica = {"role": "slave", "master_link_status": "up"}
    reports: dict[str, dict[str, Any] | str] = {
        name: {
            "units": UNITS,
            "agent": {"standing": "fit", "reasons": []},
            "vip": {"held": name == "n1"},
            "langflow": {"ready": True, "version": "1.13.0"},
            "patroni": {"members": members},
            "patroni_member": {"patroni": {"scope": "blue", "name": name}},
            "etcd": {"health": "true"},
            "minio": {"live": True},
            "valkey": {"role": "master"} if name == "n1" else replica,
            **changes.get(name, {}),
        }
        for name in names
    }
    return cluster_view("blue", ("192.0.2.100",), dict.fromkeys(names, GROUPS), reports, AT)


def shown(cluster: ClusterView) -> str:
    output = io.StringIO()
    Console(width=80, color_system=None, file=output).print(page(cluster))
    return output.getvalue()


def test_reports_of_an_older_release_allow_failover_without_warnings() -> None:
    verdict = view().verdict
    assert (verdict.can_fail_over, verdict.warnings, verdict.except_for) == (True, (), ())


@pytest.mark.parametrize("state", ["running", "in archive recovery", "starting", "stopped"])
def test_a_non_streaming_asynchronous_standby_fails_the_verdict(state: str) -> None:
    verdict = view(("running", "streaming", state)).verdict
    reason = (
        "PostgreSQL: 1 of 3 copies up to date, 2 needed; redundancy is reduced (not streaming: n3)"
    )
    assert verdict.because == (f"without n1: {reason}", f"without n2: {reason}")
    assert verdict.warnings[0].startswith("n3: redundancy is reduced")
    assert verdict.warnings[-1].endswith("patronictl reinit blue n3")


def test_a_non_streaming_standby_only_warns_while_enough_others_stream() -> None:
    verdict = view(("running", "streaming", "streaming", "running", "streaming")).verdict
    assert verdict.can_fail_over
    assert verdict.warnings[0].startswith("n4: redundancy is reduced")


def test_the_only_standby_must_stream_even_if_patroni_still_calls_it_synchronous() -> None:
    because = view(("running", "running")).verdict.because
    assert any(line.startswith("without n1: PostgreSQL: 0 of 2") for line in because)


@pytest.mark.parametrize(
    ("unit", "stopped_on", "because"),
    [
        (POOLER, "n1", ("now: PgBouncer is not running on n1",)),
        (POOLER, "n2", ("without n1: PgBouncer is not running on n2",)),
        (POOLER, "n3", ()),
        (SSO, "n1", ("now: oauth2-proxy is not running on n1",)),
        (SSO, "n3", ("without n1: oauth2-proxy is not running on n3",)),
        (SSO, "n2 n3", ("without n1: oauth2-proxy is not running on n2, n3",)),
    ],
)
def test_a_stopped_pooler_or_sign_on_proxy_fails_the_verdict_where_it_is_needed(
    unit: str, stopped_on: str, because: tuple[str, ...]
) -> None:
    verdict = view(**dict.fromkeys(stopped_on.split(), with_unit(unit, "inactive"))).verdict
    assert tuple(line.partition(", so ")[0] for line in verdict.because) == because
    advised = [w.partition(":")[0] for w in verdict.warnings if f"`systemctl start {unit}`" in w]
    assert advised == stopped_on.split()


@pytest.mark.parametrize("unit", [POOLER, SSO])
@pytest.mark.parametrize(
    ("state", "runs"),
    [("active", True), ("reloading", True), ("activating", False), ("failed", False)],
)
def test_a_daemon_counts_while_it_reloads_but_not_between_restarts(
    unit: str, state: str, runs: bool
) -> None:
    assert view(n2=with_unit(unit, state)).verdict.can_fail_over is runs


def test_a_balancer_that_cannot_take_the_vip_needs_no_sign_on_proxy() -> None:
    unfit = {**with_unit(SSO, "inactive"), "agent": {"standing": "unfit"}}
    assert view(n3=unfit).verdict.can_fail_over


@pytest.mark.parametrize(
    ("silent", "reason"),
    [
        ("n1", "without n2: Sentinel: 1 of 3, 2 needed"),
        ("n1 n2 n3", "now: Sentinel: 0 of 3, 2 needed"),
    ],
)
def test_a_node_whose_systemd_does_not_answer_is_named_and_its_sentinel_is_not_trusted(
    silent, reason
):
    verdict = view(**{name: {"units": {"error": "timed out"}} for name in silent.split()}).verdict
    assert reason in verdict.because
    assert verdict.warnings == tuple(
        f"{name}: could not read the state of its systemd units: timed out"
        for name in silent.split()
    )


def test_reinit_is_not_advised_while_there_is_no_primary() -> None:
    assert "reinit" not in " ".join(view(("stopped", "running", "running")).verdict.warnings)


@pytest.mark.parametrize(
    ("states", "patroni", "commands"),
    [
        (("running", "streaming", "start failed"), "active", ["patronictl reinit blue n3"]),
        (("running", "streaming", "stopped"), "inactive", ["systemctl start patroni"]),
        (("running", "streaming", "creating replica"), "active", []),
        (("stopped", "running", "start failed"), "active", []),
        (("stopped", "running", "stopped"), "inactive", []),
    ],
)
def test_a_standby_that_is_down_gets_one_command_while_another_node_leads(
    states: tuple[str, ...], patroni: str, commands: list[str]
) -> None:
    warnings = " ".join(view(states, n3=with_unit("patroni", patroni)).verdict.warnings)
    assert re.findall(r"(?:patronictl reinit \w+|systemctl start) \w+", warnings) == commands


def test_reinit_is_not_advised_for_a_standby_that_a_paused_patroni_leaves_stopped() -> None:
    paused = {"patroni": {"state": "stopped", "role": "replica", "pause": True}}
    assert "reinit" not in " ".join(view(n3=paused).verdict.warnings)


def test_minio_healing_fails_the_verdict_equally_for_every_node() -> None:
    because = view(n3={"minio_healing": {"pending": True}}).verdict.because
    reason = "object store: still healing on n3, so recent files may be unreadable"
    assert because == tuple(f"without n{i}: {reason}" for i in (1, 2, 3))
    assert view(n3={"minio_healing": {"pending": False}}).verdict.can_fail_over


def test_verdict_fails_only_if_all_standby_balancers_are_unfit() -> None:
    fault = {"agent": {"standing": "unfit", "reasons": ["eth1 is down"]}}
    assert view(n2=fault, n3=fault).verdict.because == (
        "without n1: no balancer that can take the VIP (n2: eth1 is down; n3: eth1 is down)",
    )
    one = view(n2=fault).verdict
    assert one.can_fail_over and one.warnings == ("n2: it cannot hold the VIP: eth1 is down",)


def test_balancers_with_an_expired_certificate_cannot_take_over() -> None:
    expired = {"certificates": {"edge.pem": "Dec 24 00:00:00 2029 GMT"}}
    verdict = view(n2=expired, n3=expired).verdict
    assert verdict.because == ("without n1: no balancer that can take the VIP",)
    assert verdict.warnings[0] == "n2: its certificate has expired. Run playbooks/site.yml"


def test_a_ready_langflow_that_no_balancer_reaches_does_not_count() -> None:
    rows = [{"pxname": "langflow", "svname": name, "status": "DOWN"} for name in ("n2", "n3")]
    assert view(n1={"haproxy": rows}).verdict.because == (
        "without n1: no LangFlow that is ready and in traffic",
    )


def test_an_etcd_alarm_is_named_once() -> None:
    alarm = {"etcd": {"health": "false", "reason": "ALARM NOSPACE"}}
    (reason,) = view(n1=alarm, n2=alarm, n3=alarm).verdict.because
    assert reason.startswith("now: etcd has the alarm NOSPACE") and "alarm disarm" in reason


@pytest.mark.parametrize(
    ("info", "full"),
    [
        ({}, True),
        ({"used_memory": "900"}, False),
        ({"mem_not_counted_for_evict": "500"}, False),
        ({"maxmemory": "0"}, False),
        ({"maxmemory_policy": "allkeys-lru"}, False),
    ],
)
def test_a_valkey_master_at_its_memory_limit_fails_the_verdict(
    info: dict[str, str], full: bool
) -> None:
    memory = {"used_memory": "995", "maxmemory": "1000", "maxmemory_policy": "noeviction"}
    because = view(n1={"valkey": {"role": "master", **memory, **info}}).verdict.because
    assert ["valkey_maxmemory" in reason for reason in because] == [True] * full


CRASHING = {
    "etcd": {"error": "refused"},
    "units": UNITS | {"etcd.service": {"active": "activating", "sub": "start", "restarts": "4"}},
}
REJECTED = NO_LINK | {"rejected_logins": {"of": ["valkey"]}}


@pytest.mark.parametrize(
    ("report", "advice"),
    [
        (NOT_READY | {"langflow_release": {"version": "1.9.2"}}, "Run playbooks/upgrade.yml"),
        ({"langflow_release": {"version": "1.14.0"}}, "upgrade_undo.yml to roll back"),
        (NOT_READY | {"rejected_logins": {"of": ["langflow"]}}, "Run playbooks/site.yml"),
        (CRASHING, "aside and run playbooks/site.yml"),
        (REJECTED, "/var/lib/valkey/langflow-ha-*.conf`, then run playbooks/site.yml"),
    ],
)
def test_a_member_that_cannot_rejoin_gets_one_command(report: dict[str, Any], advice: str) -> None:
    (warning,) = (w for w in view(n3=report).verdict.warnings if "playbooks/" in w)
    assert warning.startswith("n3: ") and warning.endswith(advice)


@pytest.mark.parametrize("report", [CRASHING, REJECTED])
def test_no_advice_deletes_state_while_most_members_fail(report: dict[str, Any]) -> None:
    assert "playbooks/" not in " ".join(view(n2=report, n3=report).verdict.warnings)


def test_a_canary_on_a_newer_version_gets_only_the_canary_warning() -> None:
    canary = {"agent": {"standing": "fit", "canary_weight": 9}}
    warnings = view(n3=canary | {"langflow_release": {"version": "1.14.0"}}).verdict.warnings
    assert len(warnings) == 1 and "canary" in warnings[0]


def test_a_positive_verdict_names_the_nfs_server_as_an_exception() -> None:
    cluster = cluster_view("blue", (), {"nas": frozenset({"nfs_server"})}, {"nas": {}}, AT)
    assert "can fail over now: yes, except for the NFS server nas" in shown(cluster)


@pytest.mark.parametrize("name", ["LF_1.production.corp.example.org", "fd00:a:b::1", "BAD"])
def test_any_host_name_is_shown_whole(name: str) -> None:
    text = shown(cluster_view("blue", (), {name: GROUPS}, {name: "timed out"}, AT))
    rows = text.partition("can fail over")[0].splitlines()[2:]
    assert "".join(row.split()[0] for row in rows) == name
