"""Dedicated database disks for container nodes: sparse files on the host, attached as loop devices.

A drill can fill such a disk without filling the host's. Docker mounts it when the container starts and unmounts it
at power-off, and the data persists. On a host without loop devices, labs run without these disks.
"""

from __future__ import annotations

import os
import shutil
import subprocess
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from pathlib import Path

from langflow_ha.controller.containers.engine import LABEL, Engine
from langflow_ha.controller.containers.image import NAME
from langflow_ha.controller.containers.model import LabError
from langflow_ha.dev.lab.model import CONTAINER, Lab, NodeSpec

MOUNT = "/var/lib/postgresql"
SIZE = 10 * 1024**3
"""Bytes. Exceeds the WAL that PostgreSQL may retain for itself plus an absent standby. Unused space is not allocated."""

LOOP_DEVICES, LOOP_CONTROL = "b 7:*", "c 10:237"
"""Linux's fixed numbers of /dev/loop* and /dev/loop-control."""

# Docker mounts the symlink, because the device number may change when the host reboots.
# The trial mount detects failures before the container is created.
_ATTACH = """\
set -eu
for node in "$@"; do
  device=$(losetup --noheadings --output NAME --associated "/disks/$node.ext4" | head -n 1)
  test -n "$device" || device=$(losetup --find --show "/disks/$node.ext4")
  mount -t ext4 "$device" /mnt
  umount /mnt
  ln -sfn "$device" "/disks/$node"
done
"""
# A mounted device is detached when it is last unmounted.
_DETACH = """\
for node in "$@"; do
  for device in $(losetup --noheadings --output NAME --associated "/disks/$node.ext4"); do
    losetup --detach "$device"
  done
done
"""


def _file(lab: Lab, node: NodeSpec) -> Path:
    return _disks(lab.directory) / f"{node.name}.ext4"


def _disks(directory: Path) -> Path:
    return directory.resolve() / "disks"


def volume(node: NodeSpec) -> str:
    """Return the name of the Docker volume for the node's disk."""
    return f"{node.container}-databases"


def wanted(node: NodeSpec) -> bool:
    """Tell whether a node needs a dedicated database disk. A virtual machine already has its own disk."""
    return node.kind == CONTAINER and "postgresql" in node.groups


def exists(lab: Lab, node: NodeSpec) -> bool:
    """Tell whether a node has a dedicated database disk."""
    return _file(lab, node).exists()


def make(
    engine: Engine, lab: Lab, nodes: Sequence[NodeSpec], image: str, say: Callable[[str], None]
) -> None:
    """Create disks for new nodes, or report why the host cannot provide them."""
    new = [node for node in nodes if wanted(node) and not exists(lab, node)]
    try:
        for node in new:
            _format(_file(lab, node))
        # Include existing disks: if their volumes are lost, Docker would create unlabelled ones that `lab down` does not remove.
        existing = [node for node in nodes if exists(lab, node)]
        attach(engine, lab, existing, image)
        for node in existing:
            _name(engine, lab, node)
    except LabError as error:
        say(f"the databases share this machine's disk, which no drill may fill: {error}")
        with suppress(LabError):
            _in_helper(engine, lab.directory, image, _DETACH, [node.name for node in new])
        for node in new:
            _file(lab, node).unlink(missing_ok=True)


def attach(engine: Engine, lab: Lab, nodes: Iterable[NodeSpec], image: str) -> None:
    """Attach the disks of these nodes to loop devices, unless they are already attached."""
    names = [node.name for node in nodes if exists(lab, node)]
    if names:
        _in_helper(engine, lab.directory, image, _ATTACH, names)


def remove(engine: Engine, lab: Lab, node: NodeSpec, image: str) -> None:
    """Delete a node's disk after its container has been removed."""
    if not exists(lab, node):
        return
    engine.run("volume", "rm", volume(node))
    _in_helper(engine, lab.directory, image, _DETACH, [node.name])
    _file(lab, node).unlink()


def detach(engine: Engine, directory: Path, say: Callable[[str], None]) -> None:
    """Detach the loop devices of a lab's disks. Devices in use are released with their containers."""
    names = [file.stem for file in _disks(directory).glob("*.ext4")]
    images = engine.run("images", "--quiet", NAME).split() if names else []
    if images:
        _in_helper(engine, directory, images[0], _DETACH, names)
    elif names:
        say(
            f"the loop devices stay attached because no lab image is left to detach them: losetup --list shows those of {directory}"
        )


def _format(file: Path) -> None:
    file.parent.mkdir(exist_ok=True)
    # /usr/sbin is not in every user's PATH.
    mkfs = shutil.which("mkfs.ext4", path=f"{os.environ.get('PATH', '')}:/usr/sbin:/sbin")
    if mkfs is None:
        raise LabError("there is no mkfs.ext4 command; install e2fsprogs")
    try:
        with file.open("xb") as image:
            image.truncate(SIZE)
        subprocess.run(
            [mkfs, "-q", "-E", "lazy_journal_init=1", str(file)],
            check=True,
            capture_output=True,
            text=True,
        )
    except OSError as error:
        raise LabError(str(error)) from error
    except subprocess.CalledProcessError as error:
        raise LabError(f"mkfs.ext4: {error.stderr.strip()}") from error


def _in_helper(
    engine: Engine, directory: Path, image: str, script: str, names: Iterable[str]
) -> None:
    """Run a script in a container that is allowed to attach loop devices and mount file systems."""
    command = ["run", "--rm", "--network", "none", "--volume", "/dev:/dev"]
    command += ["--cap-add", "SYS_ADMIN", "--device-cgroup-rule", f"{LOOP_DEVICES} rwm"]
    command += ["--device-cgroup-rule", f"{LOOP_CONTROL} rwm"]
    for unconfined in ("seccomp", "apparmor"):
        command += ["--security-opt", f"{unconfined}=unconfined"]
    command += ["--volume", f"{_disks(directory)}:/disks", image, "/bin/sh", "-c", script]
    engine.run(*command, "disks", *names)


def _name(engine: Engine, lab: Lab, node: NodeSpec) -> None:
    options = ["--opt", "type=ext4", "--opt", f"device={_file(lab, node).with_suffix('')}"]
    engine.run("volume", "create", "--label", f"{LABEL}={lab.name}", *options, volume(node))
