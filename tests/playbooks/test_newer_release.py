"""Preflight and the package update notice sources of a newer release, with real apt in a directory of its own."""

from __future__ import annotations

import hashlib
import runpy
import subprocess
from pathlib import Path

import pytest
from langflow_ha import ROOT

PACKAGE = "Package: base-files\nArchitecture: all\nVersion: {}\n"
PIN = "Package: *\nPin: release n=forky\nPin-Priority: 100\n"


def publish(root: Path, codename: str, version: str) -> str:
    """Create a repository with base-files, and return its line for sources.list."""
    directory = root / codename
    directory.mkdir()
    origin = "Ubuntu" if "ubuntu" in version else "Debian"
    index = f"{PACKAGE.format(version)}Filename: base-files.deb\nSize: 1\n".encode()
    (directory / "Packages").write_bytes(index)
    (directory / "Release").write_text(
        f"Origin: {origin}\nSuite: stable\nCodename: {codename}\nDate: Sat, 01 Jan 2000 00:00:00 UTC\n"
        f"SHA256:\n {hashlib.sha256(index).hexdigest()} {len(index)} Packages\n"
    )
    return f"deb [trusted=yes] file:{directory} ./\n"


@pytest.mark.parametrize(
    ("offered", "pin", "newer"),
    [
        ({}, "", ""),
        ({"trixie": "13.8+deb13u2", "trixie-security": "13.9"}, "", ""),
        ({"trixie": "13.8", "bookworm": "12.4"}, "", ""),
        ({"forky": "14.2"}, "", "14.2"),
        ({"trixie": "13.8", "forky": "14.2"}, "", "14.2"),
        ({"trixie": "13.8", "forky": "14.2"}, PIN, ""),
        ({"resolute": "14ubuntu6.2", "questing": "14ubuntu3"}, "", ""),
        ({"resolute": "14ubuntu6.2", "stonking": "14.2ubuntu2"}, "", "14.2ubuntu2"),
    ],
    ids=[
        "no lists",
        "point release",
        "older too",
        "newer",
        "both",
        "pinned",
        "Ubuntu",
        "next Ubuntu",
    ],
)
def test_only_a_newer_release_that_apt_would_install_counts(
    offered: dict[str, str], pin: str, newer: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    system, installed = {"id": "debian", "codename": "trixie"}, "13.8"
    if "resolute" in offered:
        system, installed = {"id": "ubuntu", "codename": "resolute"}, "14ubuntu6"
    lists, settings = tmp_path / "var/lib/apt/lists", tmp_path / "etc/apt"
    for directory in (lists / "partial", settings, tmp_path / "var/cache/apt"):
        directory.mkdir(parents=True)
    (tmp_path / "status").write_text(f"{PACKAGE.format(installed)}Status: install ok installed\n")
    (settings / "preferences").write_text(pin)
    (settings / "sources.list").write_text("".join(publish(tmp_path, *o) for o in offered.items()))
    (tmp_path / "apt.conf").write_text(
        f'Dir "{tmp_path}/";\nDir::State::status "{tmp_path}/status";\n'
    )
    monkeypatch.setenv("APT_CONFIG", str(tmp_path / "apt.conf"))
    subprocess.run(["apt-get", "update"], check=True, capture_output=True)

    update = runpy.run_path(str(ROOT / "scripts/langflow_ha/node/update_packages/gather.py"))
    assert update["newer_release"]() == newer

    module = runpy.run_path(str(ROOT / "roles/preflight/library/preflight_node.py"))
    preflight = module["newer_release"]
    monkeypatch.setitem(preflight.__globals__, "APT_LISTS", lists)
    if all(codename.startswith("trixie") for codename in offered):
        # With only the node's own release, preflight must not spend time on apt.
        monkeypatch.setenv("PATH", "/nonexistent")
    assert preflight(system) == newer
