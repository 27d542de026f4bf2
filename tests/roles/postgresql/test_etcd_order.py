"""The order in which Patroni queries the etcd members."""

from __future__ import annotations

import sys
from pathlib import Path
from unittest.mock import Mock

import pytest
from langflow_ha import ROOT

from tests.support.postgresql import load, rendered

script = load("postgresql/etcd_order")
TLS = {f"postgresql_tls_{part}": part for part in ("ca_file", "certificate_file", "key_file")}


@pytest.mark.parametrize(
    ("alive", "expected"),
    [
        pytest.param("abc", ["a", "b", "c"], id="own member first"),
        pytest.param("bc", ["b", "c", "a"], id="own member down"),
        pytest.param("ac", ["a", "c", "b"], id="another down"),
        pytest.param("", ["a", "b", "c"], id="nobody answers"),
    ],
)
def test_reachable_members_are_listed_first(alive: str, expected: list[str]) -> None:
    assert script.order(["a", "b", "c"], lambda host: host in alive) == expected


@pytest.mark.parametrize(
    ("alone", "alive", "expected"),
    [
        pytest.param("a", "abc", ["a"], id="own member alone"),
        pytest.param("a", "bc", ["b", "c", "a"], id="own member down"),
        pytest.param("", "abc", ["a", "b", "c"], id="not wanted, or no own member"),
    ],
)
def test_local_member_is_used_alone_only_if_configured_and_reachable(
    alone: str, alive: str, expected: list[str]
) -> None:
    assert script.choose(["a", "b", "c"], alone, lambda host: host in alive) == expected


def test_environment_is_what_patroni_parses() -> None:
    assert (
        script.environment(["h1:2379", "h2:2379"])
        == "PATRONI_ETCD3_HOSTS=\"'h1:2379','h2:2379'\"\n"
    )


def _unit(members: int, **variables: object) -> str:
    hosts = [f"192.0.2.{number}:2379" for number in range(1, members + 1)]
    unit = (ROOT / "roles/postgresql/templates/unit.conf.j2").read_text()
    start = unit[unit.index("[Service]") : unit.index("EnvironmentFile=")]
    return rendered("postgresql", start, postgresql_etcd_hosts=hosts, **TLS, **variables)


@pytest.mark.parametrize(
    ("address", "alone", "restarts"),
    [
        pytest.param("192.0.2.1", True, False, id="speaks to its own alone"),
        pytest.param("192.0.2.1", False, True, id="has the whole list"),
        pytest.param("192.0.2.9", True, True, id="has no member of its own"),
    ],
)
def test_adding_members_changes_the_unit_only_if_patroni_uses_them(
    address: str, alone: bool, restarts: bool
) -> None:
    node = {"postgresql_address": address, "postgresql_etcd_own_member_alone": alone}
    assert (_unit(3, **node) != _unit(5, **node)) is restarts


def test_members_from_a_file_are_used_if_the_local_one_is_down(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "members").write_text("a\nb\nc\n")
    arguments = f"--ca= --certificate= --key= --output={tmp_path}/env --alone a @{tmp_path}/members"
    monkeypatch.setattr(sys, "argv", ["patroni-etcd-order", *arguments.split()])
    monkeypatch.setattr(script, "ssl", Mock())
    monkeypatch.setattr(script, "answers_over_tls", lambda _: lambda host: host != "a")
    script.main()
    assert (tmp_path / "env").read_text() == script.environment("bca")
