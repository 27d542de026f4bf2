"""Three agents elect the balancer that is active behind an external load balancer."""

from __future__ import annotations

from pathlib import Path
from random import Random
from types import SimpleNamespace

import pytest
from langflow_ha.node.health_agent.agent import Agent
from langflow_ha.node.health_agent.gather import read_local_facts
from langflow_ha.node.health_agent.snapshot import peer_json
from langflow_ha.node.lib.probing.model import Observation
from langflow_ha.node.lib.probing.peer import parse_peer

from tests.support.health_agent import FAILED, OK, RAW, TIMED_OUT, make

NAMES = ("n1", "n2", "n3")


class Cluster:
    """Real agents with a simulated clock and network. They take their turns in random order."""

    def __init__(self, directory: Path, seed: int) -> None:
        self.directory, self.random, self.now = directory, Random(seed), 1000.0
        self.cut, self.broken, self.seen = [], set(), []
        self.agents, self.snapshots = {}, {}
        board = SimpleNamespace(collect=lambda _tick: self.seen)
        for name in NAMES:
            paths = {key: f"{directory}/{name}.{key}" for key in RAW["paths"]}
            paths["journal_bytes"] = 100000
            config = make(node=name, active_file=f"{directory}/{name}", paths=paths)
            self.agents[name] = config, Agent(config, board, lambda: self.now, "boot")

    def _ask(self, name: str, peer: str) -> Observation:
        if {name, peer} in self.cut or peer not in self.snapshots:
            return Observation(f"peer:{peer}", self.now, TIMED_OUT)
        view = parse_peer(peer_json(self.snapshots[peer], self.now))
        return Observation(f"peer:{peer}", self.now, OK, "", view)

    def run(self) -> list[set[str]]:
        """Return the active balancers after each step of 2.5 s."""
        history = []
        for _ in range(10):
            self.now += 0.25
            for name in self.random.sample(NAMES, 3):
                config, agent = self.agents[name]
                self.seen = [
                    Observation("haproxy", self.now, FAILED if name in self.broken else OK),
                    *(self._ask(name, peer.name) for peer in config.peers),
                ]
                self.snapshots[name] = agent.step(lambda config=config: read_local_facts(config))
                history.append({n for n in NAMES if (self.directory / n).exists()})
        return history


@pytest.fixture(params=range(2))
def cluster(tmp_path: Path, request: pytest.FixtureRequest) -> Cluster:
    return Cluster(tmp_path, request.param)


@pytest.mark.parametrize("marker", ["resign", "maintenance_file"])
def test_planned_work_moves_the_role_without_a_gap(cluster: Cluster, marker: str) -> None:
    (first,) = cluster.run()[-1]
    (cluster.directory / f"{first}.{marker}").touch()
    history = cluster.run()
    (second,) = history[-1]
    assert second != first and all(history)
    (cluster.directory / f"{first}.{marker}").unlink()
    assert all(active == {second} for active in cluster.run())


def test_a_broken_link_moves_nothing_but_isolation_does(cluster: Cluster) -> None:
    (first,) = cluster.run()[-1]
    links = [{first, other} for other in NAMES if other != first]
    cluster.cut = links[:1]
    assert all(active == {first} for active in cluster.run())
    cluster.cut = links
    (second,) = cluster.run()[-1]
    cluster.cut = []
    assert second != first and all(active == {second} for active in cluster.run())


def test_a_node_in_maintenance_is_the_last_resort(cluster: Cluster) -> None:
    (cluster.directory / "n1.maintenance_file").touch()
    assert cluster.run()[-1] in ({"n2"}, {"n3"})
    cluster.broken = {"n2", "n3"}
    assert cluster.run()[-1] == {"n1"}


def test_one_of_several_active_balancers_remains(cluster: Cluster) -> None:
    cluster.run()
    for name in NAMES:
        (cluster.directory / name).touch()
    assert len(cluster.run()[-1]) == 1
