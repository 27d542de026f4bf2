"""The release's source, and its own commands on a database with the kit's tables."""

import ast
import re
import subprocess

import pytest
from langflow_ha.controller.bundle import digests
from langflow_ha.dev.rig.digests import TESTED, reader
from langflow_ha.dev.rig.processes import wait_for

from tests.support.run_routes import AUTHORIZERS

pytestmark = pytest.mark.rig


def test_the_stored_digests_are_those_of_the_release(rig):
    if rig.version not in TESTED:
        pytest.skip(f"the kit has no digests of LangFlow {rig.version}")
    (site_packages,) = rig.venv.glob("lib/*/site-packages")
    stored = digests.stored()
    expected = {name: of[rig.version] for name, of in stored.items() if rig.version in of}
    assert digests.of_release(stored, reader(site_packages)) == expected, "run `make digests`"


def test_the_relay_knows_each_way_to_execute_a_flow(rig, since_1_13):
    """A new one would run isolated and paused flows in a shared worker."""
    execute = re.compile(r"(Flow|PublicResource)Action\.EXECUTE")
    sources = (
        file.read_text() for file in rig.venv.glob("lib/*/site-packages/langflow/api/**/*.py")
    )
    found = {
        node.name
        for source in filter(execute.search, sources)
        for node in ast.parse(source).body
        if execute.search(ast.unparse(node))
    }
    known = set(" ".join(AUTHORIZERS.values()).split())
    assert found and found <= known, "update RUNS in relay.py, and tests/support/run_routes.py"


@pytest.mark.slow
@pytest.mark.parametrize("command", ["check-integrity", "migration"])
def test_langflows_commands_accept_the_kits_tables(rig, node, command, since_1_13):
    tables = "SELECT 1 FROM pg_tables WHERE starts_with(tablename, 'langflow_ha_')"
    wait_for(lambda: len(rig.database.sql(tables)) == 6, "the kit's tables", 20)
    argv = [node.venv / "bin/langflow", command]
    done = subprocess.run(argv, env=node.environment, cwd=node.home, capture_output=True, text=True)
    printed = done.stdout + done.stderr
    assert done.returncode == 0 and not re.search(
        "langflow_ha_(run|flow|schema|output)", printed
    ), printed[-3000:]
    assert len(rig.database.sql(tables)) == 6
