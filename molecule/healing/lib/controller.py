"""The scenario's controller. It is a container with systemd, because the alert receiver runs as a unit.

It mounts this checkout, with its Python and inventory, at the same paths. Run as a script, this file adds the spare to
the lab and starts the controller.
"""

from __future__ import annotations

import ipaddress
import os
import platform
import time

import yaml
from langflow_ha import ROOT
from langflow_ha.controller.containers import image
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.dev.lab import container, service
from langflow_ha.dev.lab.model import SPARE, Lab, NodeSpec

HOST, PORT = 50, 8790
RECEIVER = "langflow-ha-overload.service"
STATE = "/var/lib/langflow-ha-overload"
# The unit's sandbox may hide the checkout, and the playbook must not take CPU time from the nodes.
DROP_IN = f"[Service]\nBindPaths={ROOT}\nNice=10\n"
PREPARE = f"""set -e
ssh-keygen -A
systemctl restart ssh
mkdir -p /etc/systemd/system/{RECEIVER}.d
printf '%s' "$1" >/etc/systemd/system/{RECEIVER}.d/scenario.conf
"""


def lab() -> Lab:
    return service.load(f"molecule-{os.environ['MOLECULE_SCENARIO_NAME']}")


def machine(site: Lab) -> NodeSpec:
    """Return the controller's machine, which is not a node of the site."""
    return NodeSpec(
        name="controller",
        # The .venv uses this machine's system Python, so the Debian release must match.
        os=f"debian{platform.freedesktop_os_release()['VERSION_ID']}",
        groups=(),
        container=f"lfha-{site.name}-controller",
        address=str(ipaddress.ip_network(site.subnet).network_address + HOST),
        address6=str(ipaddress.ip_network(site.subnet6).network_address + HOST),
    )


def run(site: Lab, *command: str) -> str:
    """Run a command on the controller, and raise AssertionError with its output if it fails."""
    code, said = Engine().execute(machine(site).container, *command)
    assert code == 0, said[-4000:]
    return said


def write_settings(site: Lab) -> None:
    """Write the operator's settings for the overload hook, beside the lab's own variables file."""
    here = machine(site)
    settings = {
        "overload_enabled": True,
        "overload_url": f"https://{here.address}:{PORT}/overload",
        "overload_token": "known-to-the-scenario-alone",
        "overload_vault_password_file": str(site.vault_password_file),
        # With the spare there are two nodes, which need a tie-breaker to distinguish a dead peer
        # from a partition.
        "health_agent_tie_breakers": [{"address": here.address, "port": 22}],
    }
    file = site.inventory / "group_vars" / "all" / "scenario.yml"
    file.write_text(f"---\n{yaml.safe_dump(settings)}", "utf-8")


def start(site: Lab) -> None:
    """Start the controller, and wait until it has booted."""
    engine, here = Engine(), machine(site)
    hosts = container.hosts_file(site, here)
    hosts.write_text("127.0.0.1 localhost\n", "ascii")
    tag = image.ensure(engine, here.os, print)
    create, *rest = container.node_command(site, here, tag, container.has_cgroup_v2())
    engine.run(create, "--volume", f"{ROOT}:{ROOT}", *rest)
    engine.run("start", here.container)
    end = time.monotonic() + 90
    while engine.execute(here.container, "sh", "-c", PREPARE, "sh", DROP_IN)[0] != 0:
        assert time.monotonic() < end, "the controller does not boot"
        time.sleep(0.5)


def play(site: Lab, playbook: str, *options: str) -> str:
    """Run a playbook on the controller, as an operator there would."""
    variables = {
        "PATH": f"{ROOT}/.venv/bin:/usr/sbin:/usr/bin",
        "ANSIBLE_CONFIG": f"{ROOT}/ansible.cfg",
        "ANSIBLE_NOCOLOR": "1",
        "ANSIBLE_VAULT_PASSWORD_FILE": str(site.vault_password_file),
        "LC_ALL": "C.UTF-8",
    }
    given = [f"{name}={value}" for name, value in variables.items()]
    command = ("ansible-playbook", f"-i{site.inventory}", playbook, *options)
    return run(site, "env", "-C", str(ROOT), *given, *command)


def main() -> None:
    """Add the spare and start the controller."""
    site = lab()
    if not any(SPARE in node.groups for node in site.nodes):
        service.add(site, print, spare=True)
    site = lab()
    write_settings(site)
    start(site)


if __name__ == "__main__":
    main()
