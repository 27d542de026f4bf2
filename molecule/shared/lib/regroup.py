"""Edit the inventory as docs/nodes.md says: regroup.py HOSTS_FILE HOST GROUP…."""

from __future__ import annotations

import sys
from pathlib import Path

import yaml


def regroup(file: Path, host: str, first: str, *others: str) -> None:
    """Move a host into exactly these groups. Its addresses are written in the first group."""
    inventory = yaml.safe_load(file.read_text("utf-8"))
    groups = inventory["all"]["children"]
    addresses = groups["cluster"]["hosts"][host]
    for group in groups.values():
        group["hosts"].pop(host, None)
    groups.setdefault(first, {"hosts": {}})["hosts"][host] = addresses
    for name in others:
        groups[name]["hosts"][host] = {}
    file.write_text(yaml.safe_dump(inventory, sort_keys=False), "utf-8")


if __name__ == "__main__":
    regroup(Path(sys.argv[1]), *sys.argv[2:])
