"""The probes for dead host detection: every member's health agent, and all addresses and ports of a suspected host."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

from langflow_ha.node.lib.members import Member
from langflow_ha.node.lib.probing import probes
from langflow_ha.node.lib.probing.board import Probe
from langflow_ha.node.lib.probing.config import Host
from langflow_ha.node.lib.probing.model import Pace, Reach
from langflow_ha.node.lib.probing.peer import ask_peer
from langflow_ha.node.lib.probing.reach import who_answers
from langflow_ha.node.lib.probing.witnesses import AGENT, REACH

Question = tuple[str, Callable[[], object]]
"""The name of a probe and the function that runs it."""


class Suspects:
    """The hosts to probe at all addresses and ports. The loop writes the set, and the probe threads read it."""

    def __init__(self) -> None:
        self.names: frozenset[str] = frozenset()


def ask_agents(members: Iterable[Member], port: int, timeout: float) -> Iterator[Question]:
    """Yield a probe for each member's health agent."""
    for member in members:
        yield AGENT + member.name, ask_peer(probes, member, port, timeout)


def try_hosts(hosts: Iterable[Host], suspects: Suspects, timeout: float) -> Iterator[Question]:
    """Yield a reachability probe for each host. It connects only while the host is suspected."""
    for host in hosts:
        yield REACH + host.name, every_way(host, suspects, timeout)


def evenly(questions: Iterable[Question], poll: float, timeout: float) -> tuple[Probe, ...]:
    """Run each probe every `poll` seconds regardless of its result, without rise or fall thresholds."""
    pace = Pace(poll, timeout, poll, fall=1, fall_timeout=1, rise=1)
    return tuple(Probe(check, pace, query) for check, query in questions)


def every_way(host: Host, suspects: Suspects, timeout: float) -> Callable[[], Reach]:
    """Build a probe of all the host's addresses and ports. Only suspects are probed, to keep healthy hosts' logs clean."""

    def query() -> Reach:
        if host.name not in suspects.names:
            return Reach(asked=False)
        endpoints = [(address, port) for address in host.addresses for port in host.ports]
        return Reach(asked=True, answered=who_answers(endpoints, timeout))

    return query
