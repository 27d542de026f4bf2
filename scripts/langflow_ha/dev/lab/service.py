"""Bring a lab up, take it down, cut and restore power. Every step can be repeated."""

from __future__ import annotations

import json
import shutil
import subprocess
import time
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path

from langflow_ha.controller.containers import image
from langflow_ha.controller.containers.engine import LABEL, Engine
from langflow_ha.controller.containers.model import LABS, LabError
from langflow_ha.controller.models import lab_servers
from langflow_ha.dev.lab import container, disk, inventory, link, vm, vm_image
from langflow_ha.dev.lab.model import (
    CONTAINER,
    VM,
    Lab,
    NodeSpec,
    from_info,
    with_added_node,
    without_node,
)

Say = Callable[[str], None]

BOOT_S = {CONTAINER: 90.0, VM: 300.0}
"""Boot timeout in seconds, by node kind."""


def _keygen(path: Path, comment: str) -> None:
    if path.exists():
        return
    path.parent.mkdir(parents=True, exist_ok=True)
    command = ["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", comment, "-f", str(path)]
    try:
        subprocess.run(command, check=True, capture_output=True, text=True)
    except FileNotFoundError as error:
        raise LabError("there is no ssh-keygen command; install openssh-client") from error


def load(name: str) -> Lab:
    """Read an existing lab; LabError when there is none of that name."""
    file = LABS / name / "lab.json"
    if not file.is_file():
        raise LabError(
            f"there is no lab {name!r}; `langflow-ha lab list` shows them, `lab up` makes one"
        )
    return from_info(json.loads(file.read_text("utf-8")))


def names() -> list[str]:
    """Return the names of the labs that have a directory."""
    return sorted(file.parent.name for file in LABS.glob("*/lab.json"))


def _create_network(engine: Engine, lab: Lab) -> None:
    """Create the lab's network unless it exists."""
    if engine.succeeds("network", "inspect", lab.network):
        return
    engine.run(
        "network",
        "create",
        "--label",
        f"{LABEL}={lab.name}",
        "--subnet",
        lab.subnet,
        "--gateway",
        lab.gateway,
        "--ipv6",
        "--subnet",
        lab.subnet6,
        lab.network,
    )


def _create(engine: Engine, lab: Lab, node: NodeSpec, say: Say) -> None:
    """Create a node without starting it, and build its image if needed."""
    if node.kind == VM:
        vm.check_host()
        vm.create(engine, lab, node, *vm_image.ensure(engine, node.os, say))
    else:
        container.create(engine, lab, node, image.ensure(engine, node.os, say))


def _provide_disks(engine: Engine, lab: Lab, states: Mapping[str, str], say: Say) -> None:
    """Create the disks of new nodes, and attach the disks of powered-off nodes."""
    new = [node for node in lab.nodes if node.container not in states and disk.wanted(node)]
    off = [node for node in lab.nodes if states.get(node.container, "running") != "running"]
    if new:
        disk.make(engine, lab, new, image.ensure(engine, new[0].os, say), say)
    if any(disk.exists(lab, node) for node in off):
        disk.attach(engine, lab, off, image.ensure(engine, off[0].os, say))


def _not_ready_reason(engine: Engine, lab: Lab, node: NodeSpec) -> str:
    """Return why a node is not ready, or an empty string."""
    if node.kind == VM:
        return vm.unready(lab, node)
    return container.unready(engine, node)


def _write_keys(lab: Lab) -> None:
    _keygen(lab.ssh_key, f"langflow-ha-lab-{lab.name}")
    lines = []
    for node in lab.nodes:
        host_key = lab.directory / "ssh" / node.name / "ssh_host_ed25519_key"
        _keygen(host_key, node.name)
        kind, key, _ = host_key.with_name(f"{host_key.name}.pub").read_text("ascii").split(" ", 2)
        lines.append(f"{node.address},{node.address6} {kind} {key}\n")
    lab.known_hosts.write_text("".join(lines), "ascii")


