"""Rotation of LangFlow's secret key: the wrapper and the playbook, with a stub of LangFlow's script."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path
from textwrap import dedent

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said
from tests.support.upgrade import DETAIL, NODES, World

pytest_plugins = ["tests.support.upgrade_fixtures"]

WRAPPER = ROOT / "scripts/langflow_ha/node/langflow_key/migrate.py"
OLD_KEY, NEW_KEY = "-former" * 6, "-wanted" * 6
"""A key may begin with a dash."""
PASSWORD = "pa/ss"
STUB_SCRIPT = '''
    """The database is a file with the key that it has; another file says how the change goes wrong."""
    import argparse, os, sys
    from pathlib import Path

    parser = argparse.ArgumentParser()
    parser.add_argument("--dry-run", action="store_true")
    for name in ("--config-dir", "--database-url", "--old-key", "--new-key"):
        parser.add_argument(name, required=True)
    given = parser.parse_args()
    here = Path(__file__).parent
    database, harm = here / "database", (here / "harm").read_text()
    command_line = Path("/proc/self/cmdline").read_text()
    with (here / "seen").open("a") as seen:
        print(given.config_dir, command_line, os.environ["PGPASSWORD"], file=seen)
    print("Database:", given.database_url[:50], "new key:", given.new_key)
    if harm == "jobs":
        print("Error: jobs must finish")
        sys.exit(1)
    if harm == "away":
        raise ConnectionError("no database")
    failures = int(database.read_text() not in (given.old_key, "nothing"))
    if not given.dry_run and not failures:
        Path(given.config_dir, "secret_key").write_text(given.new_key)
        if harm == "before commit":
            raise ConnectionError("lost")
        database.write_text(given.new_key)
        if harm == "after commit":
            print("ERROR: saving the key failed")
            sys.exit(1)
        if harm == "lost":
            (here / "harm").write_text("away")
            raise ConnectionError("lost")
    if failures:
        print(f"Warning: cannot open x with {given.old_key}")
    print(f"{10 * failures} items, {10 * failures} failures")
    sys.exit(1 if failures and not given.dry_run else 0)
'''


@pytest.fixture
def place(tmp_path: Path) -> Path:
    (tmp_path / "script.py").write_text(dedent(STUB_SCRIPT))
    (tmp_path / "database").write_text(OLD_KEY)
    (tmp_path / "harm").write_text("")
    return tmp_path


def run(place: Path, verb: str, harm: str = "") -> tuple[int, dict[str, str], str]:
    (place / "harm").write_text(harm)
    done = subprocess.run(
        [sys.executable, "-I", WRAPPER, verb, place / "script.py"],
        input=json.dumps({"former": OLD_KEY, "wanted": NEW_KEY}),
        env={
            **os.environ,
            "LANGFLOW_DATABASE_URL": "postgresql://u:pa%2Fss@localhost:5432/langflow?sslmode=x",
        },
        capture_output=True,
        text=True,
        check=False,
    )
    output = done.stdout + done.stderr
    assert not [secret for secret in (OLD_KEY, NEW_KEY, PASSWORD, "pa%2Fss") if secret in output]
    return done.returncode, json.loads(done.stdout or "{}"), done.stderr


@pytest.mark.parametrize(
    ("has", "key"), [(OLD_KEY, "former"), (NEW_KEY, "wanted"), ("nothing", "former"), ("other", "")]
)
def test_inspection_reports_the_key_in_use_and_changes_nothing(
    place: Path, has: str, key: str
) -> None:
    (place / "database").write_text(has)
    code, answer, _ = run(place, "look")
    assert (code, answer["key"]) == (0, key)
    assert answer["messages"] == ("" if key else "Warning: cannot open x with ***")
    assert (place / "database").read_text() == has


def test_a_change_leaves_no_trace_of_the_keys(place: Path) -> None:
    assert run(place, "change")[:2] == (0, {"key": "wanted", "messages": ""})
    assert (place / "database").read_text() == NEW_KEY
    directory, command_line, password = (place / "seen").read_text().split(" ")
    assert not Path(directory).exists()
    assert OLD_KEY not in command_line and NEW_KEY not in command_line
    assert password.strip() == PASSWORD


@pytest.mark.parametrize(
    ("harm", "key", "messages"),
    [
        ("jobs", "former", "Error: jobs must finish"),
        ("before commit", "former", "ConnectionError: lost"),
        ("after commit", "wanted", ""),
    ],
)
def test_failed_key_change_reports_which_key_the_database_has(
    place: Path, harm: str, key: str, messages: str
) -> None:
    assert run(place, "change", harm)[:2] == (0, {"key": key, "messages": messages})
    assert (place / "database").read_text() == {"former": OLD_KEY, "wanted": NEW_KEY}[key]


@pytest.mark.parametrize(
    ("verb", "harm"), [("look", "away"), ("change", "away"), ("change", "lost")]
)
def test_wrapper_fails_without_a_result_if_the_database_is_unreachable(
    place: Path, verb: str, harm: str
) -> None:
    code, answer, messages = run(place, verb, harm)
    assert (code, answer) == (1, {})
    assert "ConnectionError: no database" in messages


def test_inspection_reports_an_error_while_jobs_are_pending(place: Path) -> None:
    assert run(place, "look", "jobs")[:2] == (0, {"key": "", "messages": "Error: jobs must finish"})


REAL = ("langflow_key", "rotate_secrets", "shared_settings")


class Site(World):
    """The two nodes of a `World`. The vault has both keys, and `langflow-admin` runs the wrapper's Python."""

    def make(self) -> None:
        super().make()
        for role in REAL:
            (self.path / "roles" / role).symlink_to(ROOT / "roles" / role)
        (self.path / "roles/node_code/tasks").mkdir(parents=True)
        (self.path / "roles/node_code/tasks/main.yml").write_text("[]")
        self.entries = {
            "langflow": ("main", "check", "version", "stop", "start", "retire"),
            **dict.fromkeys(("backup", "verify"), ("main",)),
        }

    def tools(self) -> None:
        super().tools()
        found = {"credentials": "ok", "files": "fail"}
        checks = [{"name": n, "status": s, "summary": "", "problems": []} for n, s in found.items()]
        self._tool(
            "langflow-admin",
            "export LANGFLOW_DATABASE_URL=postgresql://u:p@localhost/langflow\n"
            f"case $3 in *-runs) echo stored runs >> {self.path}/log; grep -c wanted; exit ;; esac\n"
            f"case $1 in script) shift 2; exec {sys.executable} -I {ROOT}/scripts \"$@\" ;; *) echo '{json.dumps({'checks': checks})}'; exit 1 ;; esac",
        )

    def rotate(self, *options: str, **changes: object) -> str:
        values = {
            "secret_langflow_secret_key": NEW_KEY,
            "secret_langflow_secret_key_former": OLD_KEY,
            "langflow_key_script": str(self.path / "script.py"),
            "__langflow_key_lib": str(self.path),
            "rotate_secrets_accept": ["pause"],
            "shared_settings_file": f"{self.path}/nodes/{{{{ inventory_hostname }}}}/shared.json",
            **changes,
        }
        given = json.dumps({name: value for name, value in values.items() if value is not None})
        return self.run("rotate_langflow_key.yml", "-e", given, *options)


