"""The agent's actions (tracked file, VIP switchover, journal, watchdog) and its two ports."""

from __future__ import annotations

import json
import os
import socket
import subprocess
import sys
import time
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from langflow_ha.node.health_agent import act, agent, check, cli, config, gather
from langflow_ha.node.health_agent.model import LocalFacts, Stage
from langflow_ha.node.health_agent.server import Server
from langflow_ha.node.health_agent.snapshot import Snapshot
from langflow_ha.node.lib.clock import boottime
from langflow_ha.node.lib.command import OK as DONE
from langflow_ha.node.lib.command import USAGE
from langflow_ha.node.lib.probing import probes
from langflow_ha.node.lib.probing.board import Board
from langflow_ha.node.lib.probing.model import Observation, PeerView
from langflow_ha.node.lib.probing.peer import parse_peer

from tests.support.health_agent import FAILED, OK, RAW, Node, make, raw, view

NOT_HELD = LocalFacts(vip_held=False, maintenance=False)
HELD = LocalFacts(vip_held=True, maintenance=False)


class Clock:
    def __init__(self) -> None:
        self.now = 1000.0

    def __call__(self) -> float:
        return self.now


@pytest.fixture
def settings(tmp_path: Path) -> config.Config:
    names = ["weight_file", "maintenance_file", "restart_request", "keepalived_request"]
    names += ["recycle_request", "handover_file", "journal", "canary_file", "memory_marker"]
    paths = {**RAW["paths"], **{name: str(tmp_path / name) for name in names}}
    limits = {**RAW["limits"], "tick": 0.001}
    return config.parse(raw(paths=paths, limits=limits))


def weight(settings: config.Config) -> int:
    return int(Path(settings.paths.weight_file).read_text())


def post_all_healthy(board: Board, settings: config.Config, now: float, **found: int) -> None:
    for probe in gather.probes_for(settings, gather.Network()):
        name = probe.check.removeprefix("peer:")
        peer = view(name) if probe.check != name else None
        board.post(Observation(probe.check, now, OK, peer=peer, found=found.get(probe.check)))


def started(settings: config.Config, clock: Clock) -> tuple[agent.Agent, Board]:
    board = Board(gather.probes_for(settings, gather.Network()), clock)
    return agent.Agent(settings, board, clock, "boot"), board


def vip_owner(settings: config.Config, clock: Clock) -> agent.Agent:
    """Return an agent that owns the VIP, with weight 40."""
    one, board = started(settings, clock)
    post_all_healthy(board, settings, clock.now)
    one.step(lambda: HELD)
    return one


def test_the_agent_fails_closed_before_the_first_verdict(settings: config.Config) -> None:
    Path(settings.paths.weight_file).write_text("40\n")
    clock = Clock()
    one, board = started(settings, clock)
    assert weight(settings) == -100
    assert one.step(lambda: NOT_HELD).weight == -100
    post_all_healthy(board, settings, clock.now)
    assert one.step(lambda: HELD).weight == weight(settings) == 40


def test_a_keepalived_kill_is_requested_when_it_keeps_the_vip_in_a_fault(
    settings: config.Config,
) -> None:
    clock = Clock()
    one, board = started(settings, clock)
    post_all_healthy(board, settings, clock.now)
    one.step(lambda: HELD)
    for _ in range(9):
        clock.now += 0.3
        board.post(Observation("haproxy", clock.now, FAILED))
        board.post(Observation("peer:n2", clock.now, OK, peer=view("n2")))
        board.post(Observation("peer:n3", clock.now, OK, peer=view("n3")))
        one.step(lambda: HELD)
    assert weight(settings) == -254
    assert Path(settings.paths.keepalived_request).exists()


def test_a_graceful_restart_is_requested_through_its_own_file(settings: config.Config) -> None:
    clock, request_file = Clock(), Path(settings.paths.recycle_request)
    one, board = started(settings, clock)
    for _ in range(390):
        clock.now += 0.9
        post_all_healthy(board, settings, clock.now, memory=2000, work=0)
        snapshot = one.step(lambda: NOT_HELD)
        assert request_file.exists() == (snapshot.recycles == 1)
    assert snapshot.recycles == 1 and snapshot.restarts == 0
    assert not Path(settings.paths.restart_request).exists()


def test_no_restart_follows_if_the_supervisor_frees_the_memory(settings: config.Config) -> None:
    clock, marker = Clock(), Path(settings.paths.memory_marker)
    marker.touch()
    one, board = started(settings, clock)
    for memory in [500] + [2000] * 60 + [500] * 390:
        clock.now += 0.9
        post_all_healthy(board, settings, clock.now, memory=memory, work=0)
        assert one.step(lambda: NOT_HELD).recycles == 0
        assert marker.exists() == (memory == 2000)


