"""The flow playbooks.

The timer's drift check fails if LangFlow differs from the last push, and writes a metric on the node.
A pull writes on the controller, and trusts the node only for the text of the flows.
"""

from __future__ import annotations

import getpass
import gzip
import json
import re
import subprocess
import sys
import threading
from collections.abc import Iterator
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest
from langflow_ha import ROOT
from langflow_ha.node.flows.model import Flow

from tests.support.flows import document, flow, write
from tests.support.flows import field as value
from tests.support.node import packed
from tests.support.playbooks import run_playbook, said

pytestmark = [pytest.mark.playbooks, pytest.mark.slow]


@dataclass
class Site:
    """A repository, and a LangFlow that answers with what is in `flows`; the node is this machine."""

    directory: Path
    url: str
    flows: list[dict[str, Any]] = field(default_factory=list)
    requests: list[str] = field(default_factory=list)
    """The requests that LangFlow received."""
    down: tuple[str, ...] = ()
    """Unreachable nodes that precede n1 in the inventory."""
    token: str = ""
    """If set, LangFlow accepts only this token, and no password."""

    def commit(self, *flows: Flow) -> None:
        write(self.directory / "repository/flows", *flows)
        self.git("add", "-A")
        self.git("-c", "user.name=n", "-c", "user.email=n@example.org", "commit", "-qm", "flows")

    def git(self, *arguments: str) -> None:
        subprocess.run(["git", "-C", self.directory / "repository", *arguments], check=True)

    def run(
        self, playbook: str, *further: str, **changes: object
    ) -> subprocess.CompletedProcess[str]:
        """Run a playbook. `changes` overrides the operator's inventory variables."""
        site = {
            "flows_repository": str(self.directory / "repository"),
            "flows_schedule_enabled": True,
            "secret_langflow_superuser_password": "x",
            "site_name": "blue",
            **changes,
        }
        node = {
            "ansible_connection": "local",
            "ansible_host": "127.0.0.1",
            "ansible_python_interpreter": sys.executable,
        }
        nodes = {**{name: {"ansible_connection": "none"} for name in self.down}, "n1": node}
        hosts = {"all": {"vars": site, "children": {"langflow": {"hosts": nodes}}}}
        (self.directory / "hosts.yml").write_text(json.dumps(hosts))
        here = {
            "ansible_become": False,
            "flows_admin": str(self.directory / "bin/langflow-admin"),
            "flows_code": packed(self.directory),
            "flows_lfx": str(self.directory / "bin/lfx"),
            "flows_run_as": getpass.getuser(),
            "flows_textfile_directory": str(self.directory),
            "flows_url": self.url,
        }
        play, inventory = ROOT / "playbooks" / playbook, self.directory / "hosts.yml"
        return run_playbook(
            "-i", inventory, play, "-e", json.dumps(here), *further, path=self.directory / "bin"
        )

    def drift(self) -> subprocess.CompletedProcess[str]:
        return self.run("flows.yml", "-e", "flows_verb=drift")

    def metric(self) -> str:
        text = (self.directory / "langflow_ha_flows.prom").read_text()
        (metric,) = re.findall(r"^langflow_ha_flows_different (\d+)$", text, re.M)
        return str(metric)


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    class Langflow(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            path = self.path.split("?")[0]
            found.requests.append(path)
            projects = [{"id": "p", "name": "support"}, {"id": "s", "name": "sales"}]
            answers: dict[str, Any] = {
                "/api/v1/login": {"access_token": "t"},
                "/api/v1/projects/": projects,
                "/api/v1/flows/": [{"folder_id": "p", **one} for one in found.flows],
                "/api/v1/variables/": [],
                "/api/v1/api_key/": {"id": "k", "api_key": "k"},
                "/api/v1/api_key/k": {},
            }
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            refused = found.token and self.headers["Authorization"] != f"Bearer {found.token}"
            self.send_response(401 if refused else 200 if path in answers else 404)
            body = json.dumps(answers.get(path)).encode()
            if path == "/api/v1/flows/":  # as LangFlow 1.12 does, even if not requested
                self.send_header("Content-Encoding", "gzip")
                body = gzip.compress(body)
            self.end_headers()
            self.wfile.write(body)

        def do_POST(self) -> None:
            self.do_GET()

        def do_DELETE(self) -> None:
            self.do_GET()

        def log_message(self, *_: object) -> None:
            """Log nothing."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), Langflow)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    found = Site(tmp_path, f"http://127.0.0.1:{server.server_port}")
    # A stub, because only root may use runuser. It accepts `-u NAME -- COMMAND` and `--login NAME
    # --shell=… --command=…`, and sets the user's home like the real one.
    runuser = tmp_path / "bin/runuser"
    runuser.parent.mkdir()
    runuser.write_text(
        '#!/bin/sh\n[ "$1" != --login ] || exec sh -c "${4#--command=}"\nshift 3\n'
        f'HOME={tmp_path}/home exec "$@"\n'
    )
    runuser.chmod(0o755)
    lfx = tmp_path / "bin/lfx"
    lfx.write_text("#!/bin/sh\n[ $1 != validate ] || printf '[\\n]'\n")
    lfx.chmod(0o755)
    (tmp_path / "repository").mkdir()
    found.git("init", "-q")
    found.commit(flow(1, "a", prompt=value("old")))
    found.git("branch", "deployed/blue")
    yield found
    server.shutdown()


def test_drift_check_compares_with_the_last_push_not_with_later_commits(site: Site) -> None:
    site.commit(flow(1, "a", prompt=value("new")))
    site.flows = [document(1, "a", prompt=value("old")), document(2, "of a user")]
    done = site.drift()
    assert done.returncode == 0, said(done)
    assert "changed=0" in said(done)
    assert site.metric() == "0"


def test_drift_fails_the_run_and_is_reported_with_a_diff_and_a_metric(site: Site) -> None:
    site.flows = [document(1, "a", prompt=value("by hand")), document(2, "of a user")]
    done = site.drift()
    assert done.returncode != 0
    assert '"by hand" -> "old"' in said(done)
    assert "1 flows in LangFlow differ from deployed/blue" in said(done)
    assert site.metric() == "1"


def test_flows_node_selects_another_node_when_the_first_is_down(site: Site) -> None:
    site.down = ("n0",)
    site.flows = [document(1, "a", prompt=value("old"))]
    done = site.run("flows.yml", "-e", "flows_verb=drift", "-e", "flows_node=n1")
    assert done.returncode == 0, said(done)
    assert site.metric() == "0"
    done = site.run("flows.yml", "-e", "flows_verb=drift", "-e", "flows_node=n9")
    assert done.returncode != 0
    assert "flows_node=n9 is not a LangFlow node: name one of n0, n1" in said(done)


def test_push_resets_the_drift_metric(site: Site) -> None:
    (site.directory / "langflow_ha_flows.prom").write_text("langflow_ha_flows_different 1\n")
    site.flows = [document(1, "a", prompt=value("old")), document(2, "of a user")]
    done = site.run("flows.yml", "-e", "flows_verb=push")
    assert done.returncode == 0, said(done)
    assert "changed=0" in said(done)
    assert site.metric() == "0"


def test_flow_rejected_by_lfx_is_reported_before_any_request_to_langflow(site: Site) -> None:
    site.commit(flow(1, "a", prompt=value("new")))
    issue = {"severity": "error", "node_id": "Prompt-1", "message": "no such component"}
    report = json.dumps([{"path": "support/a.json", "issues": [issue]}], indent=1)
    (site.directory / "bin/lfx").write_text(f"#!/bin/sh\necho '{report}'\n")
    done = site.run("flows.yml", "-e", "flows_verb=push")
    assert done.returncode != 0
    assert "support/a.json: node Prompt-1: no such component" in said(done)
    assert site.requests == []


def test_drift_check_fails_with_an_explanation_before_the_first_push(site: Site) -> None:
    site.git("branch", "-D", "-q", "deployed/blue")
    done = site.drift()
    assert done.returncode != 0
    assert "created by the first push" in said(done)
    assert not (site.directory / "langflow_ha_flows.prom").exists()


def test_drift_timer_unit_names_the_inventory_and_the_repository(site: Site) -> None:
    done = site.run("flows_schedule.yml", "--check", "--diff")
    assert done.returncode == 0, said(done)
    unit = re.search(r'^\+ExecStart="\S+/ansible-playbook" "-i" "(\S+)" "(\S+)"', done.stdout, re.M)
    assert unit, done.stdout
    assert unit.groups() == (str(site.directory / "hosts.yml"), str(ROOT / "playbooks/flows.yml"))
    assert str(site.directory / "repository") in done.stdout


def test_drift_timer_rejects_a_directory_that_is_not_a_git_repository(site: Site) -> None:
    done = site.run("flows_schedule.yml", "--check", flows_repository=str(site.directory / "bin"))
    assert done.returncode != 0
    assert "not a git repository" in said(done)


def test_metrics_file_is_created_and_removed_with_the_drift_timer(site: Site) -> None:
    """Only the play on the nodes runs, because the other one would write units on this machine."""
    metric = site.directory / "langflow_ha_flows.prom"
    assert "changed=1" in said(site.run("flows_schedule.yml", "--limit=n1"))
    initial = metric.read_text()
    assert re.search(r"^langflow_ha_flows_looked_timestamp_seconds \d+$", initial, re.M)
    assert "langflow_ha_flows_different" not in initial
    assert "changed=0" in said(site.run("flows_schedule.yml", "--limit=n1"))
    assert metric.read_text() == initial
    site.run("flows_schedule.yml", "--limit=n1", flows_schedule_enabled=False)
    assert not metric.exists()


def test_a_pull_writes_new_flows_and_keeps_the_files_of_known_ones(site: Site) -> None:
    site.flows = [document(1, "a", prompt=value("{{ new }}")), document(2, "Ünew")]
    done = site.run("flows.yml", "-e", "flows_verb=pull")
    assert done.returncode == 0, said(done)
    flows = site.directory / "repository/flows"
    assert '"{{ new }}"' in (flows / "support/a.json").read_text()
    (new,) = flows.glob("support/ünew-*.json")
    assert json.loads(new.read_text())["name"] == "Ünew"
    again = site.run("flows.yml", "-e", "flows_verb=pull")
    assert again.returncode != 0
    assert "would overwrite uncommitted changes" in said(again)
    site.commit()
    assert "changed=0" in said(site.run("flows.yml", "-e", "flows_verb=pull"))


def test_pull_follows_moved_flows_and_reports_obsolete_files(
    site: Site,
) -> None:
    site.commit(flow(2, "gone"))
    site.flows = [document(1, "a") | {"folder_id": "s"}]
    done = site.run("flows.yml", "-e", "flows_verb=pull")
    assert done.returncode == 0, said(done)
    assert "support/a.json: is in project sales now: git rm this file" in said(done)
    assert "support/gone.json: is not in LangFlow: git rm it" in said(done)
    assert [path.name for path in site.directory.glob("repository/flows/sales/*")] == [
        "a-00000000.json"
    ]


def test_a_node_cannot_choose_where_a_pull_writes(site: Site) -> None:
    program = site.directory / "program"
    unsafe_paths = ["../../keys/a.json", "/tmp/a.json", ".git/a.json", "a/b/c.json", "a/hook"]
    answer = json.dumps({"written": dict.fromkeys(["support/good.json", *unsafe_paths], "{}")})
    program.write_text(f"#!/bin/sh\necho '{answer}'\n")
    program.chmod(0o755)
    done = site.run("flows.yml", "-e", "flows_verb=pull", "-e", f"flows_code={program}")
    assert done.returncode != 0
    assert f"The node returned {', '.join(unsafe_paths)}, but" in said(done)
    assert not (site.directory / "repository/flows/support/good.json").exists()


def test_flows_are_pulled_after_the_administrator_changed_the_password(site: Site) -> None:
    site.token = "signed"
    admin = site.directory / "bin/langflow-admin"
    admin.write_text("""#!/bin/sh\ncat > /dev/null; echo '[{"token": "signed"}]'\n""")
    admin.chmod(0o755)
    done = site.run("flows.yml", "-e", "flows_verb=pull")
    assert done.returncode == 0 and "signed" not in done.stdout, said(done)
    done = site.run(
        "flows.yml", "-e", "flows_verb=pull", flows_owner="ann", flows_owner_password="x"
    )
    assert "refused the login of 'ann'" in said(done)


def test_code_in_the_home_of_the_flows_user_is_not_run(site: Site) -> None:
    home = {"HOME": str(site.directory / "home")}
    requests = ["/usr/bin/python3", "-m", "site", "--user-site"]
    packages = Path(
        subprocess.run(requests, env=home, stdout=subprocess.PIPE, text=True).stdout[:-1]
    )
    packages.mkdir(parents=True)
    (packages / "usercustomize.py").write_text(f"open('{site.directory}/ran', 'w')")
    site.flows = [document(1, "a", prompt=value("old"))]
    assert site.drift().returncode == 0
    assert not (site.directory / "ran").exists()
