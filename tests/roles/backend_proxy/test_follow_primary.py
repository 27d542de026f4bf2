"""The backend proxy follows an external PostgreSQL, with a real HAProxy and a real promotion."""

import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager

import psycopg2
import pytest
from langflow_ha import ROOT

from tests.support.company_database import PROXY
from tests.support.real_haproxy import free_port, running, until
from tests.support.real_postgresql import query

pytest_plugins = ["tests.support.company_database"]
CHECK = ROOT / "scripts/langflow_ha/node/backend_proxy/follow_primary.py"
WHO = "SELECT host(inet_server_addr()), pg_is_in_recovery()"


def point(directory, company, address):
    """Stands in for a change of DNS."""
    (directory / "new").write_text(f"{address} {company.port} a b\n")
    (directory / "new").replace(directory / "database.address")


def local(directory, text):
    """Adapt a file's paths, and give a check enough time on a busy machine."""
    text = re.sub("/(run|etc)/backend-proxy", str(directory), text)
    text = text.replace('connect_timeout=2"', 'connect_timeout=60"')
    text = re.sub(r"(?m)^((RESOLVE|PATIENCE)_SECONDS) = .*", r"\1 = 60", text)
    return text.replace("inter 3000ms", "inter 120s")


def check(directory, company, address, patience=60):
    """Run one check as HAProxy does while it uses `address`, and return the exit code."""
    script = local(directory, CHECK.read_text())
    script = script.replace("PATIENCE_SECONDS = 60", f"PATIENCE_SECONDS = {patience}")
    current = {"HAPROXY_SERVER_ADDR": address, "HAPROXY_SERVER_PORT": str(company.port)}
    environment = company.options["env"] | current
    done = subprocess.run(
        [sys.executable, "-ISc", script], env=environment, capture_output=True, timeout=50
    )
    assert b"Traceback" not in done.stderr, done.stderr
    return done.returncode


@contextmanager
def proxy(directory, company, monkeypatch):
    ports = ("postgresql", "postgresql_probe", "stats")
    settings = {f"backend_proxy_{name}_port": free_port() for name in ports}
    settings |= {"backend_proxy_address": "127.0.0.3", "backend_proxy_database_wait_seconds": 120}
    for file in (PROXY / "files/wait.lua", PROXY / "files/inbound.lua", CHECK):
        (directory / file.name).write_text(local(directory, file.read_text()))
    company.wrap(directory / "follow-primary", sys.executable, f"-IS {directory}/follow_primary.py")
    (directory / "database.conf").write_text(company.rendered("database.conf.j2", **settings))
    monkeypatch.setenv("PGSERVICEFILE", f"{directory}/database.conf")
    with running(
        directory, local(directory, company.rendered("haproxy.cfg.j2", **settings))
    ) as log:
        yield lambda text: until(lambda: text in log.read_text(), text)


def test_clients_wait_for_a_promotion_and_leave_a_server_that_lost_the_name(
    tmp_path, company, monkeypatch
):
    company.run("pg_basebackup", "-NR", "-cfast", "-D127.0.0.2", "-d", company.admin())
    (company.home / f"127.0.0.2/.s.PGSQL.{company.port}.lock").unlink()
    point(tmp_path, company, "127.0.0.2")
    with (
        company.server("127.0.0.2"),
        ThreadPoolExecutor() as pool,
        proxy(tmp_path, company, monkeypatch) as logged,
    ):
        logged("127.0.0.2 takes no writes")
        waiting = pool.submit(query, "service=langflow", WHO)
        with pytest.raises(TimeoutError):
            waiting.result(0.3)
        query(company.admin(address="127.0.0.2"), "SELECT pg_promote()")
        assert waiting.result() == [("127.0.0.2", False)]
        with closing(psycopg2.connect("service=langflow")) as pooled:
            point(tmp_path, company, "127.0.0.1")
            assert check(tmp_path, company, "127.0.0.2") == 0
            with pytest.raises(psycopg2.OperationalError):
                pooled.cursor().execute(WHO)
        assert query("service=langflow", WHO) == [("127.0.0.1", False)]


@pytest.mark.parametrize(
    ("setting", "code"),
    [
        ("", 0),
        ("password=changed", 0),
        ("options=-c default_transaction_read_only=on", 1),
        ("host=other.test", 1),
    ],
)
def test_the_current_server_stays_while_the_name_leads_nowhere(tmp_path, company, setting, code):
    point(tmp_path, company, "127.0.0.9")
    service = company.rendered("database.conf.j2").replace("[langflow]", f"[langflow]\n{setting}")
    (tmp_path / "database.conf").write_text(service)
    assert check(tmp_path, company, "127.0.0.1") == code


def test_the_current_server_stays_while_its_logins_outlast_the_check(tmp_path, company):
    point(tmp_path, company, "127.0.0.1")
    slow = "options=-c post_auth_delay=100\n"
    (tmp_path / "database.conf").write_text(company.rendered("database.conf.j2") + slow)
    assert check(tmp_path, company, "127.0.0.1", patience=0.1) == 0
