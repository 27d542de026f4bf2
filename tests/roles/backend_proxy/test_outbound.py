"""A real HAProxy adds the login of the company's proxy, which LangFlow then does not need."""

import base64
import re
import socket
import socketserver
import threading
from contextlib import contextmanager

import httpx
import pytest
from langflow_ha.dev.local_haproxy import checked
from langflow_ha.dev.rig.processes import listens, wait_for

from tests.roles.langflow.test_environment import environment
from tests.specs.test_wiring import hosts_of
from tests.support.real_backend_proxy import configuration
from tests.support.real_haproxy import free_port, running

LOGIN = "ann:canary%40%23+%22"
HEADER = b"proxy-authorization: Basic " + base64.b64encode(b'ann:canary@#+"')


class CompanyProxy(socketserver.StreamRequestHandler):
    """Answers a request with its first line, and echoes a line in a tunnel."""

    def handle(self):
        first, *headers = (line.strip() for line in iter(self.rfile.readline, b"\r\n"))
        if HEADER not in headers:
            self.wfile.write(b"HTTP/1.1 407 Login\r\ncontent-length: 0\r\n\r\n")
        elif first.startswith(b"CONNECT"):
            self.wfile.write(b"HTTP/1.1 200 Connected\r\n\r\n")
            self.wfile.write(self.rfile.readline())
        else:
            self.wfile.write(b"HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n" + first)


class NameServer(socketserver.BaseRequestHandler):
    """Knows only proxy.test."""

    def handle(self):
        query, link = self.request
        question = query[12 : query.index(0, 12) + 5]
        if question.startswith(b"\x05proxy\x04test"):
            head, record = "8180 0001 0001 0000 0000", "c00c 0001 0001 00000001 0004 7f000001"
        else:
            head, record = "8183 0001 0000 0000 0000", ""
        answer = query[:2] + bytes.fromhex(head) + question + bytes.fromhex(record)
        link.sendto(answer, self.client_address)


@contextmanager
def serving(server):
    with server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()


@contextmanager
def relay(directory, host):
    with (
        serving(socketserver.ThreadingTCPServer(("127.0.0.1", 0), CompanyProxy)) as company,
        serving(socketserver.UDPServer(("127.0.0.1", 0), NameServer)) as names,
    ):
        port = free_port()
        text = configuration(
            directory,
            backend_proxy_address="127.0.0.3",
            backend_proxy_stats_port=free_port(),
            backend_proxy_outbound_port=port,
            backend_proxy_outbound_url=f"http://{LOGIN}@{host}:{company}",
        )
        text = text.replace("parse-resolv-conf", f"nameserver own 127.0.0.1:{names}")
        # The machine's own name server must not be asked.
        text = re.sub(r"(parent proxy.test:\d+ init-addr) libc,", r"\1 ", text)
        with running(directory, text):
            wait_for(lambda: listens(port), "HAProxy")
            yield port


@pytest.mark.parametrize("host", ["127.0.0.1", "localhost", "proxy.test"])
def test_requests_and_tunnels_get_the_login(tmp_path, host):
    with relay(tmp_path, host) as port:
        answer = httpx.get("http://flow.test/a?b", proxy=f"http://127.0.0.1:{port}", timeout=30)
        assert answer.text == "GET http://flow.test/a?b HTTP/1.1"
        with socket.create_connection(("127.0.0.1", port), 30) as link, link.makefile("rb") as text:
            link.sendall(b"CONNECT flow.test:443 HTTP/1.1\r\nHost: flow.test:443\r\n\r\n")
            assert b" 200 " in b"".join(iter(text.readline, b"\r\n"))
            link.sendall(b"hello\n")
            assert text.readline() == b"hello\n"


def test_a_proxy_with_tls_is_verified(tmp_path):
    url = f"https://{LOGIN}@localhost"
    text = configuration(
        tmp_path, backend_proxy_address="127.0.0.3", backend_proxy_outbound_url=url
    )
    assert checked(tmp_path, text).returncode == 0
    assert len(re.findall(r":443 .*ssl verify required .* verifyhost localhost", text)) == 2


def test_langflow_gets_no_password_of_the_proxy(tmp_path):
    url = f"http://{LOGIN}@proxy.example.org:3128"
    found, templar = next(
        host
        for host in hosts_of("standard", tmp_path, langflow_proxy_url=url)
        if "langflow" in host[0]["group_names"]
    )
    relay_url = templar.template(found["langflow_proxy_relay"])
    variables = environment(langflow_proxy_url=url, langflow_proxy_relay=relay_url)
    assert variables["HTTPS_PROXY"] == "http://127.0.0.1:3130"
    assert "canary" not in str(variables)