def up(lab: Lab, say: Say) -> None:
    """Create the lab or start its missing nodes; running nodes are left alone."""
    engine = Engine()
    engine.check()
    file = lab.directory / "lab.json"
    if file.is_file() and load(lab.name) != lab:
        raise LabError(
            f"lab {lab.name} exists with other settings; `langflow-ha lab down --name {lab.name}` first"
        )
    lab.directory.mkdir(parents=True, exist_ok=True)
    lab.directory.chmod(0o700)
    _create_network(engine, lab)
    _write_keys(lab)
    states = engine.states(lab.name)
    _provide_disks(engine, lab, states, say)
    for node in lab.nodes:
        if node.container not in states:
            _create(engine, lab, node, say)
        if states.get(node.container) != "running":
            engine.run("start", node.container)
            say(f"started {node.name} ({node.os}, {node.address}, {node.address6})")
        else:
            say(f"{node.name} is running ({node.address})")
    inventory.write(lab, say)
    _note(lab)
    wait(lab, say)


def _lose(engine: Engine, lab: Lab, node: NodeSpec, say: Say) -> None:
    if node.container in engine.states(lab.name):
        engine.run("rm", "--force", "--volumes", node.container)
    if disk.exists(lab, node):
        disk.remove(engine, lab, node, image.ensure(engine, node.os, say))
    say(f"{node.name} is lost, with its disks")


def add(lab: Lab, say: Say, *, spare: bool = False) -> None:
    """Add a node to the lab and its inventory. The playbooks deploy it; a spare is deployed when the overload hook fires."""
    larger = with_added_node(lab, spare=spare)
    _note(larger)
    up(larger, say)


def remove(lab: Lab, name: str, say: Say) -> None:
    """Remove the last added node and its disks from the lab and its inventory."""
    smaller = without_node(lab, name)
    _lose(Engine(), lab, lab.node(name), say)
    _note(smaller)
    inventory.write(smaller, say)


def _note(lab: Lab) -> None:
    """Save the lab's description to lab.json."""
    (lab.directory / "lab.json").write_text(json.dumps(lab.info(), indent=2) + "\n", "utf-8")


def replace(lab: Lab, nodes: Iterable[NodeSpec], say: Say) -> None:
    """Destroy nodes and their disks, and replace them with empty machines.

    Names, addresses and SSH host keys are kept, although a real replacement would have a new host key.
    """
    engine = Engine()
    lost = list(nodes)
    for node in lost:
        _lose(engine, lab, node, say)
    _provide_disks(engine, lab, engine.states(lab.name), say)
    for node in lost:
        _create(engine, lab, node, say)
        engine.run("start", node.container)
    wait(lab, say)


def down(name: str, say: Say) -> None:
    """Remove a lab's model servers, containers, network and directory. Images and artefacts stay."""
    lab_servers.stop(LABS / name)
    link.remove(LABS / name)
    engine = Engine()
    engine.check()
    disk.detach(engine, LABS / name, say)
    engine.remove(name, f"lfha-{name}")
    shutil.rmtree(LABS / name, ignore_errors=True)
    say(f"lab {name} is gone; images and artefacts are kept")


def select(lab: Lab, nodes: Iterable[str], every: bool) -> list[NodeSpec]:
    """Return the nodes that were named, or all of them."""
    chosen = list(nodes)
    if every == bool(chosen):
        raise LabError("name the nodes, or give --all")
    return list(lab.nodes) if every else [lab.node(name) for name in chosen]


def power_off(nodes: Iterable[NodeSpec]) -> None:
    """Simulate a power failure: kill all processes of the nodes at once, so that none can flush its data."""
    Engine().run("kill", *(node.container for node in nodes))


def power_on(nodes: Iterable[NodeSpec]) -> None:
    """Boot powered-off nodes in the given order."""
    engine = Engine()
    for node in nodes:
        engine.run("start", node.container)


def wait(lab: Lab, say: Say, timeout: float = 0.0) -> None:
    """Wait until systemd is `running` and SSH answers on every node.

    Raises LabError after `timeout` seconds; 0 uses the boot timeout of the slowest node kind.
    """
    engine = Engine()
    timeout = timeout or max(BOOT_S[node.kind] for node in lab.nodes)
    started = time.monotonic()
    waiting = {node.name: "" for node in lab.nodes}
    while waiting:
        for node in [node for node in lab.nodes if node.name in waiting]:
            reason = _not_ready_reason(engine, lab, node)
            if reason:
                waiting[node.name] = reason
            else:
                del waiting[node.name]
        if not waiting:
            break
        if time.monotonic() - started > timeout:
            reasons = "; ".join(f"{name}: {reason}" for name, reason in waiting.items())
            raise LabError(f"not ready after {timeout:.0f} s: {reasons}")
        time.sleep(0.5)
    say(f"{len(lab.nodes)} nodes are up after {time.monotonic() - started:.1f} s")
