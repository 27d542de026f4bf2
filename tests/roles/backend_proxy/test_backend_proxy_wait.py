"""Connections to PostgreSQL wait in the local proxy while there is no primary, in a real HAProxy."""

from __future__ import annotations

import re
import socket
import socketserver
import threading
from contextlib import contextmanager, suppress

import httpx
import pytest

from tests.support.fake_langflow import LangFlow
from tests.support.real_backend_proxy import configuration
from tests.support.real_haproxy import free_port, running, until


@contextmanager
def proxy(directory, wait_seconds, pooler_port=0, port=0, **settings):
    """The fake on 127.0.0.2 is both Patroni and the database behind the proxy."""
    port, probe_port, stats_port = port or free_port(), free_port(), free_port()
    values = {
        "backend_proxy_address": "127.0.0.3",
        "backend_proxy_postgresql_members": [{"name": "n1", "address": "127.0.0.2"}],
        "backend_proxy_postgresql_port": port,
        "backend_proxy_patroni_port": port,
        "backend_proxy_postgresql_probe_port": probe_port,
        "backend_proxy_pooler_port": pooler_port,
        "backend_proxy_stats_port": stats_port,
        "backend_proxy_database_wait_seconds": wait_seconds,
        "backend_proxy_check_interval_ms": 200,
        "backend_proxy_check_fast_interval_ms": 50,
        **settings,
    }
    text = re.sub(r" check-ssl .*| verifyhost n.", "", configuration(directory, **values))
    with LangFlow("n1", ("127.0.0.2", port)) as database, running(directory, text):
        database.primary = False
        client = httpx.Client(transport=httpx.HTTPTransport(retries=6), trust_env=False)
        url = f"http://127.0.0.3:{stats_port}/primary"
        until(
            lambda: client.get(url).status_code == 503, "the proxy tells that there is no primary"
        )
        yield database, port, probe_port


def command(directory, line):
    with socket.socket(socket.AF_UNIX) as admin:
        admin.connect(str(directory / "admin.sock"))
        admin.sendall(f"{line}\n".encode())
        assert admin.recv(100) == b"\n"


@contextmanager
def waiting_query(port):
    """Send a query that must wait at first, and must be answered after the block."""
    with socket.create_connection(("127.0.0.1", port), timeout=0.5) as link:
        link.sendall(b"GET /query HTTP/1.0\r\n\r\n")
        with pytest.raises(TimeoutError):
            link.recv(1)
        yield
        link.settimeout(20)
        assert b" 200 " in link.recv(100)


def closed_without_answer(port):
    with socket.create_connection(("127.0.0.1", port), timeout=20) as link:
        return link.recv(1) == b""


def test_a_connection_waits_for_the_next_primary_but_a_health_check_does_not(tmp_path):
    with proxy(tmp_path, 60) as (database, port, probe_port):
        assert closed_without_answer(probe_port)
        with waiting_query(port):
            database.primary = True


def test_a_new_leader_gets_no_connection_until_it_is_promoted(tmp_path):
    with (
        proxy(tmp_path, 60) as (database, port, _),
        socket.create_connection(("127.0.0.1", port), timeout=20) as link,
    ):
        link.sendall(b"GET /query HTTP/1.0\r\n\r\n")
        database.in_recovery = database.primary = True
        checks = database.seen["/primary"]
        until(lambda: database.seen["/primary"] > checks + 4, "the leader was checked")
        assert not database.seen["/query"]
        database.in_recovery = False
        assert b" 200 " in link.recv(100)


@pytest.mark.parametrize("state", ["stopping", "starting", "restarting"])
def test_a_connection_waits_while_the_leaders_database_refuses_logins(tmp_path, state):
    with proxy(tmp_path, 60) as (database, port, _):
        database.state, database.takes_queries = state, False
        promote(database)
        with waiting_query(port):
            database.takes_queries = True


def test_a_leader_that_is_too_busy_for_patronis_query_keeps_its_clients(tmp_path):
    with proxy(tmp_path, 60) as (database, port, _):
        database.state, database.takes_queries = "unknown", False
        promote(database)
        assert httpx.get(f"http://127.0.0.1:{port}/query", trust_env=False, timeout=20).is_success


class Echo(socketserver.BaseRequestHandler):
    def handle(self):
        with suppress(OSError):
            while data := self.request.recv(100):
                if not self.server.frozen:
                    self.request.sendall(data)


