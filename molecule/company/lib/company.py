"""Make a new lab look like a company's machines and inventory."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import yaml
from lab_user import lab_name
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab

DOMAIN = "corp.example.org"
SUDO_PASSWORD = "it's a $ecret #1"
ACCOUNT = """set -e
apt-get update -qq
apt-get install -y -qq --no-install-recommends sudo $2
useradd --create-home --shell /bin/bash --groups sudo ops
printf 'ops:%s\\n' "$1" | chpasswd
cp -r /root/.ssh /home/ops/
chown -R ops: /home/ops/.ssh
"""
OWN_HAPROXY = """set -e
printf 'listen wiki\\n    bind :80\\n    http-request return status 200\\n' >> /etc/haproxy/haproxy.cfg
systemctl restart haproxy
"""


def full(name: str) -> str:
    return f"{name}.{DOMAIN}"


def prepare_machines(lab: Lab) -> None:
    """Give every node an account whose sudo asks for a password, and the first one an HAProxy of its own."""
    for node in lab.nodes:
        packages = "haproxy" if node is lab.nodes[0] else ""
        Engine().run("exec", node.container, "sh", "-c", ACCOUNT, "sh", SUDO_PASSWORD, packages)
    Engine().run("exec", lab.nodes[0].container, "sh", "-c", OWN_HAPROXY)


def rewrite_inventory(lab: Lab) -> None:
    """Name the hosts by FQDN without an address, and add entries that do not belong to the kit."""
    file = lab.inventory / "hosts.yml"
    top = yaml.safe_load(file.read_text("utf-8"))["all"]
    for group in top["children"].values():
        group["hosts"] = {full(name): own for name, own in group.get("hosts", {}).items()}
    for own in top["children"]["cluster"]["hosts"].values():
        # This replaces DNS, which the lab does not have.
        own["ansible_ssh_extra_args"] = f"-o HostName={own.pop('ansible_host')}"
    top["children"]["wiki"] = {"hosts": {full("wiki"): {"ansible_connection": "winrm"}}}
    top["vars"] |= {"ansible_user": "ops", "ansible_become_password": SUDO_PASSWORD}
    file.write_text(yaml.safe_dump({"all": top}, sort_keys=False), "utf-8")

    variables = lab.inventory / "group_vars/all"
    own = {"company_ntp": "x", "java_version": "latest"}
    short = {"operator_networks": lab.subnet, "vip_ipv4": lab.vip, "vip_ipv6": lab.vip6}
    (variables / "our_company.yml").write_text(yaml.safe_dump(own | short), "utf-8")
    shutil.copy(Path(__file__).parents[1] / "settings.yml", variables / "users.yml")

    record = lab.directory / "lab.json"
    info = json.loads(record.read_text("utf-8"))
    for node in info["nodes"]:
        node["name"] = full(node["name"])
    record.write_text(json.dumps(info, indent=2), "utf-8")


if __name__ == "__main__":
    new = service.load(lab_name())
    prepare_machines(new)
    rewrite_inventory(new)
