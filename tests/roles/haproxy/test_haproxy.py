"""The edge: weighted traffic shares, and requests that name their node."""

from __future__ import annotations

from typing import Any

from tests.support.real_haproxy import rendered, servers_command

RUNS = ("langflow_runs", "langflow_runs_alive")
SUBMISSIONS = ("langflow_runs_submit", "langflow_runs_submit_alive")
API = ("langflow", "langflow_sticky", "langflow_alive", "langflow_weighted")
BACKENDS = (*API, *RUNS, *SUBMISSIONS)


def sections(**changes: Any) -> dict[str, list[str]]:
    """The rendered configuration: the lines of each section by its name."""
    found: dict[str, list[str]] = {}
    for line in rendered(**changes).splitlines():
        if line[:1].strip() and not line.startswith(("#", ".")):
            lines = found.setdefault(line.split()[-1], [])
        elif line.strip() and not line.strip().startswith("#"):
            lines.append(line.strip())
    return found


def only(lines: list[str], *words: str) -> list[str]:
    return [line for line in lines if line.startswith(words)]


def test_ipv6_is_bound_only_if_the_kernel_supports_it() -> None:
    """With `ipv6.disable=1`, HAProxy would fail to start on an IPv6 bind."""
    for there in (True, False):
        edge = sections(__haproxy_ipv6={"stat": {"exists": there}})["edge"]
        assert bool(only(edge, "bind [::]")) == there


def test_servers_have_weight_100_so_percentages_do_not_round_to_zero() -> None:
    """With HAProxy's default weight of 1, every percentage below 100 rounds to 0 and stops all traffic."""
    for backend in BACKENDS:
        (defaults,) = only(sections()[backend], "default-server weight")
        assert defaults == "default-server weight 100" + (
            " maxqueue 4" if backend in RUNS else " slowstart 10s" if backend in API else ""
        )


def test_servers_have_agent_checks_unless_the_agent_port_is_zero() -> None:
    found = sections()
    agent = "agent-check agent-port 7951 agent-inter 1000ms id 3"
    server = "server n3 192.0.2.13:7868 ssl verify required ca-file '/etc/langflow-ha/tls/ca.crt' verifyhost n3"
    assert only(found["langflow"], "server n3") == [f"{server} check {agent}"]
    asking = {name for name in BACKENDS if agent in only(found[name], "server n3")[0]}
    assert asking == {"langflow", "langflow_alive"}
    without = sections(haproxy_agent_port=0)
    assert not [line for name in BACKENDS for line in without[name] if "agent" in line]


def test_requests_are_balanced_by_weight_while_a_node_has_a_reduced_share() -> None:
    found = sections()
    assert only(found["edge"], "acl shared_by_weight") == [
        f"acl shared_by_weight srv_uweight(langflow/{n}) 1:99" for n in ("n1", "n2", "n3")
    ]
    rules = only(found["edge"], "use_backend", "default_backend")
    assert [line.split()[1] for line in rules[-2:]] == ["langflow_weighted", "langflow"]
    balance = {name: only(found[name], "balance")[0].split()[1] for name in BACKENDS}
    assert {balance.pop(name) for name in ("langflow", "langflow_alive")} == {"leastconn"}
    assert set(balance.values()) == {"roundrobin"}


def test_run_backend_persists_only_requests_that_need_stickiness() -> None:
    runs, sticky = (sections()[name] for name in ("langflow_runs", "langflow_sticky"))
    assert only(runs, "cookie") == only(sticky, "cookie") != []
    assert only(runs, "ignore-persist") == ["ignore-persist unless { var(txn.same_server) -m bool }"]  # fmt: skip
    assert "acl wants_same_server var(txn.same_server) -m bool" in sections()["edge"]


def test_node_header_selects_that_node_unless_it_is_drained() -> None:
    found = sections()
    assert "http-request set-var(txn.node) req.hdr(x-langflow-node)" in found["edge"]
    for backend in BACKENDS:
        assert only(found[backend], "use-server") == [
            f"use-server {n} if {{ var(txn.node) -m str {n} }} {{ srv_is_up(langflow_sticky/{n}) }}"
            for n in ("n1", "n2", "n3")
        ]
    off = sections(haproxy_node_header="")
    assert not [line for lines in off.values() for line in lines if "x-langflow-node" in line]


def test_a_drain_takes_a_server_out_of_every_backend() -> None:
    """Backends with a cookie need the state maint, which also keeps the node header away from a drained server."""
    servers = servers_command()
    assert set(servers.DRAINED) == set(BACKENDS)
    found = sections()
    assert {name for name in BACKENDS if only(found[name], "cookie")} <= {
        name for name, state in servers.DRAINED.items() if state == "maint"
    }
