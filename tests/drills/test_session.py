from __future__ import annotations

import asyncio
import json
import os
import signal
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path

import httpx
import pytest
import typer
from langflow_ha.controller.secrets.authority import authority_certificate, new_authority_key
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.drills import session
from langflow_ha.drills.api import http
from langflow_ha.drills.api.http import tls_context
from langflow_ha.drills.clients.load import Load
from langflow_ha.drills.session import SessionError, logged_in, only_one
from langflow_ha.drills.terminal import carry_out

NODE = Node("n1", "n1", "n1", frozenset({"langflow"}), ("ssh",), sudo=False)


def site(tmp_path: Path, password: str = "p", nodes: tuple[Node, ...] = ()) -> Site:
    return Site(
        "t", tmp_path, nodes, "10.0.0.1", "", "https://10.0.0.1", None, "admin",
        {"password": password} if password else {}, production=False, mode="active_active", lab=tmp_path,
    )  # fmt: skip


def serve(
    monkeypatch: pytest.MonkeyPatch, answer: Callable[[httpx.Request], httpx.Response]
) -> None:
    def client(url: str, ca: Path | None) -> httpx.AsyncClient:
        return httpx.AsyncClient(base_url=url, transport=httpx.MockTransport(answer))

    monkeypatch.setattr(session, "client", client)


def run(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, statuses: list[int]
) -> tuple[str, list[float]]:
    """Log in against a server that answers the logins with `statuses`; return the key and the waits."""
    waits: list[float] = []

    def answer(request: httpx.Request) -> httpx.Response:
        if request.url.path == "/api/v1/login":
            return httpx.Response(statuses.pop(0), json={"access_token": "t"})
        if request.url.path == "/api/v1/flows/" and request.method == "GET":
            return httpx.Response(200, json=[])
        return httpx.Response(200, json={"api_key": "sk", "id": "1"})

    async def sleep(seconds: float) -> None:
        waits.append(seconds)

    serve(monkeypatch, answer)
    monkeypatch.setattr(asyncio, "sleep", sleep)
    api = asyncio.run(logged_in(site(tmp_path)))
    return api.key, waits


