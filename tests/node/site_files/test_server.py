"""The file server of a share, as a process on loopback."""

from __future__ import annotations

import http.client
import re
import ssl
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from langflow_ha import ROOT

SERVE = """
from pathlib import Path
from langflow_ha.node.site_files.server import Server
from tests.support.site_files import configured
server = Server(configured(Path.cwd(), directory="share"))
print(server.server_address[1], flush=True)
server.serve_forever()
"""
CERTIFICATE = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=node -addext subjectAltName=IP:127.0.0.1 -keyout node.key -out node.crt"
Served = tuple[Path, int]


@pytest.fixture(scope="module")
def served(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Served]:
    path = tmp_path_factory.mktemp("site")
    subprocess.run(CERTIFICATE.split(), cwd=path, check=True, capture_output=True)
    (path / "ca.crt").symlink_to("node.crt")
    (path / "share/user").mkdir(parents=True)
    for name in ("user/a <ü>", "secret_key", "cache_secret_key"):
        (path / "share" / name).write_text("text")
    (path / "share/link").symlink_to(path)
    environment = {"PYTHONPATH": f"{ROOT}:{ROOT}/scripts"}
    command = [sys.executable, "-c", SERVE]
    with subprocess.Popen(command, cwd=path, env=environment, stdout=subprocess.PIPE) as process:
        assert process.stdout
        yield path, int(process.stdout.readline())
        process.kill()


def request(served: Served, method: str, path: str, *, certificate: bool = True) -> tuple[int, str]:
    directory, port = served
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(directory / "ca.crt")
    if certificate:
        context.load_cert_chain(directory / "node.crt", directory / "node.key")
    with closing(
        http.client.HTTPSConnection("127.0.0.1", port, timeout=10, context=context)
    ) as link:
        link.request(method, path)
        response = link.getresponse()
        return response.status, response.read().decode()


def test_uploads_are_listed_and_served(served: Served) -> None:
    assert re.findall("<href>(.*?)<", request(served, "PROPFIND", "/")[1]) == ["/", "/user"]
    _, file = re.findall("<href>(.*?)<", request(served, "PROPFIND", "/user/")[1])
    assert request(served, "GET", file) == (200, "text")


@pytest.mark.parametrize(
    "path", ["/secret_key", "/user/../secret_key", "/../keys", "/link/keys", "/absent"]
)
def test_secret_keys_symlinks_and_paths_outside_the_share_are_not_served(
    served: Served, path: str
) -> None:
    assert request(served, "GET", path) == (404, "")


def test_the_share_is_read_only(served: Served) -> None:
    assert request(served, "DELETE", "/user")[0] == 501


def test_a_client_needs_a_certificate(served: Served) -> None:
    with pytest.raises((ssl.SSLError, ConnectionError)):
        request(served, "HEAD", "/", certificate=False)


def test_a_missing_share_is_an_error_and_not_empty(served: Served) -> None:
    away = (served[0] / "share").rename(served[0] / "away")
    status, _ = request(served, "PROPFIND", "/")
    away.rename(served[0] / "share")
    assert status == 503
