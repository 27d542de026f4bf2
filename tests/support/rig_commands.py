"""`langflow-ha` against a rig, with a local shell in place of SSH."""

import shlex
import sys
from types import SimpleNamespace

from langflow_ha import ROOT
from langflow_ha.cli import app
from langflow_ha.controller.runs import cli as runs
from langflow_ha.controller.runs import gather, show
from langflow_ha.controller.site import node_program, target
from langflow_ha.controller.site.remote import execute
from langflow_ha.controller.users import cli as users
from typer.testing import CliRunner

from tests.support.node import packed

JOURNAL = """import json, sys
(wanted,) = (word.removeprefix("--grep=") for word in sys.argv if word.startswith("--grep="))
for line in open(sys.argv[1]):
    if wanted in line:
        print(json.dumps({"__REALTIME_TIMESTAMP": 0, "MESSAGE": line}))
"""


class LocalRemote:
    """The shell has a node's `journalctl` and `langflow-admin`."""

    async def run(self, node, script, timeout=60):
        settings = [f"{name}={value}" for name, value in node.rig.environment.items()]
        in_unit = ["sh", f"{ROOT}/roles/langflow/files/langflow-admin", "--in-unit"]
        admin = shlex.join(["env", "-i", *settings, *in_unit, f"{node.rig.venv}/bin/python", "-I"])
        journal = shlex.join([sys.executable, "-c", JOURNAL, str(node.rig.log)])
        functions = f'admin() {{ shift; {admin} "$@"; }}\njournalctl() {{ {journal} "$@"; }}\n'
        return await execute(["bash", "-s"], functions + script, timeout)


def commands(nodes, monkeypatch):
    members = [SimpleNamespace(name=node.name, groups={"langflow"}, rig=node) for node in nodes]
    monkeypatch.setattr(target, "site_or_exit", lambda *_: SimpleNamespace(nodes=members))
    for module in (target, runs, show, users):
        monkeypatch.setattr(module, "SshRemote", LocalRemote)
    if not (archive := nodes[0].home / "langflow-ha-node").exists():
        packed(archive.parent)
    monkeypatch.setattr(target, "PROGRAM", (str(archive), "tickets"))
    monkeypatch.setattr(gather, "COMMAND", f"{sys.executable} {archive} lost-runs")
    monkeypatch.setattr(gather, "CONFIGS", nodes[0].secrets.parent)
    monkeypatch.setattr(node_program, "ADMIN", "admin")

    def run(line, code=0):
        result = CliRunner().invoke(app, shlex.split(line), catch_exceptions=False)
        assert result.exit_code == code, result.output
        return result.stdout if "--json" in line else result.output

    return run