def test_a_rate_limited_login_is_retried_after_a_wait(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert run(tmp_path, monkeypatch, [429, 429, 200]) == ("sk", [15, 15])


def test_a_rejected_login_is_not_retried(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(SessionError, match="answered 401"):
        run(tmp_path, monkeypatch, [401, 200])


def test_login_falls_back_to_the_previous_password_during_a_rotation(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The new password is used afterwards, because a session may outlast the rotation."""
    counts = "before"

    def answer(request: httpx.Request) -> httpx.Response:
        if request.url.path != "/api/v1/login":
            return httpx.Response(200, json={"api_key": "sk", "id": "1"} if request.content else [])
        known = f"password={counts}" in request.content.decode()
        return httpx.Response(200 if known else 401, json={"access_token": counts})

    serve(monkeypatch, answer)
    rotated = replace(site(tmp_path), credentials={"password": "p", "former": "before"})

    async def session() -> None:
        nonlocal counts
        api = await logged_in(rotated)
        assert api.token == "before"
        counts = "p"
        await api._get_token()
        assert api.token == "p"

    asyncio.run(session())


def test_the_administrator_stands_in_if_the_kits_account_cannot_be_set_up(tmp_path, monkeypatch):
    def answer(request):
        if request.url.path != "/api/v1/login":
            return httpx.Response(200, json={"api_key": "sk", "id": "1"} if request.content else [])
        known = request.content == b"username=admin&password=p"
        return httpx.Response(200 if known else 401, json={"access_token": "t"})

    def log_in(password):
        credentials = {"kit": "k", "password": password}
        return asyncio.run(logged_in(replace(site(tmp_path), credentials=credentials)))

    serve(monkeypatch, answer)
    assert log_in("p").credentials["username"] == "admin"
    with pytest.raises(SessionError, match=r"langflow-ha-kit could not be set up.*as admin"):
        log_in("changed")


def test_a_missing_password_error_names_the_fix(tmp_path: Path) -> None:
    with pytest.raises(SessionError, match="--vault-password-file"):
        asyncio.run(logged_in(site(tmp_path, "")))


def test_a_session_outlives_its_first_token(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """It also survives a failed token renewal, which can happen during a fault."""
    tokens = iter(["admin", "first", "", ""])

    def answer(request: httpx.Request) -> httpx.Response:
        if request.url.path == "/api/v1/login":
            token = next(tokens, "second")
            return httpx.Response(200 if token else 503, json={"access_token": token})
        if request.method == "GET":
            return httpx.Response(200, json=[])
        return httpx.Response(200, json={"api_key": "sk", "id": "1"})

    serve(monkeypatch, answer)
    monkeypatch.setattr(http, "RENEWED_EVERY_S", 0.01)

    async def long_session() -> None:
        async with (
            session.session(site(tmp_path, nodes=(NODE,)), print) as engine,
            asyncio.timeout(60),
        ):
            load = engine.make_load()
            assert isinstance(load, Load)
            while load.api.token != "second":
                await asyncio.sleep(0.01)

    asyncio.run(long_session())


def test_an_interrupted_drill_deletes_only_its_own_data(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Cleanup covers acknowledged and unacknowledged writes, and the messages of the drill's runs."""
    kept = {
        "/api/v1/flows/": [{"id": "echo", "name": "drill-echo"}, {"id": "web", "name": "drill-webhook"}],
        "/api/v2/files/": [],
        "/api/v1/monitor/messages": [{"id": "m1"}, {"id": "m2"}],
    }  # fmt: skip
    deleted: list[tuple[str, object]] = []

    def answer(request: httpx.Request) -> httpx.Response:
        path = request.url.path
        if request.method == "GET":
            if path.endswith("messages"):
                assert request.url.params["session_id"] == "echo"
            return httpx.Response(200, json=kept[path])
        if request.method == "DELETE" and request.content:
            deleted.append((path, json.loads(request.content)))
            kept[path.replace("batch/", "")] = []
        return httpx.Response(200, json={"access_token": "t", "api_key": "sk", "id": "1"})

    async def interrupted() -> None:
        async with session.session(site(tmp_path, nodes=(NODE,)), print) as engine:
            load = engine.make_load()
            assert isinstance(load, Load)
            await load.api.post_flow("drill-mine")
            await load.api.upload("drill-file.txt", b"x")
            kept["/api/v1/flows/"] += [{"id": i, "name": f"drill-{i}"} for i in ("mine", "other")]
            kept["/api/v2/files/"] += [{"id": i, "name": f"drill-{i}"} for i in ("file", "other")]
            raise asyncio.CancelledError

    serve(monkeypatch, answer)
    with pytest.raises(asyncio.CancelledError):
        asyncio.run(interrupted())
    assert deleted == [
        ("/api/v1/flows/", ["mine"]),
        ("/api/v2/files/batch/", ["file"]),
        ("/api/v1/monitor/messages", ["m1", "m2"]),
        ("/api/v1/flows/", ["echo", "web"]),
    ]


@pytest.mark.parametrize("may_add_flows", [True, False])
def test_the_load_belongs_to_a_temporary_ordinary_user(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, may_add_flows: bool
) -> None:
    seen: list[tuple[str, str, str]] = []

    def answer(request: httpx.Request) -> httpx.Response:
        path, headers = request.url.path, request.headers
        who = headers.get("x-api-key") or headers.get("authorization", "").removeprefix("Bearer ")
        if path == "/api/v1/login":
            who = "user" if b"username=drill-user-" in request.content else "admin"
        assert b"is_superuser" not in request.content
        seen.append((who, request.method, path))
        if seen[-1] == ("user", "POST", "/api/v1/flows/") and not may_add_flows:
            return httpx.Response(403)
        body = {"access_token": who, "api_key": who, "id": "1"}
        return httpx.Response(200, json=[] if request.method == "GET" else body)

    async def drill() -> None:
        async with session.session(site(tmp_path, nodes=(NODE,)), print) as engine:
            load = engine.make_load()
            assert isinstance(load, Load)
            seen.clear()
            await load.api.run_echo("hello")
            await load.api.post_flow("drill-mine")
            await load.api.log_in_again()
            await load.api.admin.run_echo("hello")
            assert [who for who, _, _ in seen] == ["user", "user", "user", "admin"]

    serve(monkeypatch, answer)
    if may_add_flows:
        asyncio.run(drill())
    else:
        with pytest.raises(SessionError, match=r"user could not be set up.*403"):
            asyncio.run(drill())
    assert ("admin", "DELETE", "/api/v1/users/1") in seen


def test_one_drill_at_a_time(tmp_path: Path) -> None:
    here = site(tmp_path)
    with (
        only_one(here),
        pytest.raises(SessionError, match="another drill is running"),
        only_one(here),
    ):
        pass
    with only_one(here):
        pass


@pytest.fixture
def hangup() -> Iterator[Callable[[signal.Handlers], object]]:
    """Set the SIGHUP handler for one test, because this process may have been started with SIGHUP ignored."""
    before = signal.getsignal(signal.SIGHUP)
    yield partial(signal.signal, signal.SIGHUP)
    signal.signal(signal.SIGHUP, before)


def test_sighup_interrupts_the_drill_and_later_signals_spare_the_undo(
    tmp_path: Path, hangup: Callable[[signal.Handlers], object]
) -> None:
    hangup(signal.SIG_DFL)
    undone = []

    async def drill() -> None:
        async with session.session(site(tmp_path), print):
            try:
                os.kill(os.getpid(), signal.SIGHUP)
                await asyncio.sleep(60)
            finally:
                os.kill(os.getpid(), signal.SIGTERM)
                os.kill(os.getpid(), signal.SIGHUP)
                await asyncio.sleep(0.1)
                undone.append("fault")

    with pytest.raises(typer.Exit) as ended:
        carry_out(drill())
    assert undone == ["fault"] and ended.value.exit_code == 130


def test_nohup_is_respected(tmp_path: Path, hangup: Callable[[signal.Handlers], object]) -> None:
    hangup(signal.SIG_IGN)

    async def drill() -> None:
        async with session.session(site(tmp_path), print):
            os.kill(os.getpid(), signal.SIGHUP)
            await asyncio.sleep(0.1)

    asyncio.run(drill())


def test_tls_context_trusts_both_the_site_ca_and_the_system_cas(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    files = {name: tmp_path / name for name in ("site", "company")}
    for name, file in files.items():
        file.write_text(authority_certificate(new_authority_key(), name))
    monkeypatch.setenv("SSL_CERT_FILE", str(files["company"]))
    monkeypatch.setenv("SSL_CERT_DIR", str(tmp_path / "none"))
    assert len(tls_context(files["site"]).get_ca_certs()) == 2
    assert len(tls_context(None).get_ca_certs()) == 1
