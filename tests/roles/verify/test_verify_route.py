"""Verification behind an external load balancer that cannot connect the active balancer to itself."""

from __future__ import annotations

import ssl
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from threading import Thread

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.dev.local_haproxy import certificate, free_port

from tests.roles.verify.test_verify_flow import Answer, LangFlow
from tests.support.node import packed
from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks


class Recorded(Answer):
    def log_request(self, *_: object) -> None:
        self.server.errors.setdefault(f"seen {self.path}", [])


@contextmanager
def listener(certificate: Path) -> Iterator[LangFlow]:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)
    with LangFlow() as server:
        server.RequestHandlerClass = Recorded
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        yield server
        server.shutdown()


def verify(directory: Path, *options: str, **urls: str) -> subprocess.CompletedProcess[str]:
    """Verify from n1 and the active n2. `urls` has each one's route to the site, and n2's own listener."""
    (directory / "n2.active").touch()
    shared = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "verify_active_file": f"{directory}/{{{{ inventory_hostname }}}}.active",
        "verify_balancers": ["n1", "n2"],
        "verify_vip": "192.0.2.1",
        "verify_ca_file": str(directory / "crt"),
        "verify_superuser_password": "the-password",
        "verify_flow_file": str(ROOT / "scripts/langflow_ha/drills/data/echo_flow.json"),
        "verify_tenant_hosts": ["tenant.example.org"],
        "verify_delay_seconds": 0,
        "verify_retries": 1,
    }
    hosts = {name: {"verify_url": urls[name]} for name in ("n1", "n2")}
    (directory / "hosts.yml").write_text(yaml.safe_dump({"all": {"hosts": hosts, "vars": shared}}))
    play = {
        "hosts": "all",
        "gather_facts": False,
        "any_errors_fatal": True,
        "roles": ["verify"],
        "tasks": [
            {
                "include_role": {"name": "verify", "tasks_from": "tenants"},
                "when": "not ansible_check_mode",
            }
        ],
    }
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    own = f"--extra-vars=__verify_own_url={urls['own']}"
    code = f"--extra-vars=__verify_code={packed(directory)}"
    return run_playbook(directory / "play.yml", "-i", directory / "hosts.yml", own, code, *options)


@pytest.mark.parametrize("limit", ["all", pytest.param("n1", marks=pytest.mark.slow)])
def test_only_standbys_use_the_external_load_balancer(tmp_path: Path, limit: str) -> None:
    both = certificate(tmp_path)
    with listener(both) as site, listener(both) as own:
        done = verify(
            tmp_path,
            f"--limit={limit}",
            n1=f"https://localhost:{site.server_port}",
            n2=f"https://localhost:{free_port()}",
            own=f"https://127.0.0.1:{own.server_port}",
        )
    assert done.returncode == 0, said(done)
    assert "seen /health_check" in site.errors
    logins = ["seen /api/v1/login" in server.errors for server in (own, site)]
    assert logins == [limit == "all", limit == "n1"]


def test_a_standby_checks_the_certificate(tmp_path: Path) -> None:
    with listener(certificate(tmp_path)) as site:
        url = f"https://127.0.0.1:{site.server_port}"
        done = verify(tmp_path, n1=url, n2=url, own=url + "/own")
    assert done.returncode != 0
    assert "does not answer through the external load balancer" in said(done)
    assert "CERTIFICATE_VERIFY_FAILED" in said(done)


def test_check_mode_asks_nothing(tmp_path: Path) -> None:
    url = f"https://localhost:{free_port()}"
    done = verify(tmp_path, "--check", n1=url, n2=url, own=url + "/own")
    assert done.returncode == 0, said(done)
