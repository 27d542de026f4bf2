"""Adding and removing lab nodes and their disks, with a fake container engine."""

from __future__ import annotations

from pathlib import Path

import pytest
from langflow_ha.controller.containers import image
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.containers.model import LabError
from langflow_ha.dev.lab import container, disk, inventory, model, service
from langflow_ha.dev.lab.model import Lab, plan, with_added_node, without_node


class FakeEngine(Engine):
    """Records its calls, and tracks the containers that were created and not removed."""

    def __init__(self, containers: list[str]) -> None:
        self.calls: list[str] = []
        self.containers = containers

    def run(self, *arguments: str) -> str:
        self.calls.append(" ".join(arguments))
        if arguments[0] == "rm":
            self.containers.remove(arguments[-1])
        return ""

    def states(self, lab: str) -> dict[str, str]:
        return dict.fromkeys(self.containers, "running")


def test_an_added_node_gets_the_next_name_and_joins_no_quorum() -> None:
    larger = with_added_node(plan("d"))
    node = larger.node("n4")
    assert (node.address, node.container) == ("198.18.10.14", "lfha-d-n4")
    assert node.address6 == "fd00:198:18:10::14"
    assert not {"etcd", "valkey", "minio"} & set(node.groups)
    assert without_node(larger, "n4") == plan("d")


def test_a_spare_is_not_a_cluster_member_and_can_be_removed() -> None:
    larger = with_added_node(plan("d"), spare=True)
    children = inventory.hosts(larger)["all"]["children"]
    assert list(children["cluster"]["hosts"]) == ["n1", "n2", "n3"]
    assert children["spare"]["hosts"]["n4"]["ansible_host"] == "198.18.10.14"
    assert "spare" not in inventory.hosts(plan("d"))["all"]["children"]
    assert without_node(larger, "n4") == plan("d")


def test_removing_an_original_node_or_growing_the_tiers_topology_is_refused() -> None:
    with pytest.raises(LabError, match="is not the last added node"):
        without_node(plan("d"), "n3")
    with pytest.raises(LabError, match="topology 'tiers'"):
        with_added_node(plan("d", "tiers"))


def test_replacing_a_node_wipes_only_its_own_disk(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(model, "LABS", tmp_path)
    lab: Lab = plan("d")
    (lab.directory / "disks").mkdir(parents=True)
    for node in lab.nodes:
        (lab.directory / f"disks/{node.name}.ext4").write_text("rows")
    engine = FakeEngine([node.container for node in lab.nodes])
    created: list[str] = []
    monkeypatch.setattr(service, "Engine", lambda: engine)
    monkeypatch.setattr(image, "ensure", lambda *_: "image")
    monkeypatch.setattr(disk, "_format", lambda file: file.write_text("empty"))
    monkeypatch.setattr(container, "create", lambda _e, _l, node, _i: created.append(node.name))
    monkeypatch.setattr(service, "wait", lambda *_: None)
    service.replace(lab, [lab.node("n1")], lambda _: None)
    content = {path.name: path.read_text() for path in (lab.directory / "disks").iterdir()}
    assert content == {"n1.ext4": "empty", "n2.ext4": "rows", "n3.ext4": "rows"}
    assert created == ["n1"]
    order = [line.split(" ")[0] for line in engine.calls]
    # The volume cannot go before the container, nor the device before the volume.
    assert order[:3] == ["rm", "volume", "run"]
    assert engine.calls[-1] == "start lfha-d-n1"
