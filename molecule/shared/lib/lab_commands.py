"""Run the kit's commands and playbooks against a lab's inventory."""

from __future__ import annotations

import subprocess
from collections.abc import Callable

import pytest
from langflow_ha import ROOT
from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.demo.steps import tool


def inventory_of(site: Site) -> list[str]:
    """Return the options that name the lab's inventory and its vault password."""
    assert site.lab
    return ["-i", str(site.inventory), "--vault-password-file", str(site.lab / "vault-password")]


def run(site: Site, *command: str) -> str:
    """Run a command against the lab's inventory, and return its output."""
    done = subprocess.run(
        [*command, *inventory_of(site)], capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout[-6000:] + done.stderr
    return done.stdout


@pytest.fixture(scope="session")
def playbook(site: Site) -> Callable[..., str]:
    """Ansible shares the cores with the nodes, so it runs at low CPU priority."""
    command = str(ROOT / "scripts/behind"), tool("ansible-playbook")
    return lambda name, *more: run(site, *command, str(ROOT / "playbooks" / name), *more)
