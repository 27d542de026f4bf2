"""Patroni's wrapper gives up early on a former leader whose host is off."""

import socket
from types import SimpleNamespace

import pytest

from tests.support.postgresql import load

script = load("patroni/start")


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


def test_an_unknown_patroni_is_left_alone_and_the_start_goes_on(monkeypatch, tmp_path, capsys):
    monkeypatch.setattr(script, "import_module", lambda _: SimpleNamespace())
    monkeypatch.setenv("RUNTIME_DIRECTORY", str(tmp_path / "missing"))
    script.announce("9.0", script.apply_corrections())
    lease, leader, _, _, record = capsys.readouterr().err.splitlines()
    assert "corrections NOT active for Patroni 9.0: lease_renewal" in lease
    assert "corrections NOT active for Patroni 9.0: silent_leader" in leader
    assert "corrections not recorded" in record
