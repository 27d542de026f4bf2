"""The flow report and the tenants in the upgrade's playbooks."""

from __future__ import annotations

import json
import socket

import pytest
from langflow_ha import ROOT

from tests.support.upgrade import OLD, World

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = [pytest.mark.playbooks, pytest.mark.slow]

ACME = {"name": "acme", "number": 1, "host": "acme.test"}
LINE = "will stop: {{ 6 * 7 }} {% broken"


@pytest.fixture
def options(world: World) -> list[str]:
    """Use the real role, with a command that reports one flow of the tenant."""
    del world.entries["flow_report"]
    (world.path / "roles/flow_report").symlink_to(ROOT / "roles/flow_report")
    stops = json.dumps({"summary": "1 will stop", "blocking": 1, "lines": [LINE]})
    fine = json.dumps({"summary": "2 fine", "blocking": 0, "lines": []})
    world._tool("report", f"case $2 in acme) echo '{stops}' ;; *) echo '{fine}' ;; esac")
    return ["-e", json.dumps({"flow_report_admin": f"{world.path}/report", "tenants": [ACME]})]


def test_prepare_shows_each_instance_once_and_keeps_names_as_text(world, options) -> None:
    out = world.run("upgrade_prepare.yml", *options)
    assert world.code == 0, out
    assert out.count("Default instance: 2 fine") == out.count("Tenant acme: 1 will stop") == 1
    assert LINE in out


def test_a_failed_report_is_an_error(world, options) -> None:
    world._tool("report", "echo no database >&2; exit 1")
    out = world.run("upgrade_prepare.yml", *options)
    assert world.code != 0 and "no database" in out and "could not be validated" in out


@pytest.mark.parametrize("playbook", ["upgrade.yml", "canary.yml"])
def test_a_tenants_flow_blocks_the_upgrade_before_any_change(world, options, playbook) -> None:
    out = world.run(playbook, *options, "-e", "canary_node=n2")
    assert world.code != 0 and "[flows] 1 of the stored flows" in out, out
    assert {line.split(" ", 1)[1] for line in world.log} == {"langflow install"}
    assert world.silences == []


def test_accepted_upgrade_migrates_a_tenant_once_and_rolls_back_without_it(world, options) -> None:
    world.pending, world.harms = ["abc"], {"abc": ["drop column"]}
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        settings = {
            "upgrade_accept": ["flows"],
            "upgrade_address": "127.0.0.1",
            "upgrade_tenants": [{"name": "acme", "port": closed.getsockname()[1]}],
            "upgrade_tenant_timeout": 0,
        }
        world.entries["verify"] += ("tenants",)
        out = world.run("upgrade.yml", *options, "-e", json.dumps(settings))
    migrations = [line for line in world.log if "migrate" in line]
    assert migrations == ["n1 langflow migrate", "n1 langflow migrate acme"], out
    assert world.code != 0 and "The database was restored" in out, out
    assert world.versions() == [OLD, OLD]


@pytest.mark.parametrize("installed", [True, False])
def test_check_mode_reports_if_the_release_is_installed(world, options, installed) -> None:
    if installed:
        (world.path / ".complete").touch()
    release = f"__langflow_target_release={world.path}"
    out = world.run("upgrade_prepare.yml", "--check", *options, "-e", release)
    assert world.code == 0, out
    assert (LINE in out, "were not validated" in out) == (installed, not installed)
