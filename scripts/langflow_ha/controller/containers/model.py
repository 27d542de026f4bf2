"""What labs share with the commands that build in containers or work on a lab's site."""

from __future__ import annotations

import ipaddress

from langflow_ha import DATA, INSTALLED
from langflow_ha.controller.platforms import platforms

LABS = DATA / ".lab"
SETUP = "install and start Docker, and install mmdebstrap" if INSTALLED else "run `make setup`"
"""The fix for a missing container engine."""
RELEASES = {row.system: codename for codename, row in platforms().items() if row.id == "debian"}


class LabError(Exception):
    """The lab cannot do what was asked; the text says why and what to do."""


def gateway(subnet: str) -> str:
    """Return this machine's address in a lab's network."""
    return str(ipaddress.ip_network(subnet).network_address + 1)
