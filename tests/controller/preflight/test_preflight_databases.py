"""Preflight refuses settings that the databases cannot support, and accepted ones reach Patroni unchanged."""

from __future__ import annotations

import random
import string
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.preflight.checks import databases
from langflow_ha.controller.preflight.model import Site, World
from langflow_ha.controller.preflight.specs import load_specs

from tests.support.postgresql import rendered

SPECS = load_specs()


def site(names: tuple[str, ...] = ("n1", "n2", "n3"), **variables: Any) -> Site:
    groups = dict.fromkeys(("langflow", "etcd", "postgresql"), names)
    return Site("test", dict.fromkeys(names, variables), groups, SPECS, (), World())


@pytest.mark.parametrize(
    ("variables", "refused", "noted"),
    [
        ({}, False, False),
        ({"langflow_workers": 2}, False, True),
        ({"langflow_workers": 3}, False, True),
        ({"langflow_workers": "4"}, True, False),
        ({"langflow_workers": 4, "langflow_database_max_overflow": 5}, False, True),
        ({"langflow_workers": 4, "postgresql_max_connections": 712}, False, False),
        ({"postgresql_extra_parameters": {"max_connections": 100}}, True, False),
        ({"langflow_workers": "many"}, False, False),
    ],
)
def test_total_connections_are_checked_against_max_connections(
    variables: dict[str, Any], refused: bool, noted: bool
) -> None:
    assert bool(list(databases.connections(site(**variables)))) is refused
    assert bool(list(databases.notes(site(**variables)))) is noted


def test_too_many_connections_suggests_a_higher_limit_or_pgbouncer() -> None:
    (problem,) = databases.connections(site(langflow_workers=4))
    assert "postgresql_max_connections to 712" in problem.fix
    assert "pgbouncer_enabled: true" in problem.fix


@pytest.mark.parametrize("workers", [1, 40])
def test_with_pgbouncer_a_worker_adds_only_its_run_queue_connections(workers: int) -> None:
    def with_limit(limit: int) -> Site:
        return site(
            pgbouncer_enabled=True,
            langflow_workers=workers,
            postgresql_max_connections=limit,
            tenants=[{"name": "acme", "number": 1, "host": "acme.example.org"}],
        )

    # Requests: 80 + 22. The kit: 10 + 3 * 2 + 3 + 4. Knowledge bases: 80 + 20.
    (problem,) = databases.connections(with_limit(124))
    # Each of the six LangFlows has a spare and isolated workers.
    peak = 225 + 3 * (3 * workers + 3) + 6 * 12
    assert f"to {peak} or more, or lower pgbouncer_pool_size" in problem.fix
    assert not list(databases.connections(with_limit(125)))
    assert list(databases.notes(with_limit(peak - 1)))
    assert not list(databases.notes(with_limit(peak)))


@pytest.mark.parametrize(("size", "refused"), [(9, True), ("10", False), ("many", False)])
def test_a_tiny_pgbouncer_pool_is_refused(size: object, refused: bool) -> None:
    pooled = site(pgbouncer_enabled=True, pgbouncer_pool_size=size)
    assert bool([*databases.pool_size(pooled), *databases.connections(pooled)]) is refused


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("secret_postgresql_superuser_password", "Kq7$$vT2mX9pL4wZr8"),
        ("secret_postgresql_replication_password", "Kq7vT2mX9pL4wZr8\n"),
        ("secret_postgresql_rewind_password", "Kq7évT2mX9pL4wZr8"),
        ("secret_patroni_rest_password", "Kq7évT2mX9pL4wZr8"),
        ("secret_langflow_database_password", "md5" + "0123456789abcdef" * 2),
        ("secret_valkey_password", "Kq7#vT2mX9pL4wZr8"),
        ("secret_valkey_password", "Kq7vT2mX9pL4wZr8\n"),
    ],
)
def test_an_unusable_password_is_refused_by_name_and_not_shown(name: str, value: str) -> None:
    (problem,) = databases.passwords(site(**{name: value}))
    assert problem.variable == name
    assert value[:6] not in str(problem)


@pytest.mark.parametrize("name", ["123", "1.10", "no", "null", "2001:db8::", "DB_1.example.org"])
def test_accepted_names_and_passwords_stay_text_in_patronis_file(name: str) -> None:
    """Patroni reads its file with PyYAML's safe_load."""
    chance = random.Random(name)
    passwords: dict[str, str] = {}
    for user in ("superuser", "replication", "rewind", "rest"):
        characters = chance.sample(string.punctuation + "  aZ0", k=37)
        passwords[user] = "".join(characters)
        assert databases.PATRONI_LOGIN[0].fullmatch(passwords[user])
    template = (ROOT / "roles/postgresql/templates/config.yml.j2").read_text()
    text = rendered(
        "postgresql",
        template,
        ansible_managed="",
        postgresql_scope="on",
        postgresql_node_name=name,
        postgresql_address="198.18.10.11",
        postgresql_members=[{"name": name, "address": "198.18.10.11"}],
        postgresql_etcd_hosts=["198.18.10.11:2379"],
        **{f"postgresql_{user}_password": value for user, value in passwords.items()},
    )
    config = yaml.safe_load(text)
    logins = config["postgresql"]["authentication"] | {"rest": config["restapi"]["authentication"]}
    assert (config["scope"], config["name"]) == ("on", name)
    assert {user: login["password"] for user, login in logins.items()} == passwords


@pytest.mark.parametrize(
    ("members", "chosen", "noted", "strict"),
    [
        (3, None, False, True),
        (2, None, True, False),
        (2, True, False, True),
        (2, False, False, False),
    ],
)
def test_three_members_keep_two_copies_and_two_members_choose(members, chosen, noted, strict):
    names = ("n1", "n2", "n3")[:members]
    choice = {} if chosen is None else {"postgresql_two_copies": chosen}
    assert bool(list(databases.copies(site(names, **choice)))) is noted
    setting = "{{ postgresql_dynamic_config.synchronous_mode_strict }}"
    assert rendered("postgresql", setting, postgresql_members=names, **choice) == str(strict)