@pytest.fixture
def site(place: Path, facts: Path, monkeypatch: pytest.MonkeyPatch) -> Site:
    monkeypatch.setitem(DETAIL, "langflow main", " {{ langflow_secret_key }}")
    made = Site(place, facts)
    made.make()
    return made


PRECHECKS = ["langflow check", "langflow version"]
STARTED = [f"langflow main {NEW_KEY}"]
ENDED = ["verify main", "langflow retire"]


@pytest.mark.playbooks
def test_the_key_changes_while_langflow_is_stopped_everywhere(site: Site) -> None:
    record = site.path / "nodes/n1/shared.json"
    record.write_text('{"secret key of LangFlow": "old", "secrets": "old"}')
    out = site.rotate()
    assert site.code == 0, out
    assert OLD_KEY not in out and NEW_KEY not in out
    for node in NODES:
        assert site.calls(node) == [*PRECHECKS, "langflow stop", *STARTED, *ENDED, "backup main"]
    assert (site.path / "database").read_text() == NEW_KEY
    recorded = json.loads(record.read_text())
    assert recorded["secret key of LangFlow"] != "old" and recorded["secrets"] == "old"
    assert not (site.path / "nodes/n2/shared.json").exists()


@pytest.mark.playbooks
def test_rotation_interrupted_after_the_commit_is_resumed(site: Site) -> None:
    (site.path / "database").write_text(NEW_KEY)
    site.healthy = False  # no LangFlow is ready
    out = site.rotate()
    assert site.code == 0, out
    assert "An interrupted run already re-encrypted" in out
    assert site.log.index("stored runs") < site.log.index(f"n1 {STARTED[0]}")
    assert site.calls("n2") == [*PRECHECKS, "langflow stop", *STARTED, *ENDED, "backup main"]


