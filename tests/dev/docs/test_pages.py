"""The documentation agrees with the files that it describes."""

from __future__ import annotations

import re

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.dev.reference.ports import ports

PARTS = {"preflight_inventory", "restart_marked"}
"""Public playbooks without a page of their own."""


def test_playbooks_their_pages_and_the_index_match() -> None:
    playbooks = {file.stem for file in ROOT.glob("playbooks/[!_]*.yml")} - PARTS
    pages = {file.stem for file in ROOT.glob("docs/playbooks/*.md")} - {"index"}
    assert pages == playbooks
    index = (ROOT / "docs/playbooks/index.md").read_text("utf-8")
    assert sorted(re.findall(r"\[(\w+)\.yml\]\(\1\.md\)", index)) == sorted(playbooks)


def test_the_menu_lists_no_page_twice() -> None:
    pages = re.findall(r": (\S+\.md)$", (ROOT / "mkdocs.yml").read_text("utf-8"), re.M)
    assert pages and sorted(pages) == sorted(set(pages))


def test_every_playbook_page_has_the_standard_sections() -> None:
    for page in ROOT.glob("docs/playbooks/*.md"):
        text = page.read_text("utf-8")
        wanted = ["When to use.", "Prerequisites.", "What it does.", "If it fails.", "Rollback."]
        assert page.stem == "index" or re.findall(r"^\*\*(.+?)\*\*", text, re.M) == wanted, page
        assert page.stem == "index" or f"playbooks/{page.stem}.yml" in text


def test_the_sizing_table_matches_the_preflight_minimums() -> None:
    defaults = yaml.safe_load((ROOT / "roles/preflight/defaults/main.yml").read_text("utf-8"))
    kinds = ("minimum_memory_mb", "minimum_disk_mb", "minimum_cpus")
    tables = [defaults[f"preflight_{kind}"] for kind in kinds]
    rows = re.findall(
        r"^\| (\w+)(?: \(every node\))? \| (\d+) \| ([\d–]+) \| ([\d–]+) \|$",
        (ROOT / "docs/sizing.md").read_text("utf-8"),
        re.M,
    )
    assert [row[0] for row in rows] == list(tables[0])
    for group, *cells in rows:
        assert cells == [str(table.get(group, "–")) for table in tables], group


def test_the_ports_table_rejects_an_unknown_firewall_source() -> None:
    rule = {"name": "x", "ports": [1], "sources": "{{ something_new }}", "at": "cluster"}
    with pytest.raises(ValueError, match="something_new"):
        ports([rule])
