"""The lightweight client, against servers on loopback."""

import asyncio
import ssl
import subprocess

import pytest
from langflow_ha.drills.api import fresh
from langflow_ha.drills.api.http import tls_context


@pytest.fixture(scope="module")
def tls(tmp_path_factory):
    """The contexts of a server and of a client that trusts it."""
    directory = tmp_path_factory.mktemp("tls")
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -keyout key -out crt"
    subprocess.run(command.split(), cwd=directory, check=True, capture_output=True)
    server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.load_cert_chain(directory / "crt", directory / "key")
    return server, ssl.create_default_context(cafile=directory / "crt")


def exchange(serve, server_tls=None, client_tls=None, scheme="http", **options):
    async def run():
        async with await asyncio.start_server(serve, "127.0.0.1", 0, ssl=server_tls) as server:
            url = f"{scheme}://localhost:{server.sockets[0].getsockname()[1]}/run"
            return await fresh.request(url, client_tls, {"x-api-key": "k"}, **options)

    return asyncio.run(run())


@pytest.mark.parametrize("scheme", ["http", "https"])
def test_a_large_body_goes_both_ways(tls, scheme):
    body = bytes(range(256)) * 20_000

    async def echo(reader, writer):
        head = await reader.readuntil(b"\r\n\r\n")
        content = await reader.readexactly(len(body))
        writer.write(b"HTTP/1.1 503 Busy\r\nRetry-After: 5\r\n\r\n" + head + content)
        writer.close()

    answer = exchange(echo, tls[0] if scheme == "https" else None, tls[1], scheme, body=body)
    head, _, content = answer.content.partition(b"\r\n\r\n")
    assert (answer.status_code, answer.headers) == (503, {"retry-after": "5"})
    assert head.startswith(b"POST /run HTTP/1.1\r\n")
    assert {b"x-api-key: k", b"content-length: 5120000"} < set(head.split(b"\r\n"))
    assert content == body


def test_an_untrusted_certificate_is_an_error(tls):
    with pytest.raises(ssl.SSLCertVerificationError):
        exchange(lambda _, writer: writer.close(), tls[0], None, "https")


def test_the_handshake_needs_one_round_trip_with_the_mandatory_group(tls):
    context = tls_context(None)
    context.load_verify_locations(cadata=tls[1].get_ca_certs(binary_form=True)[0])
    tls[0].set_ecdh_curve("prime256v1")
    up, down = ssl.MemoryBIO(), ssl.MemoryBIO()
    client = context.wrap_bio(down, up, server_hostname="localhost")
    for side in (client, tls[0].wrap_bio(up, down, server_side=True)):
        with pytest.raises(ssl.SSLWantReadError):
            side.do_handshake()
    client.do_handshake()
    assert client.version() == "TLSv1.3"


def test_a_connection_that_ends_before_the_answer_is_an_error():
    async def hang_up(reader, writer):
        await reader.readuntil(b"\r\n\r\n")
        writer.write(b"HTTP/1.1 200 OK\r\n")
        writer.close()

    with pytest.raises(ConnectionResetError):
        exchange(hang_up)


def test_the_connect_timeout_covers_the_handshake(tls):
    async def ignore(reader, writer):
        await reader.read()
        writer.close()

    with pytest.raises(TimeoutError):
        exchange(ignore, None, tls[1], "https", connect_s=0.05)
