"""Patroni's wrapper gives up early on a former leader whose host is off."""

import socket
from types import SimpleNamespace

import pytest

from tests.support.postgresql import load

script = load("patroni")


def test_a_listener_that_never_accepts_and_a_closed_port_are_not_silent():
    with socket.create_server(("127.0.0.1", 0)) as busy:
        url = f"https://127.0.0.1:{busy.getsockname()[1]}/patroni"
        assert not script.is_silent(url)
    assert not script.is_silent(url)


@pytest.mark.parametrize(
    ("change", "result"),
    [
        ({}, "unknown"),
        ({"lost": 1}, "fetched"),
        ({"unlocked": False}, "fetched"),
        ({"synchronous": False}, "fetched"),
        ({"leader": "n2"}, "fetched"),
    ],
)
def test_only_a_silent_former_synchronous_leader_is_skipped(monkeypatch, change, result):
    case = SimpleNamespace(
        **{"lost": 9, "unlocked": True, "synchronous": True, "leader": "n1"} | change
    )

    def connect(*_):
        case.lost -= 1
        if case.lost >= 0:
            raise TimeoutError
        return socket.socket()

    monkeypatch.setattr(script.socket, "create_connection", connect)
    sync = SimpleNamespace(leader_matches=case.leader.__eq__)
    ha = SimpleNamespace(
        cluster=SimpleNamespace(is_unlocked=lambda: case.unlocked, sync=sync),
        sync_mode_is_active=lambda: case.synchronous,
    )
    fetch = script.skipping_dead_leader(lambda *_: "fetched", lambda _: "unknown")
    assert fetch(ha, SimpleNamespace(name="n1", api_url="https://127.0.0.1:1/")) == result


@pytest.mark.parametrize(
    ("version", "complete", "active"),
    [("4.0.7", True, True), ("4.0.8", True, False), ("4.0.7", False, False)],
)
def test_only_a_tested_patroni_is_patched(monkeypatch, version, complete, active):
    ha = SimpleNamespace(fetch_node_status=None, sync_mode_is_active=None)
    module = SimpleNamespace(Ha=ha, _raise_for_data=None)
    if complete:
        module._MemberStatus = SimpleNamespace(unknown=None)
    monkeypatch.setattr(script, "import_module", lambda _: module)
    line = script.apply_corrections(version)
    assert line.startswith("corrections active" if active else "corrections NOT active")
    assert callable(ha.fetch_node_status) == callable(module._raise_for_data) == active
