"""The real tasks that keep access revoked, on two nodes with a real PostgreSQL."""

import json
import shlex
import sys

import pytest
import yaml
from langflow_ha.inside.state import access

from tests.support.playbooks import run_playbook, said
from tests.support.real_postgresql import migrate, psql, psql_command, query

pytestmark = [pytest.mark.playbooks, pytest.mark.slow]
HASH = "canary-{{ 6 * 7 }}"
BACKUP = """
TRUNCATE "user"; DELETE FROM langflow_ha_access WHERE active IS NOT NULL;
INSERT INTO "user" VALUES ('11111111-1111-1111-1111-111111111111', 'ann', 'old');
"""


@pytest.fixture
def run(job_database, tmp_path):
    migrate(job_database)
    query(job_database, BACKUP)
    query(job_database, 'UPDATE "user" SET is_active = false, password = %s', [HASH])
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (tmp_path / "hosts.yml").write_text(
        yaml.safe_dump({"all": {"hosts": {"n1": here, "n2": here}}})
    )
    # The backup tool of a site with an external database.
    command = shlex.join([*psql_command(), job_database])
    (tmp_path / "tool").write_text(
        f"""#!/bin/sh
[ $1 = query ] && exec {command}
{command} -c {shlex.quote(BACKUP)}
{command} | {sys.executable} -c 'import json, sys; print(json.dumps(dict(kept_aside="B0", output=sys.stdin.read())))'
"""
    )
    (tmp_path / "tool").chmod(0o755)

    def play(*steps, down=()):
        tasks = [
            {"include_role": {"name": "restore", "tasks_from": name}}
            | ({"when": "inventory_hostname == 'n2'"} if name in ("carry_access", "load") else {})
            for name in steps
        ]
        (tmp_path / "play.yml").write_text(
            yaml.safe_dump([{"hosts": "all", "gather_facts": False, "tasks": tasks}])
        )
        script = f"case {{{{ inventory_hostname }}}} in {'|'.join([*down, '-'])}) cat >/dev/null; exit 2;; esac; exec {command}"
        variables = {
            "__restore_psql": ["sh", "-c", script, "psql"],
            "restore_command": str(tmp_path / "tool"),
            "restore_data_dir": f"{tmp_path}/{{{{ inventory_hostname }}}}",
            "restore_instances": [{"name": "", "database": "langflow", "role": "langflow"}],
        }
        options = "-i", tmp_path / "hosts.yml", "-e", json.dumps(variables), "-v", "--diff"
        done = run_playbook(*options, tmp_path / "play.yml")
        assert done.returncode == 0 and "canary" not in said(done), said(done)
        return said(done)

    return play


def test_what_only_another_node_read_before_an_interruption_stays_revoked(
    run, job_database, tmp_path
):
    run("read_access", down=["n2"])
    assert (tmp_path / "n2.revoked.json").stat().st_mode & 0o777 == 0o600
    (tmp_path / "n2.revoked.json").unlink()
    query(job_database, BACKUP)
    out = run("read_access", "carry_access", "forget_access")
    assert query(job_database, 'SELECT is_active, password FROM "user"') == [(False, HASH)]
    assert "now disabled" in out and "may be back" not in out, out
    assert not list(tmp_path.glob("*.revoked.json"))


def test_the_operator_is_warned_if_no_node_can_read_the_database(run, job_database, tmp_path):
    run("read_access", down=["n1", "n2"])
    assert "revoked access may be back" in run("read_access", "carry_access")
    assert len(json.loads(psql(job_database, access.READ))["logouts"]) == 2


def test_a_torn_copy_does_not_block_the_restore_but_warns(run, tmp_path):
    (tmp_path / "n1.revoked.json").write_text('[["langflow", "{')
    assert "revoked access may be back" in run("read_access", "carry_access")


def test_a_dump_is_loaded_together_with_what_was_revoked(run, job_database):
    assert "now disabled" in run("load")
    assert query(job_database, 'SELECT is_active, password FROM "user"') == [(False, HASH)]
