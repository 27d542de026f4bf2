"""The daemon accepts the role's configuration, and its code needs only the standard library."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import yaml
from jinja2 import Environment, FileSystemLoader, StrictUndefined
from langflow_ha import ROOT
from langflow_ha.dev import local_haproxy

from tests.support.node import packed
from tests.support.status_page import RAW

ROLE = ROOT / "roles/status_page"
WIRING = (ROOT / "playbooks/group_vars/all/health.yml").read_text("utf-8")


def rendered() -> str:
    environment = Environment(
        loader=FileSystemLoader(ROLE / "templates"), trim_blocks=True, undefined=StrictUndefined
    )
    environment.filters["to_nice_json"] = json.dumps
    values = {
        **yaml.safe_load((ROLE / "defaults/main.yml").read_text("utf-8")),
        "status_page_node_name": "n2",
        "status_page_address": "198.18.79.12",
        "status_page_site": "blue",
        "status_page_nodes": RAW["nodes"],
        "status_page_alertmanagers": ["http://198.18.79.11:9093"],
        "status_page_prometheus_urls": ["http://198.18.79.11:9090"],
        "__status_page_asks": True,
    }
    return environment.get_template("status-page.json.j2").render(values)


def test_packed_daemon_accepts_the_rendered_configuration(tmp_path: Path) -> None:
    """The daemon runs from the archive, without site-packages."""
    (tmp_path / "page.json").write_text(rendered(), "utf-8")
    command = [sys.executable, "-IS", packed(tmp_path), "page", "--check-config"]
    done = subprocess.run(
        [*command, "--config", "page.json"],
        cwd=tmp_path,
        check=False,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stdout + done.stderr


def edge(**changes: Any) -> list[str]:
    """Return the lines of HAProxy's configuration."""
    text = local_haproxy.rendered(haproxy_node_name="n2", **changes)
    return [line.strip() for line in text.splitlines()]


def test_status_page_requires_an_operator_network_and_a_password() -> None:
    servers = [{"name": "n1", "address": "a"}, {"name": "n2", "address": "b"}]
    lines = edge(
        haproxy_status_servers=servers,
        haproxy_status_networks=["198.18.0.0/15", "fd00::/8"],
        haproxy_status_password="pass",
    )
    assert [line for line in lines if line.startswith("acl from_operators")] == [
        "acl from_operators src -- '198.18.0.0/15'",
        "acl from_operators src -- 'fd00::/8'",
    ]
    network = lines.index("http-request deny deny_status 403 if status_page !from_operators")
    password = lines.index(
        "http-request auth realm status if status_page !{ http_auth(operators) }"
    )
    assert network < password < lines.index("use_backend status_page if status_page")
    # Access control and routing share one ACL, so every routed path is protected.
    assert [line for line in lines if line.startswith("acl status_page")] == [
        "acl status_page path /ha",
        "acl status_page path_beg /ha/",
    ]
    assert [
        line for line in lines if "default_backend" in line or "use_backend status" in line
    ] == [
        "use_backend status_page if status_page",
        "default_backend langflow",
    ]
    assert "http-request del-header authorization" in lines, "HAProxy must not forward the password"
    # This node's own status page comes first, and the other nodes' are backups.
    own = lines.index("server n2 b:7954 check")
    assert lines[own + 1] == "server n1 a:7954 check backup"


def test_without_servers_there_is_no_status_page() -> None:
    assert not [line for line in edge() if "status_page" in line or "userlist" in line]
