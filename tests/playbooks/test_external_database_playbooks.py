"""Upgrades, restores and refusals at a site with an external database. The role `restore` is the real one."""

import json
import shutil

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.upgrade import OLD, World

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = [pytest.mark.playbooks, pytest.mark.slow]
ANSWER = {
    "point": "P",
    "backup": "D1",
    "refusals": [],
    "description": ["A dump."],
    "seconds": 1,
    "kept_aside": "D2",
}


class External(World):
    load_fails = False

    def tools(self):
        super().tools()
        status = self.path / "langflow-ha"
        own = '"postgresql_primaries": ["n1"]'
        status.write_text(
            status.read_text().replace(own, '"postgresql_primaries": [], "external_database": {}')
        )
        end = "echo disk full >&2; exit 1" if self.load_fails else "true"
        load = f"test $1 != load || {{ cat > /dev/null; {end}; }}"
        self._tool(
            "keeper", f"echo tool $* >> {self.path}/log; {load}\necho '{json.dumps(ANSWER)}'"
        )

    def play(self, playbook, **variables):
        variables |= {
            "external_database_host": "db.test",
            "external_database_ca_file": f"{self.path}/address",
            "secret_langflow_database_password": "made up",
            "restore_command": f"{self.path}/keeper",
            "__backend_proxy_address_file": f"{self.path}/address",
        }
        return self.run(playbook, "-e", json.dumps(variables))


@pytest.fixture
def site(world):
    site = External(world.path, world.facts)
    inventory = yaml.safe_load((site.path / "hosts.yml").read_text())
    del inventory["all"]["children"]["postgresql"]
    (site.path / "hosts.yml").write_text(yaml.safe_dump(inventory))
    (site.path / "address").write_text("db.test 5432 langflow langflow_kb\n")
    site.entries["restore"] = ("stop_application",)
    for role in ("restore", "backend_proxy"):
        shutil.copytree(ROOT / "roles" / role, site.path / "roles" / role)
    return site


def test_a_failed_upgrade_returns_to_the_dump(site):
    site.pending, site.harms, site.fails = ["m"], {"m": ["drops a column"]}, "any verify flow"
    out = site.play("upgrade.yml")
    assert "The database was restored" in out and site.versions() == [OLD, OLD], out
    calls = site.calls("tool")
    assert [call.split()[0] for call in calls] == [
        "plan",
        "point",
        "plan",
        "stage",
        "query",
        "load",
        "run",
        "missing",
    ]
    assert "stage --type name --target P --label D1" in calls


def test_langflow_starts_again_after_a_failed_load(site):
    site.load_fails = True
    out = site.play("restore.yml", restore_what="database", restore_confirm="blue")
    assert site.code and "The database was not restored: disk full" in out, out
    assert site.calls("n1") == site.calls("n2") == ["restore stop_application", "langflow start"]


@pytest.mark.parametrize(
    ("playbook", "reason"),
    [
        ("upgrade.yml", "not every LangFlow node is deployed with it"),
        ("verify_backup.yml", "scratch server"),
    ],
)
def test_a_refusal_comes_before_any_work(site, playbook, reason):
    out = site.play(playbook, external_database_name="other")
    assert site.code and reason in out and not site.log, out


def test_without_dumps_a_migration_needs_consent_and_takes_no_restore_point(site):
    site.pending = ["m"]
    out = site.play("upgrade.yml", external_database_dumps=False)
    assert site.code and "external_database_dumps is false" in out, out
    out = site.play("upgrade.yml", external_database_dumps=False, upgrade_accept=["backup"])
    assert not site.code and not site.calls("tool"), out
