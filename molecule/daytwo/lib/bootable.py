"""Let the containers of a lab pass for machines until they have booted once: bootable.py LAB.

All but the kernel then stops and starts as on a machine, in systemd's order.
"""

from __future__ import annotations

import sys

from langflow_ha.controller.containers.engine import Engine
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab

# Mounts end with the boot. That the kernel's own boot id is back then tells Ansible that it is over.
DISGUISE = """set -e
mount --bind /bin/false /usr/bin/systemd-detect-virt
cat /proc/sys/kernel/random/uuid >/run/boot_id
mount --bind /run/boot_id /proc/sys/kernel/random/boot_id
"""


def make_bootable(lab: Lab) -> None:
    """Disguise every node, and have the engine start it again: to that, a boot is a failure of the container."""
    engine = Engine()
    for node in lab.nodes:
        engine.run("update", "--restart=on-failure:1", node.container)
        engine.run("exec", node.container, "sh", "-c", DISGUISE)


if __name__ == "__main__":
    make_bootable(service.load(sys.argv[1]))
