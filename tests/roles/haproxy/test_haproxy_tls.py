"""TLS from a real balancer to the real backend proxies of two nodes."""

import importlib.util
import socket
from contextlib import ExitStack, contextmanager

import pytest
from langflow_ha import ROOT
from langflow_ha.dev.local_haproxy import certificate, configuration

from tests.support import real_backend_proxy
from tests.support.fake_langflow import TOKEN
from tests.support.real_haproxy import edge, free_port, running, servers_command, until

WHOAMI, UPLOAD = "/api/v1/users/whoami", "/api/v2/files"
LARGE = b"x" * 3_000_000


def port_pair():
    """Return a port for LangFlow whose TLS port is free too."""
    while True:
        port = free_port()
        with socket.socket() as probe:
            try:
                probe.bind(("", port + 8))
            except OSError:
                continue
        return port


@contextmanager
def site(directory, second_name="n2", second_trusted=True, **settings):
    port, authorities = port_pair(), ""
    with ExitStack() as stack:
        for number, name in enumerate(["n1", second_name], 1):
            (node := directory / f"node{number}").mkdir()
            certificate(node, name)
            authorities += (node / "crt").read_text() if number == 1 or second_trusted else ""
            text = real_backend_proxy.configuration(
                node,
                backend_proxy_address=f"127.0.0.{number}",
                backend_proxy_inbound_ports=[port + 8],
                backend_proxy_stats_port=free_port(),
            )
            stack.enter_context(running(node, text))
        (directory / "ca.crt").write_text(authorities)
        settings |= {"haproxy_tls_directory": str(directory), "haproxy_server_port": port + 8}
        yield stack.enter_context(
            edge(
                directory,
                2,
                langflow_port=port,
                server_tls=True,
                # A handshake may take only as long as the interval of its check.
                replacements={" inter 100ms": " inter 1s"},
                haproxy_database_wait_seconds=0,
                **settings,
            )
        )


def both_are_up(found):
    return all(found.stats("langflow", name)["status"] == "UP" for name in ("n1", "n2"))


def test_requests_login_checks_and_lag_probes_pass_through_tls(tmp_path):
    with site(tmp_path) as found:
        until(lambda: both_are_up(found), "both nodes are up")
        assert {found.client.get("/api/v1/x").headers["x-node"] for _ in range(30)} == {"n1", "n2"}
        # A client cannot choose where its login is checked.
        elsewhere = {"x-langflow-name": "n9", "x-langflow-port": "1"}
        sent = found.client.post(
            UPLOAD, content=LARGE, headers={"authorization": TOKEN} | elsewhere
        )
        assert sent.headers["x-received"] == str(len(LARGE))
        assert sum(node.seen[WHOAMI] for node in found.nodes) == 1
        until(
            lambda: (
                found.client.post("/api/v1/run/x", json={}).status_code == 200
                and any(node.probes for node in found.nodes)
            ),
            "a probe of the lag reaches LangFlow",
        )


def test_a_write_goes_to_another_node_before_any_check_has_noticed_a_dead_langflow(tmp_path):
    with site(tmp_path, haproxy_check_fall=10_000) as found:
        until(lambda: both_are_up(found), "both nodes are up")
        found.nodes[1].shutdown()
        found.nodes[1].server_close()
        answers = [found.client.post("/api/v1/flows/", json={}) for _ in range(20)]
        assert {(a.status_code, a.headers.get("x-node")) for a in answers} == {(200, "n1")}
        assert found.nodes[0].seen["/api/v1/flows/"] == 20
        assert int(found.stats("langflow", "n2")["wredis"]) > 0


@pytest.mark.parametrize("wrong", [{"second_name": "n1x"}, {"second_trusted": False}])
def test_a_node_with_a_wrong_certificate_gets_nothing(tmp_path, wrong):
    with site(tmp_path, **wrong) as found:
        until(lambda: found.stats("langflow", "n2")["check_status"] == "L6RSP", "n2 is refused")
        port = found.nodes[1].server_address[1] + 8
        target = {"x-langflow-name": "n2", "x-langflow-address": "127.0.0.2"}
        check = found.client.get(
            found.inner + WHOAMI, headers=target | {"x-langflow-port": str(port)}
        )
        assert check.status_code == 503
        assert not found.nodes[1].seen


def states_after_a_reload(directory, before, after, save):
    """Return each server's backend, port, TLS flag and administrative state."""
    command = servers_command(SOCKET=f"{directory}/admin.sock")

    def answers():
        try:
            return command.ask("show servers state")
        except (command.StoppedError, OSError):
            return ""

    with running(directory, before):
        until(answers, "HAProxy answers")
        (directory / "new.cfg").write_text(after)
        save(directory / "new.cfg")
    with running(directory, after):
        until(answers, "HAProxy answers")
        rows = [line.split() for line in answers().splitlines()[2:] if line]
    return {(row[1], row[18], row[20], row[6]) for row in rows}


def test_the_balancer_keeps_a_drain_but_not_the_port_without_tls(tmp_path):
    ports = {f"haproxy_{name}_port": free_port() for name in ("http", "https", "stats")}
    old, new = free_port(), free_port()
    settings = ports | {
        "haproxy_servers": [{"name": "n1", "address": "127.0.0.1"}],
        "haproxy_tls_directory": str(tmp_path),
        "haproxy_database_wait_seconds": 0,
    }
    before = configuration(tmp_path, haproxy_server_port=old, **settings)
    after = configuration(tmp_path, server_tls=True, haproxy_server_port=new, **settings)
    (tmp_path / "ca.crt").write_text((tmp_path / "crt").read_text())

    def drain(config):
        files = {"STATE_FILE": tmp_path / "servers", "CONFIG_FILE": config}
        servers_command(SOCKET=f"{tmp_path}/admin.sock", **files).drain("n1", 0)

    states = states_after_a_reload(tmp_path, before, after, drain)
    langflow = [state for state in states if state[0].startswith("langflow")]
    assert len(langflow) == 8
    assert all(state[1:3] == (str(new), "1") and state[3] != "0" for state in langflow)


def test_the_backend_proxy_does_not_keep_valkeys_port_without_tls(tmp_path):
    certificate(tmp_path)
    old, new = free_port(), free_port()
    after = real_backend_proxy.configuration(
        tmp_path,
        backend_proxy_address="127.0.0.2",
        backend_proxy_stats_port=free_port(),
        backend_proxy_ca_file=f"{tmp_path}/crt",
        backend_proxy_valkey_members=[{"name": "n1", "address": "127.0.0.2"}],
        backend_proxy_valkey_port=free_port(),
        backend_proxy_valkey_tls_port=new,
    )
    before = after.replace(f":{new} ", f":{old} ").replace(" ssl check-ssl", " check-ssl")

    def save(config):
        script = ROOT / "scripts/langflow_ha/node/backend_proxy/save_state.py"
        spec = importlib.util.spec_from_file_location("save", script)
        spec.loader.exec_module(module := importlib.util.module_from_spec(spec))
        module.RUNTIME, module.CONFIG = tmp_path, config
        module.main()
        assert " valkey " in (tmp_path / "server-state").read_text()

    assert states_after_a_reload(tmp_path, before, after, save) == {("valkey", str(new), "1", "0")}
