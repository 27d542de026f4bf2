"""SQL Database with the URLs that people type, as an ordinary user."""

import shutil
import socket
import socketserver
import subprocess
import threading
from contextlib import ExitStack, contextmanager

import pytest
from langflow_ha import ROOT
from langflow_ha.dev.rig import release
from langflow_ha.dev.rig.backends import Database, installation
from langflow_ha.dev.rig.gates import ADDRESS
from langflow_ha.dev.rig.processes import LOOPBACK, free_port

from tests.support.real_mariadb import mariadb

pytestmark = pytest.mark.rig
patch = pytest.mark.patch(name="sql_drivers")
SHOP = """
CREATE DATABASE shop CHARACTER SET utf8mb4;
CREATE USER ann IDENTIFIED BY 'p@ss/word';
GRANT ALL ON shop.* TO ann;
CREATE TABLE shop.city (name text, scheme text);
"""


def query(rig, user, url, statement="SELECT 1"):
    canvas = rig.canvas()
    table = canvas.add("SQLComponent", database_url=url, query=statement)
    canvas.add("ChatOutput", input_value=table)
    return user.run(user.save(canvas))


def text_of(answer):
    assert answer.status_code == 200, answer.text
    return answer.json()["outputs"][0]["outputs"][0]["results"]["message"]["text"]


@contextmanager
def listening(handle):
    """Yield a port on the one address that the rig's flows may reach."""
    with socketserver.ThreadingTCPServer((ADDRESS, 0), lambda link, *_: handle(link)) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, args=[0.05]).start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()


@pytest.fixture(scope="module")
def mysql_port(tmp_path_factory):
    with mariadb(tmp_path_factory.mktemp("mariadb"), ADDRESS, SHOP) as port:
        yield port


@patch
@pytest.mark.slow
@pytest.mark.parametrize("scheme", ["mysql", "mariadb", "mysql+pymysql"])
def test_mysql_stores_and_returns_rows(rig, alice, mysql_port, scheme):
    url = f"{scheme}://ann:p%40ss%2Fword@{ADDRESS}:{mysql_port}/shop"
    text_of(query(rig, alice, url, f"INSERT INTO city VALUES ('Köln 😀', '{scheme}')"))
    rows = text_of(query(rig, alice, url, f"SELECT name FROM city WHERE scheme = '{scheme}'"))
    assert rows.count("Köln 😀") == 1


@pytest.fixture(scope="module")
def mysql_ports(rig, mysql_port, tmp_path_factory):
    """Servers by their certificates. The node trusts the issuers of two."""
    ports, trusted = {"none": mysql_port}, rig.nodes[0].home / "trusted"
    trusted.mkdir()
    with ExitStack() as servers:
        for name, address in {"right": ADDRESS, "misnamed": LOOPBACK, "unknown": ADDRESS}.items():
            directory = tmp_path_factory.mktemp(name)
            request = (
                f"openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out crt -subj /CN={name}"
            )
            request += f" -addext subjectAltName=IP:{address}"
            subprocess.run(request.split(), cwd=directory, check=True, capture_output=True)
            if name != "unknown":
                shutil.copy(directory / "crt", trusted / f"{name}.pem")
            files = f"--ssl-cert={directory}/crt", f"--ssl-key={directory}/key"
            ports[name] = servers.enter_context(mariadb(directory, ADDRESS, SHOP, *files))
        subprocess.run(["openssl", "rehash", trusted], check=True)
        yield ports


@patch
@pytest.mark.slow
@pytest.mark.parametrize(
    ("scheme", "certificate", "options", "expected"),
    [
        ("mysql", "unknown", "", "over TLS"),
        ("mariadb", "unknown", "", "over TLS"),
        ("mysql+pymysql", "unknown", "", "over TLS"),
        ("mysql", "none", "", "over clear text"),
        ("mysql", "unknown", "ssl_disabled=true", "over clear text"),
        ("mysql", "unknown", "ssl_disabled=false", "over TLS"),
        ("mysql", "unknown", "ssl_verify_cert=false", "over TLS"),
        ("mysql", "none", "ssl_verify_cert=false", "offers no TLS"),
        ("mysql", "misnamed", "ssl_verify_cert=true", "over TLS"),
        ("mysql", "unknown", "ssl_verify_cert=true", "is not trusted"),
        ("mysql", "right", "ssl_verify_identity=true", "over TLS"),
        ("mysql", "misnamed", "ssl_verify_identity=true", "is not trusted"),
        ("mysql", "unknown", "ssl_verify_identity=true", "is not trusted"),
        ("mysql", "none", "ssl_verify_identity=true", "offers no TLS"),
        ("mysql", "right", "ssl=true", "Use ssl_verify_identity=true"),
    ],
)
def test_mysql_uses_tls_as_the_server_and_the_url_allow(
    rig, alice, mysql_ports, scheme, certificate, options, expected
):
    url = f"{scheme}://ann:p%40ss%2Fword@{ADDRESS}:{mysql_ports[certificate]}/shop?{options}"
    statement = """
        SELECT CONCAT('over ', IF(variable_value = '', 'clear text', 'TLS')) AS link
        FROM information_schema.session_status WHERE variable_name = 'ssl_version'"""
    assert expected in query(rig, alice, url, statement).text


