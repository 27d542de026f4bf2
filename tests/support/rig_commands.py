"""`langflow-ha` against a rig, with a local shell in place of SSH."""

import shlex
import sys
from types import SimpleNamespace

from langflow_ha.cli import app
from langflow_ha.controller.runs import cli as runs
from langflow_ha.controller.runs import gather, show
from langflow_ha.controller.site import node_program, target
from langflow_ha.controller.site.remote import execute
from langflow_ha.controller.users import cli as users
from langflow_ha.controller.users import remote
from typer.testing import CliRunner

JOURNAL = """import json, sys
(wanted,) = (word.removeprefix("--grep=") for word in sys.argv if word.startswith("--grep="))
for line in open(sys.argv[1]):
    if wanted in line:
        print(json.dumps({"__REALTIME_TIMESTAMP": 0, "MESSAGE": line}))
"""


class LocalRemote:
    """The shell has a node's `journalctl` and `langflow-admin`."""

    async def run(self, node, script, timeout=60):
        names = ("LANGFLOW_DATABASE_URL", "LANGFLOW_SUPERUSER")
        settings = [f"{name}={node.rig.environment[name]}" for name in names]
        admin = shlex.join(["env", *settings, f"{node.rig.venv}/bin/python", "-I", "-"])
        journal = shlex.join([sys.executable, "-c", JOURNAL, str(node.rig.log)])
        functions = f'admin() {{ {admin}; }}\njournalctl() {{ {journal} "$@"; }}\n'
        return await execute(["bash", "-s"], functions + script, timeout)


def commands(nodes, monkeypatch):
    members = [SimpleNamespace(name=node.name, groups={"langflow"}, rig=node) for node in nodes]
    monkeypatch.setattr(target, "site_or_exit", lambda *_: SimpleNamespace(nodes=members))
    for module in (target, runs, show, users):
        monkeypatch.setattr(module, "SshRemote", LocalRemote)
    for module, name in ((target, "tickets.cli"), (gather, "background_runs.lost")):
        monkeypatch.setattr(module, "COMMAND", f"{sys.executable} -m langflow_ha.node.{name}")
    monkeypatch.setattr(remote, "ADMIN", "admin")
    monkeypatch.setattr(node_program, "CONFIGS", nodes[0].secrets.parent)

    def run(line, code=0):
        result = CliRunner().invoke(app, shlex.split(line), catch_exceptions=False)
        assert result.exit_code == code, result.output
        return result.stdout if "--json" in line else result.output

    return run
