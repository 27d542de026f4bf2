"""Disguise a lab's containers as machines until their next boot: bootable.py LAB.

Everything but the kernel then stops and starts in systemd's order, as on a real machine.
"""

from __future__ import annotations

import sys

from langflow_ha.controller.containers.engine import Engine
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab

# The mounts vanish at the reboot. The kernel's real boot id then shows Ansible that the reboot is
# over.
DISGUISE = """set -e
mount --bind /bin/false /usr/bin/systemd-detect-virt
cat /proc/sys/kernel/random/uuid >/run/boot_id
mount --bind /run/boot_id /proc/sys/kernel/random/boot_id
"""


def make_bootable(lab: Lab) -> None:
    """Disguise every node, and make the engine restart it, because the engine sees a reboot as a failed container."""
    engine = Engine()
    for node in lab.nodes:
        engine.run("update", "--restart=on-failure:1", node.container)
        engine.run("exec", node.container, "sh", "-c", DISGUISE)


if __name__ == "__main__":
    make_bootable(service.load(sys.argv[1]))
