"""The record of cluster addresses that preflight found for hosts that the inventory gives by name.

It is a file beside the inventory, because playbooks need the address of a node that is down or outside --limit.
"""

from __future__ import annotations

import fcntl
import os
import re
from pathlib import Path

FILE = "cluster-addresses.txt"
"""Ansible does not read a .txt file as an inventory source."""
HEAD = "# Written by playbooks/preflight.yml for hosts without an IP address in the inventory. Keep it in version control.\n"
LINE = re.compile(r"^(\d+(?:\.\d+){3})[ \t]+(\S.*?)[ \t]*$", re.MULTILINE)


def read(directory: Path) -> dict[str, str]:
    """Return the recorded address of each host."""
    try:
        text = (directory / FILE).read_text("utf-8-sig", errors="replace")
    except FileNotFoundError:
        return {}
    return {name: address for address, name in LINE.findall(text)}


def record(directory: Path, name: str, address: str) -> None:
    """Record one host's address. Ansible's workers call this at the same time."""
    lock = os.open(directory, os.O_RDONLY)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX)
        hosts = read(directory) | {name: address}
        new = directory / f".{FILE}"
        new.write_text(HEAD + "".join(f"{hosts[host]} {host}\n" for host in sorted(hosts)), "utf-8")
        new.replace(directory / FILE)
    finally:
        os.close(lock)
