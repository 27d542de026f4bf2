"""Real TCP connections, over IPv4 and IPv6, across planned moves of the VIP."""

from __future__ import annotations

import re
import socket
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from langflow_ha.node.drills.watch import has_ipv4
from langflow_ha.node.lib.probing.probes import address_present

from tests.support.vip_network import VIPS, Host, Network, rendered

Pairs = list[tuple[socket.socket, socket.socket]]


@pytest.fixture
def network(tmp_path: Path) -> Iterator[Network]:
    with ExitStack() as stack:
        built = Network(stack, tmp_path)
        for host in built.balancers:
            host.install()
            host.listen()
        built.elect(built.balancers[0])
        yield built


def assert_open(pairs: Pairs) -> None:
    data = bytes(range(250)) * 40
    for pair in pairs:
        for sender, receiver in (pair, pair[::-1]):
            sender.sendall(data)
            with receiver.makefile("rb") as stream:
                assert stream.read(len(data)) == data


def assert_reset(pairs: Pairs) -> None:
    for client, _ in pairs:
        with pytest.raises(ConnectionError):
            client.recv(client.send(b"?"))


def assert_clean(*hosts: Host) -> None:
    deadline = time.monotonic() + 30
    while left := [each for host in hosts for each in host.leftovers()]:
        assert time.monotonic() < deadline, left
        time.sleep(0.1)


def move(network: Network, old: Host, new: Host) -> None:
    network.prepare(old)
    network.elect(new)
    network.settle(old)


@pytest.mark.parametrize("firewall", [True, False])
def test_connections_survive_two_moves_and_a_move_back(network: Network, firewall: bool) -> None:
    a, b, c = network.balancers
    for host in network.balancers if firewall else []:
        host.sh("nft -f -", rendered("firewall", "firewall.nft.j2"))
    pairs: Pairs = []

    def connect_everybody(owner: Host) -> None:
        pairs.extend(pair for host in network.hosts for pair in host.connect(owner))
        assert_open(pairs)

    connect_everybody(a)
    for old, new in [(a, b), (b, c), (c, a)]:
        network.prepare(old)
        connect_everybody(old)
        old.sh("vip-leave")
        network.elect(new)
        connect_everybody(new)
        network.settle(old)
        connect_everybody(new)
        for host in network.balancers:
            proc = Path(f"/proc/{host.pid}/net")
            assert address_present(VIPS, proc) == (host is new)
            assert has_ipv4((proc / "fib_trie").read_text(), VIPS[0]) == (host is new)
        announced = re.findall(
            r"lladdr (\S+)", network.client.sh(f"ip n show {VIPS[0]}; ip n show {VIPS[1]}")
        )
        assert announced == 2 * re.findall(r"ether (\S+)", new.sh("ip link show eth0"))
        assert (old.directory / "log").read_text() == "reload haproxy.service\n"
    later = b.connect(a)
    for client, server in pairs:
        server.close()
        client.close()
    assert [host.step("wait") for host in network.balancers] == 3 * [{"reset": 0}]
    assert "metric 4096" not in b.leftovers()
    assert_open(later)


def test_failover_after_a_move_resets_only_the_dead_nodes_connections(network: Network) -> None:
    a, b, c = network.balancers
    at_a = network.client.connect(a)
    move(network, a, b)
    at_b = network.client.connect(b)
    # The resets must not depend on the first owner.
    mute = "type filter hook output priority 0; tcp flags rst drop;"
    a.sh("nft -f -", f"table inet mute {{ chain output {{ {mute} }}; }}\n")
    network.switch.sh("ip link set p13 down")
    network.elect(c)
    assert_reset(at_b)
    assert_open(at_a + network.client.connect(c))
    network.switch.sh("ip link set p12 down")
    assert_clean(c)
    assert_reset(at_a)


def test_wait_ends_at_the_time_limit_and_forwarding_expires(network: Network) -> None:
    a, b, _ = network.balancers
    for host in network.balancers:
        host.install(seconds=2)
    a.program("systemd-run", "#!/bin/sh\n")
    pairs = network.client.connect(a)
    move(network, a, b)
    assert a.step("wait") == {"reset": 2}
    for client, _ in pairs:
        with pytest.raises(ConnectionResetError):
            client.recv(1)
    assert_clean(*network.balancers)


def test_an_interrupted_move_expires_and_leaves_the_owner_serving(network: Network) -> None:
    a, b, _ = network.balancers
    for host in (a, b):
        host.install(MOVE_SECONDS=0)
    pairs = network.client.connect(a)
    b.step("forward", a.step("hold"))
    assert_clean(a, b)
    assert_open(pairs)


def test_nodes_that_forward_to_each_other_make_no_loop(network: Network) -> None:
    a, b, c = network.balancers
    network.elect(c)
    orphans = network.client.connect(c)
    for old, new in [(a, b), (b, a)]:
        network.elect(old)
        new.step("forward", old.step("hold"))
    assert_reset(orphans)


@pytest.mark.parametrize("foreign", ["ip saddr != 192.0.2.13", "ip6 saddr != fe80::13"])
def test_a_network_that_filters_sources_falls_back_to_resets(
    network: Network, foreign: str
) -> None:
    a = network.balancers[0]
    chain = f"type filter hook forward priority 0; iifname p13 {foreign} drop;"
    network.switch.sh("nft -f -", f"table bridge guard {{ chain ports {{ {chain} }}; }}\n")
    pairs = network.client.connect(a)
    with pytest.raises(RuntimeError, match=r"the network drops the packets that \S+13 forwards"):
        network.prepare(a)
    network.settle(a, "cancel")
    assert_clean(*network.balancers)
    assert_open(pairs)
    a.sh("vip-leave")
    assert_reset(pairs)


def test_a_kernel_that_refuses_the_rules_is_reported_and_left_unchanged(network: Network) -> None:
    a = network.balancers[0]
    a.program("nft", "#!/bin/sh\necho Operation not supported >&2; exit 1\n")
    with pytest.raises(RuntimeError, match=r"nft .* failed: Operation not supported"):
        a.step("hold")
    (a.directory / "nft").unlink()
    assert a.leftovers() == []
