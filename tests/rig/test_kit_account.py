"""The kit logs in whatever the administrator does. A local shell stands in for SSH, and a script for langflow-admin."""

import asyncio
import json
import shlex
import subprocess
import sys

import httpx
import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.cli import app
from langflow_ha.controller.site import node_program
from langflow_ha.controller.site.inventory import build_site
from langflow_ha.controller.site.remote import execute
from langflow_ha.controller.users import cli
from langflow_ha.controller.users.payload import program
from langflow_ha.dev.rig.backends import PASSWORD
from langflow_ha.dev.rig.user import User
from langflow_ha.drills import session
from langflow_ha.node.flows.api import Langflow
from langflow_ha.node.users.accounts import KIT_ID, KIT_NAME
from typer.testing import CliRunner

from tests.support.playbooks import run_playbook, said
from tests.support.rig_flows import gated

pytestmark = pytest.mark.rig
CHOSEN = "what the administrator chose"


class LocalRemote:
    async def run(self, _node, script, timeout):
        return await execute(["bash", "-s"], script, timeout)


@pytest.fixture
def admin_command(node, tmp_path, monkeypatch):
    settings = [f"{name}={value}" for name, value in node.environment.items()]
    command = tmp_path / "langflow-admin"
    python = shlex.join(["env", *settings, str(node.venv / "bin/python"), "-I", "-"])
    command.write_text(f"#!/bin/sh\nexec {python}\n")
    command.chmod(0o700)
    monkeypatch.setattr(node_program, "ADMIN", str(command))
    for module in (session, cli):
        monkeypatch.setattr(module, "SshRemote", LocalRemote)
    return command


@pytest.fixture
def changed(rig, admin_command):
    """The administrator has changed the password, as the page Settings does."""
    query = 'SELECT password FROM "user" WHERE id = %s'
    ((before,),) = rig.database.sql(query, rig.admin.id)
    change = {"current_password": PASSWORD, "password": CHOSEN}
    url = f"{rig.admin.node.url}/api/v1/users/{rig.admin.id}/reset-password"
    session_only = {
        "headers": User(rig.admin.node, "admin", PASSWORD).bearer,
        "timeout": 180,
        "trust_env": False,
    }
    httpx.patch(url, json=change, **session_only).raise_for_status()
    yield
    update = 'UPDATE "user" SET password = %s WHERE id = %s RETURNING id'
    rig.database.sql(update, before, rig.admin.id)


def site(node, key):
    values = {
        "group_names": ["cluster", "langflow"],
        "vip_ipv4": "127.0.0.1/8",
        "secret_langflow_superuser_password": PASSWORD,
        "secret_langflow_secret_key": key,
    }
    return build_site(node.home, {"n1": values}, {"url": node.url})


def drill_login(node, key):
    """Return the account that a drill gets, after it has used its rights to create the user of its load."""

    async def log_in():
        async with httpx.AsyncClient(base_url=node.url, timeout=180, trust_env=False) as http:
            api = await session.logged_in(site(node, key), http)
            async with session.ordinary_user(api, http) as user:
                (await user.run_echo("hello")).raise_for_status()
            return api.credentials["username"]

    return asyncio.run(log_in())


def play(tmp_path, role, tasks, **variables):
    variables["ansible_python_interpreter"] = sys.executable
    task = {"ansible.builtin.include_role": {"name": role, "tasks_from": tasks}}
    content = {"hosts": "localhost", "gather_facts": False, "tasks": [task]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([content]))
    done = run_playbook(tmp_path / "play.yml", "-e", json.dumps(variables))
    assert done.returncode == 0, said(done)
    return "changed=0" not in done.stdout


@pytest.mark.core
def test_drills_log_in_after_a_changed_password_and_a_new_secret_key(rig, node, changed):
    assert drill_login(node, "first key") == KIT_NAME
    rig.admin.call("PATCH", f"/api/v1/users/{KIT_ID}", json={"is_superuser": False})
    assert drill_login(node, "second key") == KIT_NAME
    assert User(node, "admin", CHOSEN).id == rig.admin.id


def test_flows_as_code_reads_the_administrators_flows_after_a_changed_password(
    rig, node, gate, admin_command, changed
):
    flow, request = rig.admin.save(gated(rig, gate)), program([{"username": "admin"}], "token")
    (signed,) = json.loads(subprocess.check_output(admin_command, input=request, text=True))
    langflow = Langflow(node.url, "admin")
    langflow.log_in(PASSWORD, signed["token"])
    with langflow.api_key():
        assert flow in langflow.flows()


@pytest.mark.slow
def test_verification_sets_up_the_account_once_and_drills_share_it(
    rig, node, admin_command, changed, tmp_path
):
    def verify():
        return play(
            tmp_path,
            "verify",
            "flow",
            verify_url=node.url,
            verify_kit_password="{{ 'third key' | kit_password }}",
            verify_superuser_password=PASSWORD,
            verify_account_nodes=["localhost"],
            verify_admin=str(admin_command),
            verify_flow_file=str(ROOT / "scripts/langflow_ha/drills/data/echo_flow.json"),
        )

    assert (verify(), verify()) == (True, False)
    assert User(node, KIT_NAME, site(node, "third key").credentials["kit"]).id == KIT_ID
    rig.admin.call("PATCH", f"/api/v1/users/{KIT_ID}", json={"is_active": False})
    assert verify()


@pytest.mark.slow
def test_a_rotation_replaces_a_changed_password(rig, node, admin_command, changed, tmp_path):
    def rotate():
        return play(
            tmp_path,
            "langflow",
            "superuser",
            __langflow_lib=str(admin_command.parent),
            langflow_superuser_password="rotated password",
            langflow_superuser_former_password=PASSWORD,
        )

    assert (rotate(), rotate()) == (True, False)
    assert User(node, "admin", "rotated password").id == rig.admin.id


@pytest.mark.slow
def test_imported_users_log_in_until_they_are_disabled(node, changed, monkeypatch):
    def users(*words, stdin=None):
        result = CliRunner().invoke(app, ["users", *words, "--json"], stdin)
        assert result.exit_code == 0, result.output
        return json.loads(result.stdout)["users"]

    monkeypatch.setattr(cli, "site_or_exit", lambda *_: site(node, "key"))
    (added,) = users("import", "-", stdin="Name;E-Mail\r\nZoë;zoë@example.org\r\n".encode("cp1252"))
    zoe = User(node, "zoë@example.org", added["password"])
    assert zoe.call("GET", "/api/v1/projects/")
    users("disable", zoe.name)
    assert zoe.send("GET", "/api/v1/projects/").status_code in (401, 403)
    users("enable", zoe.name)
    assert User(node, zoe.name, users("reset-password", zoe.name)[0]["password"]).id == zoe.id
    users("reset-password", "admin")
    assert User(node, "admin", PASSWORD)
