"""The VIP guard: Keepalived's weight at start, its final advert, and the weight that a stopped agent leaves."""

from __future__ import annotations

import importlib.util
import os
import struct
import subprocess
from pathlib import Path
from types import ModuleType

import pytest
from jinja2 import Template
from langflow_ha import ROOT

ROLES = ROOT / "roles"
GUARD = ROOT / "scripts/langflow_ha/node/keepalived/vip_guard.py"
STOPPED = ROLES / "health_agent/templates/agent-stopped.j2"


def load() -> ModuleType:
    """The guard as a module."""
    spec = importlib.util.spec_from_file_location("vip_guard", GUARD)
    assert spec is not None and spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


guard = load()


@pytest.mark.parametrize(
    ("written", "alive", "has_agent", "weight"),
    [
        ("40", True, True, 0),  # an owner's bonus from the previous run
        ("0", True, True, 0),
        ("-254", True, True, -254),
        ("-100", True, True, -100),
        ("0", False, True, -100),  # no running agent backs the value
        (None, True, True, -100),
        ("", True, True, -100),
        ("fit", True, True, -100),
        (None, False, False, 0),
    ],
)
def test_starting_weight_drops_the_bonus_and_distrusts_a_dead_agent(
    written: str | None, alive: bool, has_agent: bool, weight: int
) -> None:
    assert guard.starting_weight(written, alive, has_agent) == weight


def test_resignation_is_a_valid_vrrp3_advert_of_priority_zero() -> None:
    source, peer = "192.0.2.11", "192.0.2.12"
    advert = guard.resignation(source, peer, 51, "192.0.2.100", 0.3)
    assert advert[:6] == bytes([0x31, 51, 0, 1, 0, 30])
    assert advert[8:] == bytes([192, 0, 2, 100])
    pseudo = bytes([192, 0, 2, 11, 192, 0, 2, 12]) + struct.pack("!BBH", 0, 112, len(advert))
    assert guard.checksum(pseudo + advert) == 0  # as a receiver checks it


def test_writing_the_starting_weight_does_not_follow_symlinks(tmp_path: Path) -> None:
    victim, weight = tmp_path / "shadow", tmp_path / "run/vip-weight"
    victim.write_text("root:secret")
    weight.parent.mkdir()
    for link in (weight, weight.with_name("vip-weight.keepalived")):
        link.symlink_to(victim)
    guard.prepare(str(weight))
    assert victim.read_text() == "root:secret"
    assert (weight.read_text(), weight.is_symlink()) == ("0\n", False)


def test_weight_is_read_only_from_regular_files(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("-254\n")
    (tmp_path / "link").symlink_to(tmp_path / "file")
    os.mkfifo(tmp_path / "pipe")
    read = [guard.beginning(str(tmp_path / name)) for name in ("file", "link", "pipe", "none")]
    assert read == ["-254", None, "", None]


@pytest.mark.parametrize("there", ["file", "link", "pipe", "nothing"])
def test_killed_agent_leaves_the_unhealthy_weight(tmp_path: Path, there: str) -> None:
    victim, weight = tmp_path / "shadow", tmp_path / "vip-weight"
    victim.write_text("root:secret")
    if there == "file":
        weight.write_text("40\n")
    elif there == "link":
        weight.symlink_to(victim)
    elif there == "pipe":
        os.mkfifo(weight)
    template = STOPPED.read_text("utf-8")
    script = Template(template.replace(" | quote", "")).render(health_agent_weight_file=weight)
    subprocess.run(["sh", "-c", script], env={"SERVICE_RESULT": "signal"}, check=True, timeout=30)
    assert (weight.read_text(), weight.is_symlink()) == ("-100\n", False)
    assert victim.read_text() == "root:secret"
