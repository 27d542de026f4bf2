"""A second lab of one node becomes a staging copy of this one. KEEP_LAB keeps it for another run."""

import json
import os
import secrets
import ssl
import subprocess
from types import SimpleNamespace

import pytest
from langflow_ha import ROOT
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.secrets.init import paths
from langflow_ha.controller.secrets.vault import Vault
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.dev.demo.steps import tool
from langflow_ha.dev.lab import service
from langflow_ha.dev.rig.flows import Canvas
from langflow_ha.dev.rig.user import User

QUEUE = """
UPDATE job SET status = 'queued', job_metadata = jsonb_set(job_metadata, '{langflow_ha,not_before}', '9999999999')
WHERE job_id = '%s'
"""


def run(lab, node, *command):
    code, output = Engine().execute(lab.node(node).container, *command)
    assert code == 0, output
    return output.strip()


def sql(lab, node, statement, database="langflow"):
    return run(
        lab,
        node,
        "runuser",
        "-u",
        "postgres",
        "--",
        "psql",
        "-XqtA",
        "-Ulangflow",
        database,
        "-c",
        statement,
    )


def play(lab, name, *options):
    argv = [tool("ansible-playbook"), "-i", lab.inventory, ROOT / f"playbooks/{name}.yml", *options]
    environment = os.environ | {"ANSIBLE_VAULT_PASSWORD_FILE": str(lab.vault_password_file)}
    return subprocess.run(
        argv,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        text=True,
        check=False,
    )


def sign_in(lab, name, password):
    site = load_site(lab=lab.name)
    return User(site, name, password, ssl.create_default_context(cafile=site.ca_file))


def vault(lab):
    return Vault(paths(lab.inventory)[0], lab.vault_password_file).read()


@pytest.fixture(scope="module")
def staging(lab):
    name = f"{lab.name}-staging"
    options = ["--topology=unwatched", "--nodes=1", "--subnet=198.18.22.0/24"]
    subprocess.run([tool("langflow-ha"), "lab", "up", "--name", name, *options], check=True)
    done = play(service.load(name), "site")
    assert done.returncode == 0, done.stdout[-5000:]
    yield service.load(name)
    if not os.environ.get("KEEP_LAB"):
        subprocess.run([tool("langflow-ha"), "lab", "down", "--name", name], check=True)


@pytest.fixture(scope="module")
def work(lab):
    """An ordinary user's, in production's backup."""
    adding = [
        tool("langflow-ha"),
        "users",
        "add",
        f"ann-{secrets.token_hex(3)}",
        "--lab",
        lab.name,
        "--json",
    ]
    (account,) = json.loads(subprocess.check_output(adding))["users"]
    ann = sign_in(lab, account["username"], account["password"])
    variable = {
        "name": "TOKEN",
        "value": "Ann's secret",
        "type": "Credential",
        "default_fields": [],
    }
    ann.call("POST", "/api/v1/variables/", json=variable)
    file = ann.call("POST", "/api/v2/files", files={"file": ("prices.txt", b"Ann's prices")})
    reading, scheduled = Canvas(ann.components), Canvas(ann.components)
    reader = reading.add("File")
    reader["data"]["node"]["template"]["path"]["file_path"] = [file["path"]]
    reading.add("ChatOutput", input_value=reader)
    scheduled.add("ChatOutput", input_value=scheduled.add("ScheduleTrigger"))
    (trigger,) = ann.call("GET", "/api/v1/triggers", params={"flow_id": ann.save(scheduled)})
    ann.call("POST", f"/api/v1/triggers/{trigger['id']}/enable")
    ann.outcome(job := ann.background(flow := ann.save(reading)))
    sql(lab, "db1", QUEUE % job)
    sql(
        lab,
        "db1",
        "CREATE TABLE IF NOT EXISTS chunk AS SELECT '[1,2]'::vector AS embedding",
        "langflow_kb",
    )
    for step in (("run", "files"), ("point", "before-the-copy")):
        run(lab, "db1", "langflow-ha-backup", *step)
    return SimpleNamespace(ann=ann, account=account, flow=flow, trigger=trigger["id"], job=job)


def test_the_copy_has_productions_data_but_neither_acts_nor_reaches_its_backups(lab, staging, work):
    options = [f"-estaging_source={lab.inventory}", f"-estaging_confirm={staging.name}"]
    refused = play(lab, "staging_copy", *options, "--check")
    assert refused.returncode and "writes to the backups of" in refused.stdout, refused.stdout[
        -3000:
    ]
    done = play(staging, "staging_copy", *options)
    assert done.returncode == 0, done.stdout[-5000:]

    ann = sign_in(staging, work.account["username"], work.account["password"])
    assert "Ann's prices" in ann.run(work.flow).text
    assert sql(staging, "n1", "TABLE chunk", "langflow_kb") == "[1,2]"
    assert sign_in(staging, "admin", vault(staging)["secret_langflow_superuser_password"]).key
    report = run(
        staging, "n1", "/usr/local/lib/langflow-ha/langflow-admin", "check-integrity", "--json"
    )
    (summary,) = (line for line in report.splitlines() if '"event": "report"' in line)
    checks = {each["name"]: each for each in json.loads(summary)["checks"]}
    assert checks["credentials"]["status"] == "ok"
    assert "TOKEN" in [variable["name"] for variable in ann.call("GET", "/api/v1/variables/")]

    path = f"/api/v1/triggers/{work.trigger}"
    assert [user.call("GET", path)["state"] for user in (work.ann, ann)] == ["active", "paused"]
    assert [user.job(work.job)["status"] for user in (work.ann, ann)] == ["queued", "cancelled"]
    for name in ("secret_backup_passphrase", "secret_langflow_secret_key"):
        search = (
            "grep",
            "-rlFe",
            vault(lab)[name],
            "/etc",
            "/var/lib/langflow-ha-backup",
            "/var/lib/postgresql",
        )
        assert Engine().execute(staging.node("n1").container, *search) == (1, "")
