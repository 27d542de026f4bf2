"""Preflight reports a daemon that someone else has set up, and never one of the kit's own."""

import hashlib
import runpy
from pathlib import Path

import pytest
from langflow_ha import ROOT
from langflow_ha.controller.preflight.daemons import problems, too_old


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


@pytest.mark.parametrize(
    ("files", "release"),
    [
        ("", ""),
        ("langflow_prestart.py", "0.1.0"),
        ("langflow_prestart.py startup/sitecustomize.py startup/langflow_requests.py", "0.2.0"),
        ("langflow_prestart.py startup/sitecustomize.py startup/langflow_patches.zip", "0.3.0"),
        ("langflow_prestart.py startup/sitecustomize.py startup/langflow_ha_runtime.zip", ""),
    ],
)
def test_a_site_from_before_the_previous_release_is_refused_with_the_step(
    files: str, release: str, tmp_path: Path
) -> None:
    module = runpy.run_path(str(ROOT / "roles/preflight/library/preflight_daemons.py"))
    for name in files.split():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).touch()
    found = list(too_old({"n1": "", "n2": module["old_release"](tmp_path)}))
    assert [(p.variable, p.value) for p in found] == [("the kit on n2", release)] * bool(release)
    assert all("commit 95301390" in problem.fix for problem in found)