@contextmanager
def session_beside_late_patroni(directory):
    """Yields Patroni, whose checks have begun to time out, PostgreSQL, and a session that was opened before."""
    port = free_port()
    settings = {"backend_proxy_postgresql_port": port, "backend_proxy_check_timeout_ms": 500}
    with (
        socketserver.ThreadingTCPServer(("127.0.0.2", port), Echo) as database,
        proxy(directory, 60, **settings) as (patroni, _, _),
    ):
        database.frozen, database.daemon_threads = False, True
        threading.Thread(target=database.serve_forever, daemon=True).start()
        promote(patroni)
        with socket.create_connection(("127.0.0.1", port), timeout=60) as link:
            link.sendall(b"a")
            assert link.recv(1) == b"a"
            patroni.role_delay_s = 60
            patroni.seen.clear()
            yield patroni, database, link
        database.shutdown()


def test_sessions_outlast_late_checks_for_a_limited_time_if_the_database_answers(tmp_path):
    with session_beside_late_patroni(tmp_path) as (patroni, _, link):
        until(lambda: patroni.seen["/primary"] > 5, "five checks have timed out")
        link.sendall(b"b")
        assert link.recv(1) == b"b"
        assert link.recv(1) == b""


def test_a_frozen_database_loses_its_sessions_without_that_delay(tmp_path):
    with session_beside_late_patroni(tmp_path) as (patroni, database, link):
        database.frozen = True
        assert link.recv(1) == b""
        assert patroni.seen["/primary"] < 8


def test_a_connection_waits_from_the_first_check_that_patroni_refuses(tmp_path):
    with proxy(tmp_path, 60, backend_proxy_check_fast_interval_ms=2000) as (database, port, _):
        promote(database)
        database.primary = False
        checks = database.seen["/primary"]
        until(lambda: database.seen["/primary"] > checks + 1, "the leader has failed a check")
        with waiting_query(port):
            database.primary = True


@contextmanager
def two_members(directory, **settings):
    """Yields the primary, a standby and the port. A check that gets no answer does not time out."""
    port = free_port()
    members = [{"name": "n1", "address": "127.0.0.2"}, {"name": "n2", "address": "127.0.0.4"}]
    settings |= {
        "backend_proxy_postgresql_members": members,
        "backend_proxy_check_timeout_ms": 30_000,
    }
    with LangFlow("n2", ("127.0.0.4", port)) as standby:
        standby.primary = False
        with proxy(directory, 60, port=port, **settings) as (primary, _, _):
            promote(primary)
            yield primary, standby, port


def promote(member):
    member.primary = True
    checks = member.seen["/primary"]
    until(lambda: member.seen["/primary"] > checks + 1, "the member has passed a check")


def test_a_long_check_interval_need_not_delay_the_next_primary(tmp_path):
    intervals = {
        "backend_proxy_check_interval_ms": 600_000,
        "backend_proxy_check_standby_interval_ms": 100,
    }
    with proxy(tmp_path, 60, **intervals) as (database, port, _), waiting_query(port):
        database.primary = True


def test_a_connection_waits_while_two_members_claim_to_be_the_primary(tmp_path):
    with two_members(tmp_path) as (old, new, port):
        promote(new)
        with waiting_query(port):
            old.primary = False
    assert (old.seen["/query"], new.seen["/query"]) == (0, 1)


def test_a_member_that_is_still_up_after_a_failed_check_gets_no_connection(tmp_path):
    with two_members(tmp_path) as (primary, demoted, port):
        demoted.role_delay_s = 60
        checks = primary.seen["/primary"]
        until(lambda: primary.seen["/primary"] > checks + 2, "the other member's check hangs")
        command(tmp_path, "set server postgresql/n2 health up")
        for _ in range(4):
            httpx.get(f"http://127.0.0.1:{port}/query", trust_env=False, timeout=20)
    assert (primary.seen["/query"], demoted.seen["/query"]) == (4, 0)


def test_a_stopped_primary_is_dropped_before_its_check_fails(tmp_path):
    port = free_port()
    with (
        LangFlow("n2", ("127.0.0.4", port)) as database,
        two_members(tmp_path, backend_proxy_postgresql_port=port) as (_, new, _),
    ):
        promote(new)
        httpx.get(f"http://127.0.0.1:{port}/query", trust_env=False, timeout=20)
    assert database.seen["/query"] == 1


def test_pgbouncer_route_follows_the_primary(tmp_path):
    port = free_port()
    with (
        socket.create_server(("127.0.0.2", port)) as pgbouncer,
        proxy(tmp_path, 60, port) as (database, _, _),
        socket.create_connection(("127.0.0.1", port), timeout=20) as link,
    ):
        link.sendall(b"x")
        pgbouncer.settimeout(0.5)
        with pytest.raises(TimeoutError):
            pgbouncer.accept()
        database.primary = True
        pgbouncer.settimeout(20)
        with pgbouncer.accept()[0] as session:
            assert session.recv(1) == b"x"
            database.primary = False
            assert link.recv(1) == b""


def test_wait_for_a_primary_times_out(tmp_path):
    with proxy(tmp_path, 1) as (_, port, _):
        assert closed_without_answer(port)