@patch
@pytest.mark.parametrize("scheme", ["postgresql", "postgres"])
def test_postgresql_stores_and_returns_rows(rig, alice, postgresql_port, scheme):
    url = f"{scheme}://langflow@{ADDRESS}:{postgresql_port}/langflow"
    text_of(query(rig, alice, url, f"CREATE TABLE {scheme} AS SELECT 'Köln' AS city"))
    assert "Köln" in text_of(query(rig, alice, url, f"SELECT city FROM {scheme}"))


@pytest.fixture(scope="module")
def postgresql_port(tmp_path_factory):
    with installation() as options:
        database = Database(options, tmp_path_factory.mktemp("shop") / "log", ADDRESS)
        yield database.port
        database.stop()


@pytest.fixture(scope="module")
def pymssql(rig):
    """Debian builds it only for the system's Python. A rig on another one gets the wheel."""
    python = rig.venv / "bin/python"
    debians = "import sys; sys.path.append('/usr/lib/python3/dist-packages'); import pymssql"
    if subprocess.run([python, "-c", debians], capture_output=True, check=False).returncode:
        install = [*release.UV, "pip", "install", "--python", python, "--target", rig.kit.startup]
        pins = ["--require-hashes", "--requirements", ROOT / "requirements/rig.txt"]
        subprocess.run([*install, *pins], check=True)


@patch
@pytest.mark.slow
@pytest.mark.parametrize(
    ("scheme", "offset", "packet_type"),
    # The first packet is PRELOGIN in TDS, and CONNECT in TNS.
    [("mssql", 0, 18), ("sqlserver", 0, 18), ("oracle", 4, 1)],
)
def test_the_driver_greets_the_server(rig, alice, pymssql, scheme, offset, packet_type):
    """Debian has neither SQL Server nor Oracle."""
    packets = []
    with listening(lambda link: packets.append(link.recv(4096))) as port:
        answer = query(rig, alice, f"{scheme}://ann:secret@{ADDRESS}:{port}/shop")
    assert packets, answer.text
    assert packets[0][offset] == packet_type


@patch
@pytest.mark.slow
def test_sql_server_gets_the_options_of_its_driver(rig, alice, pymssql):
    """Version 7.0 of the protocol has no PRELOGIN, so the first packet is the login."""
    packets, options = [], "tds_version=7.0&appname=reports&login_timeout=5"
    with listening(lambda link: packets.append(link.recv(4096))) as port:
        answer = query(rig, alice, f"mssql://ann:secret@{ADDRESS}:{port}/shop?{options}")
        refusal = query(rig, alice, f"mssql://ann:secret@{ADDRESS}:{port}/shop?server={ADDRESS}")
    assert packets, answer.text
    assert "reports".encode("utf-16-le") in packets[0]
    assert "cannot override" in refusal.text


@patch
@pytest.mark.parametrize("scheme", ["mssql+pyodbc", "snowflake"])
def test_a_missing_driver_names_the_setting(rig, alice, scheme):
    answer = query(rig, alice, f"{scheme}://ann:secret@{ADDRESS}:{free_port()}/shop")
    assert answer.status_code == 500 and "langflow_extra_requirements" in answer.text


@pytest.mark.parametrize(
    ("host", "options", "reason"),
    [(LOOPBACK, "", "blocked"), (ADDRESS, "?local_infile=1", "local filesystem")],
)
def test_langflow_still_checks_the_url(rig, alice, host, options, reason):
    with socket.create_server((host, 0)) as server:
        url = f"mysql://ann@{host}:{server.getsockname()[1]}/shop{options}"
        assert reason in query(rig, alice, url).text
        server.setblocking(False)
        with pytest.raises(BlockingIOError):
            server.accept()
