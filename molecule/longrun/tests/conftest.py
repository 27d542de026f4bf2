"""`LAB_NAME=demo pytest molecule/longrun/tests` tests an existing lab."""

import shlex

import pytest
from lab_fixtures import *  # noqa: F403


@pytest.fixture(scope="session")
def sql(on):
    """Runs statements in LangFlow's database on a node, and returns their output."""

    def run(node, *statements, check=True):
        commands = " ".join(f"-c {shlex.quote(each)}" for each in statements)
        psql = "runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 langflow"
        return on(node, f"cd /; {psql} {commands}", check).strip()

    return run


@pytest.fixture
def primary(lab, sql):
    names = [node.name for node in lab.nodes if "postgresql" in node.groups]
    (found,) = (name for name in names if sql(name, "SELECT pg_is_in_recovery()") == "f")
    return found
