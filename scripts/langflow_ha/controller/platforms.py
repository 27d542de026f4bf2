"""Read the wiring's table of supported operating systems."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from langflow_ha import ROOT
from langflow_ha.controller.kit_files import read_yaml


@dataclass(frozen=True)
class Platform:
    """One row of the table, which explains the fields."""

    id: str
    name: str
    system: str
    python: str
    glibc: str
    systemd: int
    haproxy: str
    postgresql: str
    valkey: str
    lacks: Sequence[str]
    apt_components: Sequence[str] = ("main",)
    apt_restarts_services: bool = False
    preview: str = ""


@cache
def _table() -> Any:
    return read_yaml(ROOT / "playbooks/group_vars/all/platforms.yml")


def platforms() -> Mapping[str, Platform]:
    """Return the supported platforms by codename."""
    return {codename: Platform(**row) for codename, row in _table()["__platforms"].items()}


def default_platform() -> Platform:
    """Return the platform that the kit recommends."""
    return platforms()[_table()["__default_platform"]]