def test_a_restarted_agent_keeps_the_weight_until_its_first_verdict(
    settings: config.Config,
) -> None:
    clock = Clock()
    vip_owner(settings, clock).stop_cleanly()
    clock.now += 1
    successor, board = started(settings, clock)
    assert weight(settings) == successor.step(lambda: HELD).weight == 40
    post_all_healthy(board, settings, clock.now)
    assert successor.step(lambda: HELD).weight == 40
    third, _ = started(settings, clock)
    assert weight(settings) == -100, "only the next agent process may inherit the weight"
    assert third.step(lambda: HELD).weight == -100


def test_a_restarted_agent_without_observations_is_unfit_after_the_grace(
    settings: config.Config,
) -> None:
    clock = Clock()
    vip_owner(settings, clock).stop_cleanly()
    successor, _ = started(settings, clock)
    clock.now += 3.5
    assert successor.step(lambda: HELD).weight == -100


@pytest.mark.parametrize(("boot", "age"), [("other", 1.0), ("boot", 10.0), ("boot", -5.0)])
def test_a_saved_weight_that_is_stale_or_from_another_boot_is_ignored(
    tmp_path: Path, boot: str, age: float
) -> None:
    file = tmp_path / "handover"
    act.Handover(file, boot).leave(40, 1000.0)
    assert act.Handover(file, "boot").take(1000.0 + age, 3.0) is None
    assert not file.exists()


def test_the_weight_file_is_written_on_change_only(tmp_path: Path) -> None:
    file = act.WeightFile(tmp_path / "weight")
    assert [file.write(w) for w in (0, 0, 40, 40)] == [True, False, True, False]
    file.path.unlink()
    assert file.write(40), "a removed weight file must be written again"
    assert [f.name for f in tmp_path.iterdir()] == ["weight"], "no temporary file may remain"


def test_the_guard_detects_a_stalled_loop(settings: config.Config) -> None:
    clock = Clock()
    one, _ = started(settings, clock)
    guard = agent.Guard(one, 2.0, clock)
    clock.now += 1.9
    assert not guard.stalled()
    clock.now += 0.2
    assert guard.stalled()
    Path(settings.paths.weight_file).write_text("40\n")
    one.fail_closed()
    assert weight(settings) == -100
    guard.beat()
    assert not guard.stalled()


