"""`LAB_NAME=molecule-absence pytest molecule/absence/tests` tests an existing lab."""

import pytest
from lab_commands import playbook  # noqa: F401
from lab_fixtures import *  # noqa: F403
from lab_fixtures import until
from langflow_ha.controller.secrets.init import paths
from langflow_ha.controller.secrets.vault import Vault
from langflow_ha.dev.lab import service


@pytest.fixture
def node(status):
    """A node that leads nothing. The cluster can fail over before and after the test."""

    def healthy():
        found = status()
        return found if found["verdict"]["can_fail_over"] else None

    nodes = until(healthy, "a healthy cluster")["nodes"]
    yield min(nodes, key=lambda n: (n["postgresql"] == "primary", n["valkey"] == "master"))["name"]
    until(healthy, "a healthy cluster", 300)


@pytest.fixture
def advice(status):
    """Waits for the warning about a node's fault, and returns it."""

    def look(node, fault):
        warnings = status()["verdict"]["warnings"]
        return next((w for w in warnings if w.startswith(f"{node}: ") and fault in w), "")

    return lambda node, fault: until(lambda: look(node, fault), f"{node}: {fault}", 300)


@pytest.fixture
def power(lab):
    """Switches a node's power, as in `power("n1", "off", "on")`."""

    def switch(node, *states):
        for state in states:
            action = {"off": service.power_off, "on": service.power_on}[state]
            action(each for each in lab.nodes if each.name == node)

    return switch


@pytest.fixture(scope="session")
def vault(lab):
    return Vault(paths(lab.inventory)[0], lab.vault_password_file).read()
