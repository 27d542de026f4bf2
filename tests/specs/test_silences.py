"""Silences for planned work are set from the node that Alertmanager runs on."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
import yaml
from langflow_ha import ROOT

PLAYBOOKS = ROOT / "playbooks"


def test_plays_that_set_silences_do_not_override_the_connection() -> None:
    silencing = [
        play
        for path in sorted(PLAYBOOKS.glob("*.yml"))
        for play in yaml.safe_load(path.read_text("utf-8"))
        if "tasks/silence.yml" in str(play)
    ]
    assert silencing
    # A play's connection also applies to its delegated tasks.
    assert [play["name"] for play in silencing if "connection" in play] == []


def steps(playbook: str) -> Iterator[tuple[str, str]]:
    """Each silence that is set or lifted, and each `verify`, in the order of the plays."""
    for play in yaml.safe_load((PLAYBOOKS / playbook).read_text("utf-8")):
        imported = play.get("ansible.builtin.import_playbook")
        if imported == "verify.yml":
            yield "verify", ""
        elif imported:
            yield from steps(imported)
        yield from re.findall(r"'silence': '(\w+)', 'silenced': '(\w+)'", str(play))


@pytest.mark.parametrize(
    "playbook",
    ["canary", "maintenance", "switchover", "update_packages", "upgrade", "upgrade_undo"],
)
def test_silences_are_lifted_before_verification(playbook: str) -> None:
    silent: set[str] = set()
    found = list(steps(f"{playbook}.yml"))
    assert {"silence", "verify"} <= {verb for verb, _ in found}
    for verb, what in found:
        if verb == "verify":
            assert not silent
        elif verb == "silence":
            silent.add(what)
        else:
            silent.discard(what)
