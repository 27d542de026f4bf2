"""The role verify, behind the role haproxy's own configuration."""

import json
import re
import signal
import subprocess
import sys
import time
from contextlib import contextmanager

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.dev import local_haproxy
from langflow_ha.dev.rig.backends import PASSWORD
from langflow_ha.dev.rig.processes import LOOPBACK, free_port, listens, wait_for
from langflow_ha.drills.api.flows import echo

from tests.support.node import packed
from tests.support.playbooks import run_playbook, said
from tests.support.real_haproxy import servers_command

pytestmark = pytest.mark.kit


@contextmanager
def balancer(site, directory, rule=""):
    """Yield the URL of a balancer that also lists n3, which is down. `rule` joins its backends of runs."""
    ports = {f"haproxy_{name}_port": free_port() for name in ("http", "https", "stats")}
    addresses = {node.name: node.url.removeprefix("http://") for node in site.nodes}
    addresses["n3"] = f"{LOOPBACK}:{free_port()}"
    text = local_haproxy.configuration(
        directory,
        haproxy_servers=[{"name": name, "address": name} for name in addresses],
        haproxy_database_wait_seconds=0,
        **ports,
    )
    text = re.sub(r"\b(n\d):7868", lambda found: addresses[found[1]], text)
    text = text.replace(" inter 100ms", " inter 1h").replace(
        "\nglobal\n", "\nglobal\n    max-spread-checks 1ms\n"
    )
    text = re.sub(r"timeout check \S+", "timeout check 1m", text)
    text = re.sub(r"\nbackend langflow_runs(_alive)?\n", lambda found: f"{found[0]}{rule}\n", text)
    with local_haproxy.running(directory, text):
        wait_for(lambda: listens(ports["haproxy_https_port"]), "the balancer")
        wait_for(lambda: "n3 is DOWN" in (directory / "log").read_text(), "the check of n3")
        yield f"https://localhost:{ports['haproxy_https_port']}"


def start(url, directory):
    """Start the program as the role does."""
    way = {"url": url, "ca_file": "", "retries": 20, "delay_s": 0.1, "nodes": ["n1", "n2", "n3"]}
    way["balancer_socket"] = str(directory / "admin.sock")
    settings = {"site": way, "user": "admin", "password": PASSWORD, "flow": echo()}
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
    process = subprocess.Popen([sys.executable, "-IS", ROOT / "scripts", "verify-day"], **pipes)
    process.stdin.write(json.dumps(settings))
    process.stdin.close()
    return process


def outcome(url, directory):
    with start(url, directory) as process:
        return json.load(process.stdout)


def requests(directory, method, path):
    """Return the node of each such request in the balancer's log."""
    lines = (directory / "log").read_text().splitlines()
    found = (json.loads(line) for line in lines if line.startswith("{"))
    return [r["server"] for r in found if r["method"] == method and re.match(path, r["path"])]


def leftovers(site):
    tables = {
        "flow": "name",
        "file": "name",
        "apikey": "name",
        "message": "text",
        "user": "username",
    }
    rows = [
        (table, *row)
        for table, column in tables.items()
        for row in site.rig.database.sql(
            f'SELECT {column} FROM "{table}" WHERE {column} LIKE %s', "%verify-%"
        )
    ]
    return rows + [key for key in list(site.bucket.objects) if "verify-" in key]


def assert_nothing_is_left(site):
    """LangFlow erases a deleted user in the background."""
    assert {row[0] for row in leftovers(site)} <= {"user"}, leftovers(site)
    wait_for(lambda: not leftovers(site), "the erasure of the user")


def test_the_role_uses_every_serving_node_and_leaves_nothing(site, tmp_path):
    (tmp_path / "active").touch()
    play = {"hosts": "localhost", "gather_facts": False, "roles": ["verify"]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    (tmp_path / "echo.json").write_text(json.dumps(echo()))
    with balancer(site, tmp_path) as url:
        variables = {
            "ansible_python_interpreter": sys.executable,
            "verify_url": url,
            "verify_vip": LOOPBACK,
            "verify_ca_file": str(tmp_path / "crt"),
            "verify_active_file": str(tmp_path / "active"),
            "verify_nodes": ["n1", "n2", "n3"],
            "verify_superuser_password": PASSWORD,
            "verify_flow_file": str(tmp_path / "echo.json"),
            "__verify_code": packed(tmp_path),
            "__verify_own_url": url,
            "__verify_balancer_socket": str(tmp_path / "admin.sock"),
        }
        (tmp_path / "vars.json").write_text(json.dumps(variables))
        done = run_playbook(tmp_path / "play.yml", "-vvv", "-e", f"@{tmp_path}/vars.json")
    assert done.returncode == 0, said(done)[-3000:]
    assert "work on n1, n2. Not serving, and so not checked: n3." in said(done)
    assert "changed=0" in done.stdout and PASSWORD not in said(done)
    assert requests(tmp_path, "GET", "/api/v2/files/.") == ["n1", "n2"]
    assert requests(tmp_path, "POST", "/api/v1/(run|build|webhook)/|/api/v2/workflows") == [
        *("n2", "n1", "n1"),
        *("n1", "n2", "n1", "n2", "n1"),
    ]
    assert set(requests(tmp_path, "GET", "/api/v2/workflows")) == {"n2"}
    assert_nothing_is_left(site)


@pytest.mark.slow
def test_a_run_that_fails_with_status_200_is_named_with_its_node(site, tmp_path):
    answer = '{"status": "failed", "output": {"text": null}, "errors": ["a wrong keyword"]}'
    rule = f"    http-request return status 200 content-type application/json string '{answer}'"
    with balancer(site, tmp_path, f"{rule} if {{ path /api/v2/workflows }}") as url:
        failure = outcome(url, tmp_path)["failure"]
    assert failure.startswith("'v2 sync run' failed on n2: ") and failure.endswith(answer)
    assert_nothing_is_left(site)


@pytest.mark.slow
def test_a_drained_node_gets_nothing_and_shed_runs_are_repeated(site, tmp_path):
    rule = (
        "    stick-table type string len 64 size 100 store http_req_cnt\n"
        "    http-request track-sc2 path\n"
        "    http-request return status 503 if { sc2_http_req_cnt le 4 }"
    )
    with balancer(site, tmp_path, rule) as url:
        servers_command(SOCKET=f"{tmp_path}/admin.sock", STATE_FILE=tmp_path / "servers").drain(
            "n1", 0
        )
        checked = outcome(url, tmp_path)["checked"]
    assert "work on n2. Not serving, and so not checked: n1, n3." in checked
    assert set(requests(tmp_path, "POST", "/api/")) == {"n2", "<NOSRV>"}


@pytest.mark.slow
def test_an_interrupted_check_deletes_its_own_and_a_killed_ones_objects(site, admin, tmp_path):
    names = [f"verify-{int(time.time()) - age}-{'0' * 12}" for age in (4000, 60)]
    _, beside = (
        admin.call("POST", "/api/v1/users/", json={"username": name, "password": PASSWORD})
        for name in names
    )
    with balancer(site, tmp_path) as url, start(url, tmp_path) as process:
        wait_for(lambda: requests(tmp_path, "POST", "/api/v2/files"), "the upload")
        process.send_signal(signal.SIGTERM)
        assert process.wait() != 0
    wait_for(lambda: leftovers(site) == [("user", names[1])], "the erasure of both users")
    admin.call("DELETE", f"/api/v1/users/{beside['id']}")
    assert_nothing_is_left(site)
