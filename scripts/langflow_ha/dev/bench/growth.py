"""Counts the controller's CPU time for site.yml at several sizes of a site. No node is contacted.

The plays, the wiring and preflight are the real ones. The other roles have no tasks, but Ansible still validates their
arguments, which evaluates the wiring of every role for every host.
"""

from __future__ import annotations

import os
import re
import resource
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Mapping, Sequence
from itertools import pairwise
from pathlib import Path
from statistics import median

import yaml

from langflow_ha import ROOT
from langflow_ha.controller.bundle import artefacts, langflow
from langflow_ha.controller.secrets.init import create_password_file, init_secrets
from langflow_ha.dev.bench.targets import Target
from langflow_ha.dev.demo.steps import StepError

SIZES = (3, 10, 30, 100)
EXAMPLE = re.compile(r"CHANGE_ME +# e\.g\. (\S+)")


def measure(sizes: Sequence[int], repeat: int, say: Callable[[str], None]) -> dict[int, float]:
    """Return the median CPU seconds for each number of hosts. Raises StepError."""
    seconds: dict[int, list[float]] = {hosts: [] for hosts in sizes}
    # The sizes alternate, because the speed of a shared host drifts.
    for hosts in list(sizes) * repeat:
        seconds[hosts].append(measure_once(hosts))
        say(f"{hosts} hosts: {seconds[hosts][-1]:.0f} CPU seconds")
    return {hosts: median(runs) for hosts, runs in seconds.items()}


def measure_once(hosts: int) -> float:
    """Return the CPU seconds of one site.yml."""
    with tempfile.TemporaryDirectory() as directory:
        write_kit(Path(directory))
        write_inventory(Path(directory), hosts)
        return cpu_seconds(Path(directory), "site.yml")


def write_kit(kit: Path) -> None:
    """Copy the playbooks, and the roles with empty task files."""
    (kit / "scripts").symlink_to(ROOT / "scripts")
    for part in ("playbooks", "roles"):
        shutil.copytree(ROOT / part, kit / part)
    shutil.rmtree(kit / "roles/preflight")
    for file in kit.glob("roles/*/tasks/*.yml"):
        file.write_text("[]\n", "utf-8")
    (kit / "roles/preflight").symlink_to(ROOT / "roles/preflight")


def write_inventory(kit: Path, hosts: int) -> None:
    """Fill in inventories/standard, whose three nodes have every role, and add LangFlow nodes up to `hosts`."""
    inventory = shutil.copytree(ROOT / "inventories/standard", kit / "inventory")
    for file in inventory.rglob("*.yml"):
        file.write_text(EXAMPLE.sub(r"\1", file.read_text("utf-8")), "utf-8")
    tree = yaml.safe_load((inventory / "hosts.yml").read_text("utf-8"))
    groups = tree["all"]["children"]
    for number in range(4, hosts + 1):
        groups["cluster"]["hosts"][f"n{number}"] = {"ansible_host": f"198.18.10.{100 + number}"}
        groups["langflow"]["hosts"][f"n{number}"] = None
    (inventory / "hosts.yml").write_text(yaml.safe_dump(tree, sort_keys=False), "utf-8")
    create_password_file(kit / "vault-password")
    init_secrets(inventory, kit / "vault-password", "langflow")
    minio = kit / "minio"
    minio.touch()
    artefacts.checksum_file(minio).write_text(f"{artefacts.sha256(minio)}  minio\n", "utf-8")
    extra = {
        "minio_binary": str(minio),
        "postgresql_max_connections": 300 + 40 * hosts,
        "__installed_release": langflow.release("debian13", langflow.VERSION),
    }
    (kit / "extra.yml").write_text(yaml.safe_dump(extra), "utf-8")


def cpu_seconds(kit: Path, playbook: str) -> float:
    """Run a playbook and return the CPU time of Ansible and its workers, which other load changes little."""
    environment = {
        **os.environ,
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_ROLES_PATH": str(kit / "roles"),
        "ANSIBLE_VAULT_PASSWORD_FILE": str(kit / "vault-password"),
        # Mitogen would bypass the stubs.
        "ANSIBLE_STRATEGY": "linear",
    }
    argv = [sys.executable, "-m", "langflow_ha.dev.bench.stubbed", "--connection=local"]
    argv += ["-i", f"{kit}/inventory", "-e", f"@{kit}/extra.yml", f"{kit}/playbooks/{playbook}"]
    before = _child_cpu_seconds()
    done = subprocess.run(
        argv, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    if done.returncode:
        output = done.stdout.partition("PLAY RECAP")[0] + done.stderr
        raise StepError(f"{playbook} failed with stubbed nodes:\n{output[-2000:]}")
    return _child_cpu_seconds() - before


def _child_cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def judge(seconds: Mapping[int, float]) -> Target:
    """Compare each size with the one before it: the time per host must not rise."""
    return Target(
        "the controller's CPU time for preflight and site.yml's wiring grows no faster than the number of hosts",
        "; ".join(f"{hosts} hosts: {took:.0f} s" for hosts, took in seconds.items()),
        all(seconds[more] / more <= seconds[fewer] / fewer for fewer, more in pairwise(seconds)),
    )
