"""Each tenant's langflow-ha-runs gets that tenant's settings and secrets, and is restarted alone."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.filters.tenants import resolve_all
from langflow_ha.node.background_runs import config

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

FLOW = "0a0a0a0a-0000-4000-8000-000000000001"
MEMBERS = [{"name": f"n{n}", "address": f"192.0.2.{n}"} for n in (1, 2, 3)]
TENANTS = resolve_all(
    [
        {"name": "acme", "number": 1, "host": "a.test", "nodes": ["n1", "n2"]},
        {"name": "beta", "number": 2, "host": "b.test", "nodes": ["n3", "n2"]},
    ],
    ["n1", "n2", "n3"],
)


def roles_that_write_to(out: Path) -> Path:
    """Return roles that write their files to `out`, find only acme's outdated, and restart nothing."""
    roles = out / "roles"
    for name in ("background_runs", "node_daemon", "unread"):
        shutil.copytree(ROOT / "roles" / name, roles / name)
    writes = yaml.safe_load((roles / "node_daemon/tasks/configure.yml").read_text())
    for task in writes:
        action = "service_file" if "service_file" in task else "ansible.builtin.template"
        given = task[action]
        name = given["dest"].replace("/etc/systemd/system/", "").replace(" }}", " | basename }}")
        task[action] = {"src": given["src"], "dest": f"{out}/{name}"}
    find = {
        "ansible.builtin.debug": {"msg": "find"},
        "register": "__unread_found",
        "changed_when": "'acme' in unread_since",
    }
    (roles / "node_daemon/tasks/main.yml").write_text(yaml.safe_dump(writes))
    (roles / "unread/tasks/main.yml").write_text(yaml.safe_dump([find]))
    handlers = yaml.safe_load((roles / "background_runs/handlers/main.yml").read_text())
    for task in handlers:
        task["ansible.builtin.debug"] = {"msg": f"restarted {task.pop('systemd_unit')['name']}"}
    (roles / "background_runs/handlers/main.yml").write_text(yaml.safe_dump(handlers))
    return roles


def test_each_daemon_gets_its_own_settings(tmp_path: Path) -> None:
    roles = roles_that_write_to(tmp_path)
    values = {
        "background_runs_node_name": "n2",
        "background_runs_members": MEMBERS,
        "background_runs_langflows": MEMBERS,
        "background_runs_database_password": "first-password",
        "background_runs_repeatable_flows": [FLOW.upper()],
        "background_runs_tenants": [TENANTS[0] | {"repeatable_flows": [FLOW]}, TENANTS[1]],
        **{name: f"value-of-{name}" for tenant in TENANTS for name in tenant["secrets"].values()},
    }
    play = {"hosts": "localhost", "gather_facts": False, "roles": ["background_runs"]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play | {"vars": values}]))
    done = run_playbook("-v", "--diff", tmp_path / "play.yml", ANSIBLE_ROLES_PATH=str(roles))
    out = said(done)
    assert done.returncode == 0, out
    assert "value-of-" not in out
    assert "restarted langflow-ha-runs@acme.service" in out
    assert "restarted langflow-ha-runs@beta.service" not in out

    beta = config.load(tmp_path / "runs@beta.json")
    assert (beta.http_port, beta.tenant, beta.repeatable_flows) == (17027, "beta", ())
    assert [host.name for host in beta.langflows] == ["n2", "n3"]
    assert beta.invocation.endswith("invocation:langflow@beta.service")
    assert beta.secrets == "/etc/langflow-ha/runs@beta.secrets"
    secrets = json.loads((tmp_path / "runs@beta.secrets").read_text())
    assert list(secrets) == ["database"]
    assert secrets["database"].startswith(
        "postgresql://tenant_beta:value-of-secret_tenant_beta_database_password@127.0.0.1:5432/tenant_beta?"
    )
    unit = (tmp_path / "langflow-ha-runs@beta.service").read_text()
    assert "User=tenant-runs-beta\n" in unit
    assert "RuntimeDirectory=langflow-ha-runs@beta\n" in unit
    assert "--config /etc/langflow-ha/runs@beta.json\n" in unit

    assert config.load(tmp_path / "runs.json").http_port == 7953
    for name in ("runs.json", "runs@acme.json"):
        assert config.load(tmp_path / name).repeatable_flows == (FLOW,)
    assert "User=langflow-ha-runs\n" in (tmp_path / "langflow-ha-runs.service").read_text()
