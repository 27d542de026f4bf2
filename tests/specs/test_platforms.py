"""One table describes the operating systems, and everything else asks it for a version or a feature."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from langflow_ha import ROOT
from langflow_ha.controller.platforms import default_platform, platforms
from langflow_ha.controller.preflight.specs import load_specs
from langflow_ha.node.cluster_status.model import SHOWN_VERSIONS

from tests.specs.test_wiring import hosts_of

TABLE = "playbooks/group_vars/all/platforms.yml"
# apt's suites contain the codename, whatever it is.
NAMES_THE_SUITES = "roles/base/templates/mirror.sources.j2"
RELEASE = re.compile(
    r"distribution_(major_version|version|release)|VERSION_ID|\blsb\b"
    rf"|\b({'|'.join(platforms())})\b"
)
WIRED = (
    *("haproxy_platform_version", "langflow_system", "langflow_python_tag"),
    *("langflow_systemd_version", "minio_client_available", "postgresql_platform_version"),
    *("health_agent_database_version", "upgrade_system", "valkey_flavour"),
)


def test_no_role_playbook_or_preflight_check_tests_a_release() -> None:
    files = [
        path
        for top in ("roles", "playbooks", "scripts/langflow_ha/controller/preflight")
        for path in (ROOT / top).rglob("*")
        if path.is_file() and path.suffix not in (".md", ".txt", ".pyc")
        # Galaxy's metadata decides nothing.
        if not path.match("meta/main.yml")
    ]
    found = {
        str(path.relative_to(ROOT))
        for path in files
        if RELEASE.search(path.read_text("utf-8", errors="replace"))
    }
    assert found == {TABLE, NAMES_THE_SUITES}


@pytest.mark.parametrize("codename", platforms())
def test_platform_has_a_lock_and_status_shows_its_database(codename: str) -> None:
    platform = platforms()[codename]
    version = load_specs().site["langflow_version"].default
    assert (ROOT / f"roles/langflow/files/requirements-{version}-{platform.python}.txt").is_file()
    assert bool(platform.postgresql) == ("postgresql" not in platform.lacks)
    assert f"postgresql-{platform.postgresql or default_platform().postgresql}" in SHOWN_VERSIONS


@pytest.fixture(scope="module")
def evaluate(tmp_path_factory: pytest.TempPathFactory):
    """Evaluate the wiring of a database node, with a third platform in the table."""
    directory: Path = tmp_path_factory.mktemp("site")
    found, templar = next(
        host for host in hosts_of("standard", directory) if "postgresql" in host[0]["group_names"]
    )
    table = templar.template(found["__platforms"])
    newer = {"system": "next", "python": "cp314", "postgresql": "18"}
    found["__platforms"] = {**table, "next": {**table["trixie"], **newer}}
    found["__is"] = {"postgresql": True}

    def values(names: tuple[str, ...], **variables: Any) -> list[Any]:
        templar.available_variables = found | variables
        return [templar.template(found[name]) for name in names]

    return values


@pytest.mark.parametrize(
    ("codename", "wired"),
    [
        ("trixie", ["3.0", "debian13", "cp313", 257, True, "17", "17", "debian13", "valkey"]),
        ("bookworm", ["2.6", "debian12", "cp311", 252, False, "17", "17", "debian12", "redis"]),
        ("forky", ["3.2", "debian14", "cp314", 262, True, "18", "18", "debian14", "valkey"]),
        ("resolute", ["3.2", "ubuntu26", "cp314", 259, True, "18", "18", "ubuntu26", "valkey"]),
        ("next", ["3.0", "next", "cp314", 257, True, "18", "18", "next", "valkey"]),
        ("noble", ["3.0", "noble", "", 0, False, "17", "17", "debian13", ""]),
    ],
)
def test_roles_get_the_values_of_the_nodes_platform(evaluate, codename: str, wired: list) -> None:
    assert evaluate(WIRED, ansible_facts={"distribution_release": codename}) == wired


def test_role_defaults_are_those_of_the_default_platform(evaluate) -> None:
    options = {
        name: option.default
        for entries in load_specs().roles.values()
        for name, option in entries.get("main", {}).items()
    }
    assert evaluate(WIRED) == [options[name] for name in WIRED]


def test_preflight_wants_the_platforms_postgresql_unless_the_site_names_one(evaluate) -> None:
    names = ("preflight_database_version", "preflight_database_dir")
    seen = {"__preflight_observed": {"observation": {"os": {"codename": "next"}}}}
    assert evaluate(names, **seen) == ["18", "/var/lib/postgresql/18/x"]
    assert evaluate(names, **seen, postgresql_version="17") == ["17", "/var/lib/postgresql/17/x"]
    unreachable = {"__preflight_observed": {"unreachable": True}}
    assert evaluate(names, **unreachable) == ["17", "/var/lib/postgresql/17/x"]