@pytest.mark.playbooks
@pytest.mark.parametrize(
    ("harm", "stop", "messages"),
    [("jobs", [], "jobs must finish"), ("before commit", ["langflow stop"], "lost")],
)
def test_langflow_starts_with_the_previous_key_if_the_change_fails(
    site: Site, harm: str, stop: list[str], messages: str
) -> None:
    (site.path / "harm").write_text(harm)
    out = site.rotate()
    assert site.code != 0
    assert "keeps using the previous key" in out and messages in out
    for node in NODES:
        assert site.calls(node) == [*PRECHECKS, *stop, "langflow start"]


@pytest.mark.playbooks
def test_langflow_stays_stopped_if_the_key_in_use_is_unknown(site: Site) -> None:
    (site.path / "harm").write_text("lost")
    out = site.rotate()
    assert site.code != 0 and "no database" in out
    assert site.calls("n1") == [*PRECHECKS, "langflow stop"]


@pytest.mark.playbooks
def test_check_mode_and_a_run_without_a_previous_key_do_not_rotate(site: Site) -> None:
    out = site.rotate("--check", rotate_secrets_accept=None)
    assert site.code == 0 and "all data can be re-encrypted with the new one" in out, out
    assert site.log == []
    out = site.rotate(secret_langflow_secret_key_former=None, langflow_key_script=None)
    assert site.code == 0, out
    assert {line.split(" ", 1)[1] for line in site.log} == {"verify main", "backup main"}


@pytest.mark.playbooks
def test_key_rotation_is_rejected_while_another_secret_is_being_rotated(site: Site) -> None:
    """The playbook's last step removes all previous secrets from the vault."""
    out = site.rotate(secret_langflow_secret_key_former=None, secret_valkey_password_former="old")
    assert site.code != 0 and "needs another playbook" in out
    assert site.log == []


@pytest.mark.playbooks
def test_other_playbooks_refuse_to_deploy_the_new_key(tmp_path: Path) -> None:
    play = {"hosts": "localhost", "connection": "local", "gather_facts": False}
    task = {"name": "Use it", "ansible.builtin.debug": {"msg": "{{ langflow_secret_key }}"}}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{**play, "tasks": [task]}]))
    wiring = [f"-e@{ROOT}/playbooks/group_vars/all/{name}.yml" for name in ("langflow", "gateway")]
    keys = {"secret_langflow_secret_key": NEW_KEY, "secret_langflow_secret_key_former": OLD_KEY}
    done = run_playbook(tmp_path / "play.yml", *wiring, "-e", json.dumps(keys))
    assert done.returncode != 0
    assert "run playbooks/rotate_langflow_key.yml first" in said(done)
