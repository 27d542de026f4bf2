from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from jinja2.nativetypes import NativeEnvironment
from langflow_ha import ROOT
from langflow_ha.controller.platforms import platforms
from langflow_ha.node.cluster_status.report import POOLER_UNIT, SSO_UNIT
from langflow_ha.node.health_agent.config import parse
from langflow_ha.node.health_agent.report import collect

from tests.support.health_agent import raw

DEBIAN_12 = """\
Id=valkey-sentinel.service
LoadState=not-found
ActiveState=inactive
SubState=dead

NRestarts=2
Id=redis-sentinel.service
LoadState=loaded
ActiveState=failed
SubState=failed
"""


def test_units_that_are_not_installed_are_omitted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "told").write_text(DEBIAN_12)
    (tmp_path / "systemctl").write_text(f"#!/bin/sh\ncat {tmp_path}/told\n")
    (tmp_path / "systemctl").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    assert collect(parse(raw()))["units"] == {
        "redis-sentinel.service": {"active": "failed", "sub": "failed", "restarts": "2"}
    }


def test_a_failed_systemctl_is_an_error_and_not_a_node_without_units(tmp_path, monkeypatch):
    (tmp_path / "systemctl").write_text("#!/bin/sh\necho 'Failed to connect to bus' >&2\nexit 1\n")
    (tmp_path / "systemctl").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    config = raw()
    config["report"]["units"] = ["haproxy.service"]
    assert collect(parse(config))["units"] == {"error": "systemctl show printed nothing"}


def test_the_report_covers_the_valkey_units_of_every_debian_release() -> None:
    defaults = yaml.safe_load((ROOT / "roles/health_agent/defaults/main.yml").read_text("utf-8"))
    names = [platform.valkey for platform in platforms().values()]
    wanted = {f"{name}-{part}.service" for name in names for part in ("server", "sentinel")}
    assert wanted <= set(defaults["health_agent_report_units"])


@pytest.mark.parametrize(
    ("pgbouncer", "sso", "units"),
    [(True, False, [POOLER_UNIT]), (False, True, [SSO_UNIT]), (False, False, [])],
)
def test_the_unit_of_a_feature_is_reported_only_while_the_feature_is_on(
    pgbouncer: bool, sso: bool, units: list[str]
) -> None:
    wiring = yaml.safe_load((ROOT / "playbooks/group_vars/all/health.yml").read_text("utf-8"))
    template = NativeEnvironment().from_string(wiring["health_agent_report_feature_units"])
    groups = {"postgresql": True, "balancer": True}
    assert template.render(__pgbouncer=pgbouncer, __sso=sso, __is=groups) == units