def test_the_guard_fails_closed_and_exits_a_stalled_process(
    settings: config.Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    def leave(code: int) -> None:
        raise SystemExit(code)

    monkeypatch.setattr(os, "_exit", leave)
    guard = agent.Guard(started(settings, Clock())[0], 0.05, boottime)
    with pytest.raises(SystemExit, match=str(agent.EXIT_STALLED)):
        guard.watch()
    assert weight(settings) == -100


# --- the two ports ----------------------------------------------------------------------------


@pytest.fixture
def server() -> Any:
    one = Server(lambda: 1000.5)
    one.start("127.0.0.1", 0, 0)
    yield one
    one.stop()


def shown(held: bool = True, **views: PeerView) -> Snapshot:
    node = Node(make(), start=999.0)
    node.held = held
    decision = node.round(views=views)
    return Snapshot(node.config, decision, decision.verdict.weight, "boot", 7, 3, 0, 0, 0, HELD)


def get(server: Server, path: str) -> probes.Reply:
    url = f"http://127.0.0.1:{server.http_port}{path}"
    return probes.http_get(url, 2.0, want_body=True)


def read_agent_check(server: Server) -> bytes:
    with socket.create_connection(("127.0.0.1", server.agent_check_port), 2.0) as link:
        return link.recv(100)


def test_both_ports_give_no_verdict_before_the_first_decision(server: Server) -> None:
    assert get(server, "/peer").status == 503
    assert read_agent_check(server) == b""


def test_the_peer_page_parses_back_into_the_agents_state(server: Server) -> None:
    server.publish(shown())
    peer = parse_peer(get(server, "/peer").body)
    assert (peer.name, peer.fit, peer.sees, peer.seq) == ("n1", True, ("n2", "n3"), 7)
    assert peer.vip_held_for is not None and peer.loop_age == pytest.approx(1.2)
    assert peer.checks == dict.fromkeys(
        (
            *("haproxy", "usable", "whole", "langflow", "share", "postgresql", "valkey"),
            *("memory", "work", "restarts"),
        ),
        True,
    )
    assert peer.stage == Stage.IDLE and peer.steady


def test_the_peer_page_relays_the_vip_owner(server: Server) -> None:
    """This includes an owner that the peer cannot reach itself."""
    server.publish(shown(held=False, n2=view("n2", vip_held_for=5.0)))
    (owner,) = parse_peer(get(server, "/peer").body).owners
    assert (owner.name, owner.fit) == ("n2", True)
    assert owner.held_for == pytest.approx(5.0 + 1.2), (
        "the relayed time must include the age of the peer's report"
    )


@pytest.mark.parametrize(
    ("word", "carries"),
    [("up 100%", True), ("up 5%", True), ("up 0%", False), ("down #it is ill", False)],
)
def test_the_peer_page_says_whether_the_node_takes_traffic(
    server: Server, word: str, carries: bool
) -> None:
    snapshot = shown()
    verdict = replace(snapshot.decision.verdict, agent_word=word)
    server.publish(replace(snapshot, decision=replace(snapshot.decision, verdict=verdict)))
    assert parse_peer(get(server, "/peer").body).carries is carries


def test_the_peer_page_shows_a_failed_probe_before_its_check_is_down(server: Server) -> None:
    node = Node(make(), start=999.0)
    node.round()
    server.publish(replace(shown(), decision=node.round(postgresql=FAILED)))
    peer = parse_peer(get(server, "/peer").body)
    assert (peer.checks["postgresql"], peer.failing) == (True, ("postgresql",))


def test_status_metrics_and_agent_check_report_a_healthy_node(server: Server) -> None:
    server.publish(shown())
    assert json.loads(get(server, "/status").body)["standing"] == "fit"
    metrics = get(server, "/metrics").body.decode().splitlines()
    assert "langflow_ha_vip_weight 40" in metrics
    assert 'langflow_ha_check_ok{check="haproxy"} 1' in metrics
    assert 'langflow_ha_peer_reachable{peer="n2"} 1' in metrics
    assert "langflow_ha_healing_exhausted 0" in metrics
    assert "langflow_ha_crash_loop 0" in metrics
    assert "langflow_ha_langflow_memory_bytes 500" in metrics
    assert "langflow_ha_langflow_memory_bound_bytes 1000" in metrics
    assert "langflow_ha_recycling 0" in metrics
    assert "langflow_ha_langflow_recycles_total 0" in metrics
    assert read_agent_check(server) == b"up 100%\n"
    assert get(server, "/secret").status == 404


def test_a_canary_weight_reaches_the_balancers_and_survives_an_agent_restart(
    settings: config.Config, server: Server, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    paths = {**RAW["paths"], "canary_file": settings.paths.canary_file}
    (tmp_path / "agent.json").write_text(json.dumps(raw(paths=paths)))

    def canary(*words: str) -> int:
        return cli.main(["--config", str(tmp_path / "agent.json"), "canary", *words])

    def agent_check_after_restart() -> bytes:
        clock = Clock()
        one, board = started(settings, clock)
        post_all_healthy(board, settings, clock.now)
        server.publish(one.step(lambda: gather.read_local_facts(settings)))
        return read_agent_check(server)

    assert canary("on", "--weight", "22") == DONE
    assert canary("show") == DONE
    assert "canary is on, with 22 % of a full share" in capsys.readouterr().out
    assert [agent_check_after_restart() for _ in range(2)] == [b"up 22%\n"] * 2
    assert json.loads(get(server, "/status").body)["canary_weight"] == 22
    assert "langflow_ha_traffic_percent 22" in get(server, "/metrics").body.decode()

    for bad in ("0", "100"):
        assert canary("on", "--weight", bad) == USAGE
    assert canary("on") == USAGE
    assert agent_check_after_restart() == b"up 22%\n"

    assert canary("off") == canary("off") == DONE
    assert agent_check_after_restart() == b"up 100%\n"
    assert json.loads(get(server, "/status").body)["canary_weight"] is None


def test_slow_clients_do_not_block_other_requests(server: Server) -> None:
    server.publish(shown())
    ports = (server.http_port, server.agent_check_port)
    slow = [socket.create_connection(("127.0.0.1", port)) for port in ports for _ in range(20)]
    try:
        begun = time.monotonic()
        assert get(server, "/peer").status == 200
        assert read_agent_check(server) == b"up 100%\n"
        assert time.monotonic() - begun < 1.0
    finally:
        for link in slow:
            link.close()


@pytest.mark.parametrize("request_", [b"\r\n\r\n", b"POST /peer HTTP/1.1\r\n\r\n", b"x" * 20000])
def test_malformed_requests_are_rejected_and_the_server_keeps_serving(
    server: Server, request_: bytes
) -> None:
    server.publish(shown())
    with socket.create_connection(("127.0.0.1", server.http_port), 2.0) as link:
        link.sendall(request_)
        with suppress(ConnectionResetError):
            assert b" 200 " not in link.recv(100)
    assert get(server, "/peer").status == 200


# --- the command ------------------------------------------------------------------------------


def test_a_report_does_not_load_the_server() -> None:
    """Every node runs a report about once a minute, and most of its cost is startup."""
    code = "import sys, langflow_ha.node.health_agent.cli; sys.exit('langflow_ha.node.health_agent.server' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code], check=False).returncode == 0


def test_exit_codes_distinguish_bad_config_absent_service_and_failed_check(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "agent.json"
    base = ["--config", str(file)]
    assert cli.main([*base, "agent", "--check-config"]) == USAGE
    file.write_text(json.dumps(raw(langflow=None)))
    assert cli.main([*base, "agent", "--check-config"]) == DONE
    assert cli.main([*base, "check", "langflow"]) == check.ABSENT
    capsys.readouterr()
    assert cli.main([*base, "check", "haproxy", "--json"]) == check.FAILED
    (result,) = json.loads(capsys.readouterr().out)
    assert (result["check"], result["code"]) == ("haproxy", check.FAILED)
