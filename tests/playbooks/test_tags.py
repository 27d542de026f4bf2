"""site.yml with --tags: what runs, and what is refused."""

from __future__ import annotations

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.site_playbook import Leaving

pytest_plugins = ["tests.support.upgrade_fixtures"]


@pytest.fixture
def site(tmp_path, facts):
    made = Leaving(tmp_path, facts, settings={"secret_valkey_password": "first password"})
    made.make()
    return made


def run(site, *options):
    (site.path / "log").write_text("")
    return site.run("site.yml", *options)


def roles(site):
    return {call.split()[0] for call in site.calls("n1")}


def test_every_role_has_a_documented_tag():
    page = (ROOT / "docs/playbooks/site.md").read_text("utf-8")
    wiring = yaml.safe_load((ROOT / "playbooks/group_vars/all/topology.yml").read_text("utf-8"))
    for play in yaml.safe_load((ROOT / "playbooks/site.yml").read_text("utf-8")):
        for role in play.get("roles", []):
            tags = play.get("tags", []) + role.get("tags", [])
            assert tags and all(f"`{tag}`" in page for tag in tags), role
            assert set(tags) <= set(wiring["__tags"]), role


@pytest.mark.playbooks
def test_a_tag_deploys_its_component_unless_a_shared_setting_has_changed(site):
    out = run(site, "--tags=haproxy")
    assert site.code != 0 and "n1 has no record of a full deployment" in out, out
    assert roles(site) == {"preflight"}

    out = run(site, "--skip-tags=notest")
    assert site.code == 0 and "minio retire" in site.calls("n1"), out
    assert "first password" not in (site.path / "nodes/n1/shared.json").read_text()

    site.settings["secret_valkey_password"] = "rotated password"
    out = site.run("rotate_secrets.yml")
    assert site.code == 0, out

    out = run(site, "--tags=haproxy")
    assert site.code == 0 and site.calls("n1")[-1] == "status_page summary", out
    assert roles(site) == {"preflight", "tenant", "haproxy", "verify", "status_page"}, out

    site.settings["secret_valkey_password"] = "password that no playbook has deployed"
    site.balancers = ("n1",)
    out = run(site, "--skip-tags=langflow")
    assert site.code != 0 and "several components: members, secrets." in out, out
    assert roles(site) == {"preflight"}
