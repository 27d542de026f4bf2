"""`langflow-ha` against a rig, with a local shell in place of SSH."""

import shlex
import sys
from types import SimpleNamespace

from langflow_ha.cli import app
from langflow_ha.controller.site import node_program, target
from langflow_ha.controller.site.remote import execute
from typer.testing import CliRunner


class LocalRemote:
    async def run(self, _node, script, timeout):
        return await execute(["bash", "-s"], script, timeout)


def commands(n1, monkeypatch):
    nodes = [SimpleNamespace(name="n1", groups={"langflow"})]
    monkeypatch.setattr(target, "site_or_exit", lambda *_: SimpleNamespace(nodes=nodes))
    monkeypatch.setattr(target, "SshRemote", LocalRemote)
    monkeypatch.setattr(target, "COMMAND", f"{sys.executable} -m langflow_ha.node.tickets.cli")
    monkeypatch.setattr(node_program, "CONFIGS", n1.secrets.parent)

    def run(line, code=0):
        result = CliRunner().invoke(app, shlex.split(line), catch_exceptions=False)
        assert result.exit_code == code, result.output
        return result.output

    return run
