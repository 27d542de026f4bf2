"""`LAB_NAME=demo pytest -s molecule/runs/tests` tests an existing lab of three nodes. Each test also runs alone.

Tests pass their settings to site.yml as extra variables, so the next plain site.yml reverts them.
"""

from collections import Counter

import pytest
from lab_commands import playbook  # noqa: F401
from lab_fixtures import *  # noqa: F403
from lab_fixtures import until
from langflow_ha.drills.runs import count
from langflow_ha.drills.runs.client import counted_runs
from langflow_ha.drills.session import logged_in


@pytest.fixture(scope="session")
def names(site):
    return {node.name for node in site.nodes if "langflow" in node.groups}


@pytest.fixture
def summary(status, names):
    """The summary of `langflow-ha status`, once the cluster has recovered from the previous test."""

    def healthy():
        found = status()
        ready = set(found["summary"]["langflow_ready"]) == names
        return ready and found["verdict"]["can_fail_over"] and found["summary"]

    return until(healthy, "the cluster is healthy", 900)


@pytest.fixture(scope="session")
async def admin(site):
    api = await logged_in(site)
    yield api
    await api.close()


@pytest.fixture
async def runs(request, site, admin, summary):
    """The senders of a new ordinary user. Prints their counts after the test."""
    async with counted_runs(site, admin) as senders:
        yield senders
        print(f"\n{request.node.name}")
        for kind, tally in count.by_kind(senders.all).items():
            of_kind = [run for run in senders.all if run.kind == kind]
            statuses = Counter(run.status for run in of_kind)
            nodes = Counter(node for run in of_kind for node in run.ran_on)
            print(f"  {kind}: {tally}, {tally.unanswered} answers lost")
            print(f"    statuses {dict(statuses)}, started on {dict(nodes)}")


@pytest.fixture
def setting(on, names):
    """Returns a number from the environment of the running LangFlow."""

    def read(name):
        environment = "/proc/$(systemctl show -P MainPID langflow)/environ"
        return int(on(min(names), f"tr '\\0' '\\n' < {environment} | sed -n 's/^{name}=//p'"))

    return read
