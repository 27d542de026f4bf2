"""Preflight reports a daemon that someone else has set up, and never one of the kit's own."""

import hashlib
import runpy
from pathlib import Path

import pytest
from langflow_ha import ROOT
from langflow_ha.controller.preflight.daemons import problems


@pytest.fixture
def node(tmp_path: Path):
    """Return a function that looks for signs of a foreign HAProxy on a node that has the packaged configuration."""
    evidence = runpy.run_path(str(ROOT / "roles/preflight/library/preflight_daemons.py"))[
        "evidence"
    ]
    config = tmp_path / "haproxy.cfg"
    config.write_text("packaged")
    conffiles = f" {config} {hashlib.md5(b'packaged').hexdigest()}\n"

    def find_evidence(state: str, claimed: tuple[str, ...] = ()) -> str:
        answers = {"systemctl": state, "dpkg-query": conffiles}
        evidence.__globals__.update(UNITS=tmp_path, output=lambda name, *_: answers[name])
        return evidence(
            {"name": "haproxy", "units": ["haproxy.service"], "files": [config]}, claimed
        )

    return find_evidence


def test_an_installed_but_unused_daemon_is_not_reported(node) -> None:
    assert node("inactive") == ""


def test_a_running_or_configured_daemon_is_reported_as_foreign(node, tmp_path: Path) -> None:
    assert node("active") == "haproxy.service is running"
    (tmp_path / "haproxy.cfg").write_text("listen wiki")
    assert node("inactive").endswith("haproxy.cfg has settings of its own")


def test_a_daemon_claimed_by_the_kit_or_with_its_drop_in_is_not_foreign(
    node, tmp_path: Path
) -> None:
    assert node("active", ("haproxy",)) == ""
    (tmp_path / "haproxy.service.d").mkdir()
    (tmp_path / "haproxy.service.d/50-langflow-ha.conf").touch()
    assert node("active") == ""


def test_a_foreign_daemon_passes_only_if_listed_for_takeover() -> None:
    found = {"n1": [{"name": name, "evidence": "runs"} for name in ("haproxy", "redis")]}
    assert [problem.variable for problem in problems(found, ["haproxy"])] == ["redis of n1"]
