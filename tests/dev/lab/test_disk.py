"""The lab's database disks, with a fake container engine and a stub for mkfs."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

import pytest
from langflow_ha.controller.containers import image
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.containers.model import LabError
from langflow_ha.dev.lab import disk, model, service
from langflow_ha.dev.lab.container import node_command
from langflow_ha.dev.lab.model import Lab, plan

LAB = plan("d", "tiers")


class FakeEngine(Engine):
    """An engine that records its calls, and fails those that have `refuses` as an argument."""

    def __init__(self) -> None:
        self.calls: list[str] = []
        self.refuses = "nothing"

    def run(self, *arguments: str) -> str:
        self.calls.append(" ".join(arguments))
        if self.refuses in arguments:
            raise LabError("no loop devices here")
        return "image-id" if arguments[0] == "images" else ""

    def calls_with(self, word: str) -> list[str]:
        return [line for line in self.calls if word in line]


@pytest.fixture
def lab(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Lab:
    monkeypatch.setattr(model, "LABS", tmp_path)
    (tmp_path / "mkfs.ext4").write_text("#!/bin/sh\n")
    (tmp_path / "mkfs.ext4").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    LAB.directory.mkdir()
    return LAB


def files(lab: Lab) -> list[str]:
    return sorted(path.name for path in (lab.directory / "disks").iterdir())


def test_only_database_containers_get_a_disk_and_it_is_sparse(lab: Lab) -> None:
    messages: list[str] = []
    engine = FakeEngine()
    disk.make(engine, lab, lab.nodes, "image", messages.append)
    assert files(lab) == ["db1.ext4"]
    made = (lab.directory / "disks/db1.ext4").stat()
    assert made.st_size == disk.SIZE
    assert made.st_blocks * 512 < 1024**2
    (attached,) = engine.calls_with("losetup --find")
    assert attached.endswith("disks db1")
    (named,) = engine.calls_with("volume create")
    assert f"device={lab.directory.resolve()}/disks/db1 lfha-d-db1-databases" in named
    assert messages == []
    assert not any(disk.wanted(node) for node in plan("v", "vms").nodes)


def test_a_node_with_a_disk_mounts_it_at_the_database_directory(lab: Lab) -> None:
    node = lab.nodes[0]
    mount = f"lfha-d-db1-databases:{disk.MOUNT}"
    assert mount in node_command(lab, node, "image", True, own_disk=True)
    assert mount not in node_command(lab, node, "image", True)


@pytest.mark.parametrize("refuses", ["run", "volume"])
def test_without_loop_devices_disks_are_skipped_with_a_message(lab: Lab, refuses: str) -> None:
    messages: list[str] = []
    engine = FakeEngine()
    engine.refuses = refuses
    disk.make(engine, lab, lab.nodes, "image", messages.append)
    assert "no loop devices here" in messages[0]
    assert files(lab) == []
    assert engine.calls_with("losetup --detach")
    assert not disk.exists(lab, lab.nodes[0])


def test_without_mkfs_the_message_says_to_install_e2fsprogs(
    lab: Lab, monkeypatch: pytest.MonkeyPatch
) -> None:
    messages: list[str] = []
    monkeypatch.setattr(shutil, "which", lambda *_, **__: None)
    disk.make(FakeEngine(), lab, lab.nodes, "image", messages.append)
    assert "install e2fsprogs" in messages[0]


def test_an_existing_disk_is_reattached_and_not_reformatted(lab: Lab) -> None:
    disk.make(FakeEngine(), lab, lab.nodes, "image", print)
    (lab.directory / "disks/db1.ext4").write_text("rows")
    engine = FakeEngine()
    disk.make(engine, lab, lab.nodes, "image", print)
    assert (lab.directory / "disks/db1.ext4").read_text() == "rows"
    assert engine.calls_with("losetup --find")[-1].endswith("disks db1")
    # The volume is created again in case the engine has lost it. An existing volume is not changed.
    assert len(engine.calls_with("volume create")) == 1


def test_disks_are_attached_for_stopped_nodes_but_not_for_running_ones(
    lab: Lab, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(image, "ensure", lambda *_: "image")
    engine = FakeEngine()
    service._provide_disks(engine, lab, {}, print)
    before = len(engine.calls)
    running = {node.container: "running" for node in lab.nodes}
    service._provide_disks(engine, lab, running, print)
    assert len(engine.calls) == before
    service._provide_disks(engine, lab, running | {"lfha-d-db1": "exited"}, print)
    assert "losetup --find" in engine.calls[-1]


def test_detach_releases_the_labs_loop_devices(lab: Lab) -> None:
    engine = FakeEngine()
    disk.detach(engine, lab.directory, print)
    assert engine.calls == []
    disk.make(engine, lab, lab.nodes, "image", print)
    disk.detach(engine, lab.directory, print)
    assert "losetup --detach" in engine.calls[-1]
    assert engine.calls[-1].endswith("disks db1")


def test_the_losetup_container_is_not_privileged(lab: Lab) -> None:
    engine = FakeEngine()
    disk.make(engine, lab, lab.nodes, "image", print)
    (call,) = engine.calls_with("losetup --find")
    assert "--privileged" not in call
    assert "--cap-add SYS_ADMIN --device-cgroup-rule b 7:* rwm" in call
